// Is a formula the same when two names change places? \A n, m \in S : P(n) /\ P(m) => n = m is, as most of what says
// that there is but one; then who has looked at all m for one n need not look at all n for that m.
//
// Conjuncts and disjuncts may change places, too, where each reads one of the two names: whichever of them has no value
// is met with its own name first. Unknown operators, and formulas of many parts, count as different. Cost: O(size).
#pragma once

#include "checker/program/code.h"

namespace kelpie::eval {

[[nodiscard]] bool IsMirrored(const program::Code& code, program::NodeId formula, program::SlotId one,
                              program::SlotId other);
// Is the one formula what the other is when the two names change places?
[[nodiscard]] bool AreMirrored(const program::Code& code, program::NodeId a, program::NodeId b, program::SlotId one,
                               program::SlotId other);

// Each place of the text has a literal of its own.
[[nodiscard]] inline bool AreOneLiteral(const program::Literal& x, const program::Literal& y) {
  return x.kind == y.kind && x.integer == y.integer && x.text == y.text;
}

}  // namespace kelpie::eval
