// Pairs kinds whose names match no action, by checking the first lines of the log with each candidate.
#pragma once

#include <memory>
#include <vector>

#include "checker/init/pairing.h"
#include "checker/program/program.h"

namespace kelpie::init {

// Activates a rule if all pairings that explain the most lines have it, and they explain fewer lines without it.
// Requires: the lines are in the order of their steps.
// Limits: 200 lines, and 300 checks of them. If these do not suffice, no rule is activated.
void PairByReplay(const std::shared_ptr<const program::Program>& program, const std::vector<Action>& actions,
                  const std::vector<Line>& lines, std::vector<Rule>& rules);

}  // namespace kelpie::init
