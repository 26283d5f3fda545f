// Measures what a draft checks: changes one value of the log at a time, and sees whether the check refuses it.
#pragma once

#include "checker/init/trial/trials.h"

namespace kelpie::init {

// The fields take turns, whether or not a rule reads them. Only lines that a rule takes and that `outcome` explains are
// edited, and not in the fields that give their kind, order or time. The seed is fixed.
// Limits: 20 edits, fewer if their checks take much work; in file order, the first 500 lines.
[[nodiscard]] FirstMapping::Edits TrySeededEdits(const Inputs& inputs, const Draft& draft, const Outcome& outcome,
                                                 Trials& trials);

}  // namespace kelpie::init
