// Replaces each call of a macro by the macro's body.
#pragma once

#include "tla/pluscal/algorithm.h"

namespace kelpie::pluscal {

// Ensures: no routine has a statement of kind kMacro. Throws a Rejection.
void ExpandMacros(Algorithm& algorithm);

// The macro or procedure that a statement calls. Throws a Rejection if none has that name and number of parameters.
[[nodiscard]] const Routine& CalleeOf(const Algorithm& algorithm, const Statement& call);

// True for `x` and `x[i].f`.
[[nodiscard]] bool IsPath(const Expr& expr);

}  // namespace kelpie::pluscal
