// The module that init writes if it finds no draft: the kinds of line, each with a hole for its step.
#pragma once

#include <string>

#include "checker/init/trial/draft.h"

namespace kelpie::init {

// No rule of it has an action.
[[nodiscard]] Draft OutlineDraft(const Inputs& inputs);

// Two lines for each kind. Limit: the first 500 kinds.
[[nodiscard]] std::string OutlineText(const Inputs& inputs, const Draft& draft);

}  // namespace kelpie::init
