// The values of the constants that a model takes from LogLines. The solver cannot read a log, so it is given them.
#pragma once

#include "checker/eval/evaluator.h"

namespace kelpie::refine {

// Adds those that `constants` lacks. One whose evaluation fails is left out, and the check reports that error.
void AddLoggedConstants(eval::Evaluator& evaluator, eval::ConstantValues& constants);

}  // namespace kelpie::refine
