// Adds the bindings that the replay confirms to a draft, and reports those that it refutes.
#pragma once

#include <vector>

#include "checker/init/proposal/candidates.h"
#include "checker/init/trial/trials.h"

namespace kelpie::init {

// Tries the fields that `draft` does not bind yet, one after another. A binding is confirmed if the draft explains as
// many lines with it as without it. It may be confirmed for some rules only.
[[nodiscard]] std::vector<FirstMapping::Refuted> ConfirmBindings(const Inputs& inputs,
                                                                 const std::vector<LoggedField>& fields, Trials& trials,
                                                                 Draft& draft);

}  // namespace kelpie::init
