// Which invariants say something of a trace, and which never come to a conclusion.
//
//   Antecedents antecedents(program, constants, true);
//   antecedents.Note(state, is_met);      // for each state; is_met: by invariant
//
// P => Q says nothing while P is false, and \A x \in S : P(x) => Q(x) while no x satisfies P. That is asked of the
// invariant with FALSE in the place of its conclusions: while that holds, none of them was ever looked at. An invariant
// of another form says something in every state, and so does one that the question cannot be asked of.
// Cost: that of the invariants which are left, of what changes from state to state; nothing once all are met.
#pragma once

#include <memory>
#include <vector>

#include "checker/eval/evaluator.h"

namespace kelpie::refine {

// The invariants with FALSE in the place of their conclusions.
struct EmptiedInvariants {
  std::shared_ptr<const program::Program> program;
  std::vector<resolve::ExprId> formulas;  // by invariant; invalid: it says something in every state
};
[[nodiscard]] EmptiedInvariants EmptyInvariants(const program::Program& program);

class Antecedents {
 public:
  Antecedents(const program::Program& program, const eval::ConstantValues& constants, bool use_caches,
              std::shared_ptr<eval::FormulaCosts> costs = nullptr);

  // Marks those that say something of this state. Requires: nobody else has marked any since the first call.
  void Note(const eval::State& state, std::vector<bool>& is_met);

 private:
  void FindLeft(std::vector<bool>& is_met);

  std::unique_ptr<eval::Evaluator> evaluator_;  // null: no invariant has an antecedent
  std::vector<resolve::ExprId> emptied_;        // by invariant; invalid: it says something in every state
  eval::State known_;                           // where all that are left said nothing; empty: none was asked
  std::vector<std::size_t> left_;               // invariants that have said nothing yet
  std::vector<resolve::ExprId> questions_;      // .. emptied
};

}  // namespace kelpie::refine
