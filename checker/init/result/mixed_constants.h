// Names the guess of init that puts numbers and strings into one constant, which no check can evaluate.
//
//   if (outcome.is_error()) Print(DescribeMixedConstant(draft.rules, constants));
#pragma once

#include <string>
#include <vector>

#include "checker/init/proposal/constants.h"
#include "checker/init/proposal/pairing.h"

namespace kelpie::init {

// Two notes: the cause, and what to correct. Empty if no constant is mixed.
[[nodiscard]] std::vector<std::string> DescribeMixedConstant(const std::vector<Rule>& rules,
                                                             const std::vector<ConstantProposal>& constants);

}  // namespace kelpie::init
