// The search for repairs: a few events as a line, walked again with one thing changed.
#pragma once

#include "checker/refine/explain/history.h"
#include "checker/refine/hidden_steps.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

// Sets `repairs`, and warns if a limit ended the search. `frontier`: before the rejected event of `history`; without
// such an event nothing happens.
void FindRepairs(Stepper& stepper, HiddenSteps& hidden, const Frontier& frontier, const History& history,
                 CheckResult& report);

}  // namespace kelpie::refine
