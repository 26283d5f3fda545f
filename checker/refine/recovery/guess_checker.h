// Checks the invariants and action properties in guessed states, where the search itself leaves them out.
#pragma once

#include <set>
#include <vector>

#include "checker/refine/stepper.h"

namespace kelpie::refine {

class GuessChecker {
 public:
  // If every state of `after` breaks something, explains all that the state with the fewest faults breaks. A conjunct
  // of an invariant counts once, until it is true in all states. `before`: the parents, or null if no step was forced.
  // Requires: the stepper has suspended the invariants that are false in `after`.
  [[nodiscard]] std::vector<Explanation> FindBroken(Stepper& stepper, const Frontier* before, const Frontier& after);

 private:
  std::set<std::uint32_t> reported_;  // the indexes of conjuncts
};

}  // namespace kelpie::refine
