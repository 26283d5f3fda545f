// Lets LineTime count on one scale in all logs of a folder. Private to this library and the checker.
//
//   options.line_time_scale = std::make_shared<const LineTimeScale>(FindLineTimeScale("logs", options, is_step));
//
// Each log counts from its own first stamp, which may lack a date, a year or a zone. The log gets those from the
// others, by the rule that also orders the logs (stamp_order.h).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "trace/file/located_event.h"
#include "trace/file/log/time_stamp.h"

namespace kelpie::trace::file {

struct LineTimeScale {
  enum class Fit : std::uint8_t {
    kCertain,
    kDoubtful,   // the log may belong to another day, year or zone
    kUnrelated,  // likewise, but it has no steps, so it keeps its own times
  };

  struct Shift {
    std::int64_t ns = 0;
    Fit fit = Fit::kCertain;
  };

  std::map<std::string, Shift> shifts = {};           // by the path of a log's oldest part
  std::optional<TimeStamp::Clock> clock = {};         // the most complete one of the logs with steps
  std::function<void(const TimeStamp&)> survey = {};  // if set, it gets the first stamp of a log

  // `first` is the first stamp of the log at `path`. A followed log may get it only after the scale was found.
  [[nodiscard]] Shift ShiftOf(const std::string& path, const TimeStamp& first) const;
  [[nodiscard]] bool shifts_any_log() const;
};

// Reads each log up to its first stamp, within `origin_lines_max` lines. Only if one log may take something from
// another does it read them whole. `counts_all_logs`: LineTime is also read in logs that have no steps now.
[[nodiscard]] LineTimeScale FindLineTimeScale(const std::string& folder, const ReaderOptions& options,
                                              const IsStep& is_step, bool counts_all_logs);

}  // namespace kelpie::trace::file
