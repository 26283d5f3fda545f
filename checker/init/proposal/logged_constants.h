// Writes the definition that takes a constant from the log that is checked:
//
//   LoggedGuest == UNION {LET line == LogLines[position] IN ... : position \in DOMAIN LogLines}
#pragma once

#include <string>

#include "checker/init/trial/draft.h"

namespace kelpie::init {

// Requires: the constant has a definition.
[[nodiscard]] std::string LoggedConstantText(const Inputs& inputs, const ConstantProposal& constant);

}  // namespace kelpie::init
