// Asks the rules of a mapping about the other ways in which a line could have been read.
//
//   const OtherReadings readings(use, trial);
//   if (readings.IsMisread(line, *InnerLinesOf(noted))) reject(DescribeInnerLines(cause));
//
// A rule that takes an empty line in the same way takes every line, so it counts for none.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "checker/driver/log/line_use.h"
#include "checker/observe/mapping.h"
#include "trace/file/log/inner_lines.h"

namespace kelpie::driver {

class OtherReadings {
 public:
  // What the rules make of a line; nothing if none takes it. It counts in no report.
  using Trial = std::function<std::optional<observe::SaidEvent>(const trace::Event&)>;

  // `use` outlives the object.
  OtherReadings(const LineUse& use, Trial trial) : use_(use), trial_(std::move(trial)) {}

  // Whether the rules would make something else of the inner lines than of the line as a whole.
  [[nodiscard]] bool IsMisread(const trace::Event& line, const trace::file::InnerLines& inner) const;
  [[nodiscard]] bool IsTaken(const trace::Event& line) const;
  // Whether a rule takes the line of an exception for its name, and not for a step that its message quotes.
  [[nodiscard]] bool TakesException(const trace::Event& line) const;
  [[nodiscard]] bool TakesOneOf(const trace::Event& line, const trace::file::InnerLines& inner) const;
  // A pair such as `op: lock`, if a rule would take the line with pairs of that notation for its fields.
  [[nodiscard]] std::optional<std::string> FindOtherNotation(const trace::Event& line) const;

 private:
  [[nodiscard]] bool Differ(const trace::Event& inner, const trace::Event& other) const;
  [[nodiscard]] bool HasTakenEvent(const trace::Event& span, const trace::file::InnerLines& events) const;
  [[nodiscard]] bool HasSeveralOperations(const trace::file::InnerLines& inner) const;

  const LineUse& use_;
  Trial trial_;
};

// What the reader saw, for a message.
[[nodiscard]] const char* DescribeInnerLines(trace::file::InnerLines::Cause cause);

}  // namespace kelpie::driver
