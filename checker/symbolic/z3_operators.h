// The operators of terms as expressions of Z3. Only the module kelpie-z3.so includes this file.
#pragma once

#include <z3++.h>

#include "checker/symbolic/term.h"

namespace kelpie::symbolic {

// Requires: the kind is no constant and no unknown, and `parts` has the expressions of the term's parts.
inline z3::expr ApplyOperator(TermKind kind, const z3::expr_vector& parts) {
  switch (kind) {
    case TermKind::kNot: return !parts[0];
    case TermKind::kAnd: return z3::mk_and(parts);
    case TermKind::kOr: return z3::mk_or(parts);
    case TermKind::kIff:
    case TermKind::kEqual: return parts[0] == parts[1];
    case TermKind::kIte: return z3::ite(parts[0], parts[1], parts[2]);
    case TermKind::kLess: return parts[0] < parts[1];
    case TermKind::kLessEqual: return parts[0] <= parts[1];
    case TermKind::kAdd: return parts[0] + parts[1];
    case TermKind::kSubtract: return parts[0] - parts[1];
    case TermKind::kMultiply: return parts[0] * parts[1];
    case TermKind::kModulo: return z3::mod(parts[0], parts[1]);
    // SMT-LIB's remainder is never negative, which is the floor for positive divisors only.
    case TermKind::kDivide: return z3::ite(parts[1] > 0, parts[0] / parts[1], (-parts[0]) / (-parts[1]));
    default: throw z3::exception("the term has no operator");
  }
}

}  // namespace kelpie::symbolic
