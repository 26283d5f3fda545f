// Recognises actions that change nothing, by their text.
//
//   OnlyStutters(program, body)      // Read(v) == x = v /\ UNCHANGED vars
#pragma once

#include "checker/program/program.h"

namespace kelpie::observe {

// UNCHANGED v or v' = v, where v is a variable or a tuple of them. Any other v may stay while its variables change.
[[nodiscard]] bool KeepsVariables(const program::Program& program, const resolve::Expr& e);

// Whether the formula has primes only in conjuncts that leave something unchanged. False beyond 10,000 expressions.
[[nodiscard]] bool OnlyStutters(const program::Program& program, resolve::ExprId formula);

}  // namespace kelpie::observe
