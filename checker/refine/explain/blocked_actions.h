// Why the hidden action that comes nearest to explaining a rejected event did not happen.
//
//   AddBlockedActions(stepper, hidden.claims(), frontier, event, context, report);
//
// It tries single steps from the given states, without their guards (forced_steps.h), and takes no closure. The nearest
// step is one after which the event is possible, or else the one that comes nearest to the wanted value; of those, the
// one with the fewest false guards. Equally near actions are all named. If the nearest step of an action is enabled,
// the remark names the property that it violates, if any.
// Limits: 64 states, 1,000 steps of an action that may help, and Budget::explain_work_max.
#pragma once

#include <vector>

#include "checker/refine/stepper.h"

namespace kelpie::refine {

// Sets `blocked` of the report's first explanation, if there is one and repairs are wanted. `frontier`: the states
// before the event, with those that hidden steps have led to.
[[gnu::cold]] void AddBlockedActions(Stepper& stepper, const std::vector<eval::ClaimedAction>& hidden,
                                     const Frontier& frontier, const observe::Observation& event,
                                     const StepContext& context, CheckResult& report);

}  // namespace kelpie::refine
