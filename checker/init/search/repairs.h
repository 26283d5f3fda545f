// Proposes the changes of a draft that may remove one failure. It runs no trial.
#pragma once

#include <vector>

#include "checker/init/proposal/rule_choices.h"
#include "checker/init/search/failure.h"

namespace kelpie::init {

// Limits: 4 hidden actions besides labels, 4 actions in a rule, and 8 other bindings or steps.
[[nodiscard]] std::vector<Repair> RepairsOf(const Inputs& inputs, RuleChoices& choices, const Draft& draft,
                                            const Failure& failure);

}  // namespace kelpie::init
