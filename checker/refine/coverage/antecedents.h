// Which invariants say something of a trace, and which never come to a conclusion.
//
//   Antecedents antecedents(program, constants, true);
//   tested |= antecedents.FindMet(state, antecedents.examined() & ~tested);      // for each state
//
// P => Q says nothing while P is false, and \A x \in S : P(x) => Q(x) while no x satisfies P. ConditionFinder finds
// these premises. An invariant without one says something in every state, and so does one whose premise has no value.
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

struct InvariantPremises {
  std::shared_ptr<const program::Program> program;
  // By invariant: a formula of `program` that holds while no conclusion is evaluated. Invalid: it has no premise.
  std::vector<resolve::ExprId> unmet;
  bool is_complete = true;  // false: the parts beyond ConditionFinder::kPartsCap count as conclusions
};
[[nodiscard]] InvariantPremises FindPremises(const program::Program& program);

class Antecedents {
 public:
  Antecedents(const program::Program& program, const eval::ConstantValues& constants, bool use_caches,
              std::shared_ptr<eval::FormulaCosts> costs = nullptr);

  [[nodiscard]] const InvariantPremises& premises() const { return premises_; }
  // The invariants that have an antecedent.
  [[nodiscard]] const InvariantSet& examined() const { return examined_; }
  // Those of `asked` that say something of this state. Requires: `examined` has all of them.
  [[nodiscard]] InvariantSet FindMet(const eval::State& state, const InvariantSet& asked);
  // Marks all invariants that say something of this state.
  void Note(const eval::State& state, std::vector<bool>& is_met);

 private:
  void SetLeft(const InvariantSet& left);

  InvariantPremises premises_;
  std::unique_ptr<eval::Evaluator> evaluator_;  // null: no invariant has an antecedent
  InvariantSet examined_;
  InvariantSet left_;                       // invariants that say nothing of `known_`
  std::vector<resolve::ExprId> questions_;  // their entries of InvariantPremises::unmet
  eval::State known_;
};

}  // namespace kelpie::refine
