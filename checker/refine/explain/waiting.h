// Which of several events that are rejected in one state is at fault, and which only wait for it.
//
//   const std::size_t blamed = FindAwaitedEvent(stepper, state, stuck);
//
// An event waits for another if it is not enabled, but would be after the other's action, taken without its guards.
#pragma once

#include <cstddef>
#include <vector>

#include "checker/refine/stepper.h"

namespace kelpie::refine {

// Starts at the first event, and goes on to one for which it waits, unless that one waits for it too.
// Requires: `events` is not empty.
[[nodiscard]] std::size_t FindAwaitedEvent(Stepper& stepper, const eval::State& state,
                                           const std::vector<const observe::Observation*>& events);

}  // namespace kelpie::refine
