// The definition LogFields of a mapping, which says what in a line of a log is its node, kind and order.
//
//   trace::Status bound = BindLogFields(module, sources, eval_options, order, "app.log", is_step, reading);
//   EventStream events("app.log", reading);
//
// Each key is evaluated by itself, so a line may lack the fields of some. Such a line becomes a step with
// LogLine::lack set, and it is an error only if a rule takes it. docs/logs.md describes the keys.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "checker/driver/log/line_order.h"
#include "checker/eval/evaluator.h"
#include "trace/file/log/stamp_order.h"
#include "trace/order/merged_trace.h"

namespace kelpie::driver {

// Whether `time` with `clock_error` sorts the lines, as their stamps would.
enum class TimeSorting : std::uint8_t {
  kIfNeeded,  // if a step of a log goes back by more than the clock error, or if the times have no year or differ in
              // form
  kIfNeededEarly,  // the same for its first lines; the caller starts over with kAlways if a later one goes back
  kIfFound,        // the caller also starts over if GoesBackInTime says so, and no line is read for it
  kAlways,         // unless LogFields or the options state another order
  kExactly,        // always, and as if the clock error were 0
  kNever,
};

// Makes `reading` take the lines of the log at `path` verbatim, with the envelope that LogFields gives. An error has
// its place in the mapping. Requires: `module` defines LogFields and has the variable `event`.
[[nodiscard]] trace::Status BindLogFields(const std::shared_ptr<const program::Program>& module,
                                          const tla::SourceMap& sources, const eval::EvalOptions& options,
                                          LineOrder order, const std::string& path, const trace::file::IsStep& is_step,
                                          trace::order::MergeOptions& reading,
                                          TimeSorting sorting = TimeSorting::kIfNeeded);

// Whether the `time` of LogFields could sort the lines, and does not.
[[nodiscard]] bool MaySortByTime(const trace::file::ReaderOptions& options);

// Whether the `time` of a step of the finished log goes back, however little. It may read all lines.
[[nodiscard]] bool GoesBackInTime(const std::string& path, const trace::file::ReaderOptions& options);

}  // namespace kelpie::driver
