// Proposes the first state and the integer constants that the logged state needs.
#pragma once

#include <vector>

#include "checker/init/failure.h"

namespace kelpie::init {

// A first value comes only from the first line that shows the variable under its key. A constant changes only if the
// specification allows the step and gives another value, or if Init gives the constant to that variable.
[[nodiscard]] std::vector<Repair> ValueRepairs(const Inputs& inputs, const Draft& draft, const Failure& failure);

}  // namespace kelpie::init
