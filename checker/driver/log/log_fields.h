// The definition LogFields of a mapping, which says what in a line of a log is its node, kind and order.
//
//   trace::Status bound = BindLogFields(module, sources, eval_options, order, "app.log", is_step, reading);
//   EventStream events("app.log", reading);
//
// Each key is evaluated by itself, so a line may lack the fields of some. Such a line becomes a step with
// LogLine::lack set, and it is an error only if a rule takes it. docs/logs.md describes the keys.
#pragma once

#include <memory>
#include <string>

#include "checker/driver/log/line_order.h"
#include "checker/eval/evaluator.h"
#include "trace/file/log/stamp_order.h"
#include "trace/order/merged_trace.h"

namespace kelpie::driver {

// Makes `reading` take the lines of the log at `path` verbatim, with the envelope that LogFields gives. An error has
// its place in the mapping. `keeps_places`: `time` sorts no line, and one that is more than `clock_error` late is an
// error. Requires: `module` defines LogFields and has the variable `event`.
[[nodiscard]] trace::Status BindLogFields(const std::shared_ptr<const program::Program>& module,
                                          const tla::SourceMap& sources, const eval::EvalOptions& options,
                                          LineOrder order, const std::string& path, const trace::file::IsStep& is_step,
                                          trace::order::MergeOptions& reading, bool keeps_places = false);

// Whether the `time` of LogFields could sort the lines, and does not.
[[nodiscard]] bool MaySortByTime(const trace::file::ReaderOptions& options);
// The greatest Event::uncertainty_ns of the lines. Requires: `options.late_lines`.
[[nodiscard]] std::int64_t UncertaintyMaxOf(const trace::file::ReaderOptions& options);

}  // namespace kelpie::driver
