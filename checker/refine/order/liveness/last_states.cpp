#include "checker/refine/order/liveness/last_states.h"

#include <algorithm>

#include "checker/base/assert.h"
#include "checker/liveness/formula.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/time_limit.h"

namespace kelpie::refine {

namespace {

// One liveness property, on behaviors of which only the last state is known.
class EndingFormula {
 public:
  EndingFormula(eval::Evaluator& evaluator, const eval::TemporalFormula& formula)
      : evaluator_(evaluator), conjuncts_(table_.OperandsOfAnd(table_.Add(formula, false))) {}

  [[nodiscard]] bool MayEndIn(const eval::State& last) {
    return std::ranges::all_of(conjuncts_, [&](liveness::FormulaId id) { return MayHold(id, last, false); });
  }

 private:
  // At the end, or else at any position. An atom without a value may hold.
  bool MayHold(liveness::FormulaId id, const eval::State& last, bool is_at_end) {
    using liveness::FormulaOp;
    const liveness::Formula& formula = table_[id];
    const auto part = [&](liveness::FormulaId one) { return MayHold(one, last, is_at_end); };
    switch (formula.op) {
      case FormulaOp::kTrue: return true;
      case FormulaOp::kFalse: return false;
      case FormulaOp::kAnd: return part(formula.a) && part(formula.b);
      case FormulaOp::kOr: return part(formula.a) || part(formula.b);
      case FormulaOp::kUntil: return part(formula.b);
      case FormulaOp::kRelease:
        return MayHold(formula.b, last, true) || (!is_at_end && part(formula.a) && part(formula.b));
      case FormulaOp::kLiteral: break;
    }
    if (!is_at_end) return true;
    const eval::Result<bool> holds = evaluator_.HoldsAtom(formula.a, last, formula.is_step ? &last : nullptr);
    return !holds.ok() || holds.value() != (formula.b == 1);
  }

  eval::Evaluator& evaluator_;
  liveness::FormulaTable table_;
  std::vector<liveness::FormulaId> conjuncts_;
};

bool HasFairness(const eval::TemporalFormula& formula) {
  using Op = eval::TemporalFormula::Op;
  return std::ranges::any_of(formula.nodes, [](const eval::TemporalFormula::Node& node) {
    return node.op == Op::kWeakFairness || node.op == Op::kStrongFairness;
  });
}

}  // namespace

std::vector<bool> FindPossibleProperties(const OrderSetup& setup, const Refuter& refuter) {
  KELPIE_ASSERT(setup.budget.hidden.actions.empty(), "no step follows the last item");
  eval::Evaluator evaluator(setup.program, setup.constants, setup.options);
  const auto may_hold = [&](resolve::ExprId property) {
    const auto temporal = evaluator.Temporal(property);
    if (!temporal.ok()) return true;
    std::vector<bool> slots = program::VariablesRead(*setup.program, property);
    if (HasFairness(temporal.value())) slots.assign(slots.size(), true);  // it implies an ENABLED
    const auto states = refuter.LastStates(slots);
    EndingFormula formula(evaluator, temporal.value());
    return !states || std::ranges::any_of(*states, [&](const eval::State& last) {
      return TimeLimit::IsReached(setup.budget.time_limit) || formula.MayEndIn(last);
    });
  };
  std::vector<bool> possible;
  for (const program::LivenessProperty& property : setup.program->liveness) possible.push_back(may_hold(property.expr));
  return possible;
}

}  // namespace kelpie::refine
