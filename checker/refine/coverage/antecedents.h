// Which invariants say something of a trace, and which never come to a conclusion.
//
//   Antecedents antecedents(program, constants, true);
//   tested |= antecedents.FindMet(state, antecedents.examined() & ~tested);      // for each state
//
// P => Q says nothing while P is false, and \A x \in S : P(x) => Q(x) while no x satisfies P. That is asked of the
// invariant with FALSE in the place of its conclusions: while that holds, none of them was ever looked at. An invariant
// of another form says something in every state, and so does one that the question cannot be asked of.
// Cost: that of the invariants which are asked for, of what changes from one call to the next.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/refine/frontier.h"

namespace kelpie::refine {

struct ExaminedInvariant {
  std::string name;
  std::string listed_name;  // of the first invariant of the model that is or contains it
  resolve::ExprId expr;
};
// The invariants of the model, and then their conjuncts that are names, such as Safe in `TypeOK /\ Safe`. Everything
// about premises numbers the invariants as this list does.
[[nodiscard]] std::vector<ExaminedInvariant> ExaminedInvariants(const program::Program& program);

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

  // The invariants that have an antecedent.
  [[nodiscard]] const InvariantSet& examined() const { return examined_; }
  // Those of `asked` that say something of this state. Requires: `examined` has all of them.
  [[nodiscard]] InvariantSet FindMet(const eval::State& state, const InvariantSet& asked);
  // Marks all invariants that say something of this state.
  void Note(const eval::State& state, std::vector<bool>& is_met);

 private:
  void SetLeft(const InvariantSet& left);

  std::unique_ptr<eval::Evaluator> evaluator_;  // null: no invariant has an antecedent
  std::vector<resolve::ExprId> emptied_;        // by invariant; invalid: it says something in every state
  InvariantSet examined_;
  InvariantSet left_;                       // invariants that say nothing of `known_`
  std::vector<resolve::ExprId> questions_;  // .. emptied
  eval::State known_;
};

}  // namespace kelpie::refine
