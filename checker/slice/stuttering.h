// Whether an action is true, by its text alone, of every step that changes nothing: x'[k] >= x[k], P => P'.
#pragma once

#include "checker/program/program.h"

namespace kelpie::slice {

// False also if that is not known.
[[nodiscard]] bool HoldsOfStuttering(const program::Program& program, resolve::ExprId action);

}  // namespace kelpie::slice
