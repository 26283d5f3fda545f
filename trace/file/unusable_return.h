// A line of a log that is the return of an operation, and ends no call. Its reader hands it on as a step.
//
//   MarkUnusableReturn(log, event.outcome, "its node has no open call");
//   if (IsUnusableAnswer(event)) ...
#pragma once

#include <optional>
#include <string>

#include "trace/value/event.h"

namespace kelpie::trace::file {

inline void MarkUnusableReturn(LogLine& log, std::optional<Outcome> outcome, const std::string& cause) {
  log.is_unusable_answer = outcome != Outcome::kUnknown;
  log.lack = (log.is_unusable_answer ? "it is a return, and " : "it is a return of unknown outcome, and ") + cause;
}

// Such a line may say that an operation has succeeded or failed.
[[nodiscard]] inline bool IsUnusableAnswer(const Event& event) { return event.log && event.log->is_unusable_answer; }

}  // namespace kelpie::trace::file
