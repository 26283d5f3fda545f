// Which lines of a log no rule takes, so that their time stamps have no effect on the steps around them.
//
//   options.step_lines = std::make_shared<const StepLines>(FindStepLines("logs", options, is_step));
//
// A reader that has them keeps an ignored line with the line before it. Asking the rules about each line costs nearly
// as much as a check, so a caller does that only after a stamp has decreased. Memory: one bit for each line.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "trace/file/located_event.h"

namespace kelpie::trace::file {

struct StepLines {
  // By file and line number. A line that holds several records is ignored only if all of them are.
  std::map<std::string, std::vector<bool>> ignored;
  // These two are known only if the stamps sort the lines.
  bool has_misplaced_noise = false;  // a stamp decreases at an ignored line, or right after one
  std::int64_t lateness_ns = 0;      // the most by which a step is earlier than one before it in its log

  [[nodiscard]] bool IsIgnored(const std::string& file, std::uint64_t line) const;
};

// Whether the line is neither a step nor a part of one, nor the end of a run.
[[nodiscard]] inline bool IsIgnoredLine(const LocatedEvent& line, const IsStep& is_step) {
  return line.event.kind == EventKind::kStep && line.event.group.empty() && !is_step(line);
}

// Reads each log to its end or its first error. Requires: it can be read again.
[[nodiscard]] StepLines FindStepLines(const std::string& path, const ReaderOptions& options, const IsStep& is_step);

}  // namespace kelpie::trace::file
