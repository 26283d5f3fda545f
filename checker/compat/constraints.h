// The released name of eval::Constraints.
#pragma once

#include "checker/eval/constraints.h"

namespace kelpie::explore {

using eval::Constraints;

}  // namespace kelpie::explore
