// A line of a log that is the return of an operation, and ends no call. Its reader hands it on as a step.
//
//   log.lack = LackOfReturn(event.outcome, "its node has no open call");
//   if (IsUnusableAnswer(event)) ...
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "trace/value/event.h"

namespace kelpie::trace::file {

inline constexpr std::string_view kAnswerLack = "it is a return, and ";

// For LogLine::lack.
[[nodiscard]] inline std::string LackOfReturn(std::optional<Outcome> outcome, const std::string& cause) {
  return std::string(outcome == Outcome::kUnknown ? "it is a return of unknown outcome, and " : kAnswerLack) + cause;
}

// Such a line may say that an operation has succeeded or failed.
[[nodiscard]] inline bool IsUnusableAnswer(const Event& event) {
  return event.log && event.log->lack.starts_with(kAnswerLack);
}

}  // namespace kelpie::trace::file
