// Events with an `input`: a request to a system, and what its answer says about the specification.
//
//   {"action": "Pay", "outcome": "failed", "input": {"action": "Pay"}}      // no step
//   AsPlainEvent(event)->kind                                              // kObserve
//
// docs/trace-format.md defines the outcomes.
#pragma once

#include <optional>

#include "checker/observe/pattern.h"
#include "trace/value/event.h"

namespace kelpie::observe {

// The system ended while the request was open.
[[nodiscard]] inline bool HasSystemDied(const trace::Event& event) {
  return event.has_input() && event.kind == trace::EventKind::kEnd && event.outcome == trace::Outcome::kFailed;
}

[[nodiscard]] inline bool IsInputRejected(const trace::Event& event) {
  return event.outcome == trace::Outcome::kRefused || HasSystemDied(event);
}

// The action and the arguments of a request. The requests `init` and `observe` have none.
[[nodiscard]] trace::Claim RequestedClaim(const trace::Value& input);

// Why the input and the outcome of an event do not fit together.
[[nodiscard]] std::optional<BadInput> FindExchangeError(const trace::Event& event);

// An event without an input that says the same about steps and states. Nothing: the event's own claims say it.
// Requires: FindExchangeError finds none.
[[nodiscard]] std::optional<trace::Event> AsPlainEvent(const trace::Event& event);

}  // namespace kelpie::observe
