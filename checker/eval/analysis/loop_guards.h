// The conjuncts of an \E's body that are the same for all values of its variables: of
// \E i \in S : \E n \in 1..Len(log[i]) : Send(i, n), the guard state[i] = Leader inside Send.
//
//   const LoopGuards loop = FindLoopGuards(code, exists, slot_of_n);
//
// Cost: O(nodes below the conjuncts) for each of them.
#pragma once

#include <vector>

#include "checker/program/code.h"

namespace kelpie::eval {

struct LoopGuards {
  std::vector<program::NodeId> guards;      // in text order; without primes and effects
  std::vector<program::SlotId> memo_slots;  // of the operators around them, to be cleared first
};

// The guards that read neither `slot` nor a variable that the quantifier binds after it. Only other guards, and
// comparisons that cannot fail, precede them; so a false guard ends the loop without hiding an error.
[[nodiscard]] LoopGuards FindLoopGuards(const program::Code& code, const program::Node& exists, program::SlotId slot);

}  // namespace kelpie::eval
