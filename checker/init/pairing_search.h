// Pairs kinds whose names match no action, by checking the first lines of the log with each candidate.
#pragma once

#include "checker/init/trials.h"

namespace kelpie::init {

// Activates a rule if all pairings that explain the most lines have it, and they explain fewer lines without it.
// It does nothing unless the lines are in the order of their steps.
// Limits: 200 lines, and a quarter of the budget that is left. If that does not suffice, no rule is activated.
void PairByReplay(const Inputs& inputs, Trials& trials, Draft& draft);

}  // namespace kelpie::init
