// Which of several events that are rejected in one state is at fault, and which only wait for it.
//
//   const std::size_t blamed = FindAwaitedEvent(stepper, state, stuck, held_up);
//
// An event waits for another if it is not enabled, but would be after the other's action, taken without its guards.
// An event without a false guard, such as an observation, waits if the values that it shows would be right then.
// It also does if that holds for an event that the other one holds up, such as a later line of the same log.
#pragma once

#include <cstddef>
#include <vector>

#include "checker/refine/stepper.h"

namespace kelpie::refine {

// An event that must follow some of the stuck ones.
struct HeldUpEvent {
  const observe::Observation* event = nullptr;
  std::vector<bool> follows;  // by stuck event
};

// Starts at the first event, and goes on to one for which it waits, unless that one waits for it too.
// Requires: `events` is not empty.
[[nodiscard]] std::size_t FindAwaitedEvent(Stepper& stepper, const eval::State& state,
                                           const std::vector<const observe::Observation*>& events,
                                           const std::vector<HeldUpEvent>& held_up);

}  // namespace kelpie::refine
