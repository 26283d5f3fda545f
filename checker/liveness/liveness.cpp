#include "checker/liveness/liveness.h"

#include "checker/liveness/liveness_checker.h"

#include <algorithm>
#include <utility>

namespace kelpie::liveness {

using eval::TemporalFormula;

namespace {

bool Fail(const eval::EvalError& error, LivenessResult& result) {
  result.outcome = LivenessOutcome::kEvaluation;
  result.error = error;
  return false;
}

// True if the negation only waits for states, and demands nothing for ever.
bool IsSafety(const TemporalFormula& property) {
  FormulaTable table;
  return std::ranges::none_of(table.Subformulas(table.Add(property, true)),
                              [&](FormulaId id) { return table[id].op == FormulaOp::kRelease || table[id].is_step; });
}

}  // namespace

LivenessResult LivenessChecker::Check(const BehaviorGraph& graph, bool is_whole) {
  LivenessResult result;
  AtomTruth truth(evaluator_, graph, options_.look_at);
  try {
    if (!TakeFairness(result)) return result;
    // The omission is an error in each state that enables the action, also outside of the cycles that are examined.
    for (std::uint32_t state = 0; !doubtful_.empty() && state < graph.size(); ++state) {
      for (const eval::AtomId enabled : doubtful_) (void)truth.OfState(enabled, state);
    }
    const std::vector<program::LivenessProperty>& properties = evaluator_.program().liveness;
    for (std::size_t i = 0; i < properties.size(); ++i) {
      if (i == broken_.size() && !Prepare(properties[i], result)) return result;
      const Broken& broken = broken_[i];
      if (broken.tableau.nodes.empty()) continue;
      Product product(graph, broken.tableau, truth);
      std::optional<Lasso> lasso = FindFairCycle(product, constraints_, broken.recurrences);
      if (!lasso) continue;
      result.outcome = LivenessOutcome::kViolated;
      result.violated = properties[i].name;
      result.is_safety = broken.is_safety;
      result.lasso = std::move(*lasso);
      return result;
    }
    result.lacks_fair_behavior = is_whole && LacksFairBehavior(graph, truth);
  } catch (const AtomFailure& failure) {
    Fail(failure.error, result);
    result.state = failure.state;
  }
  return result;
}

bool LivenessChecker::LacksFairBehavior(const BehaviorGraph& graph, AtomTruth& truth) {
  if (evaluator_.program().fairness.empty()) return false;
  std::vector<Recurrence> recurrences;
  const FormulaId assumed = WithoutRecurrences(assumed_, recurrences);
  const std::optional<Tableau> tableau = MakeTableau(table_, assumed, options_.tableau_max);
  if (!tableau || tableau->nodes.empty()) return tableau.has_value();
  try {
    Product product(graph, *tableau, truth);
    return !FindFairCycle(product, constraints_, recurrences);
  } catch (const AtomFailure&) {
    return false;  // no property needed this state, so its error must not change the result
  }
}

// WF and SF become constraints; anything else is a formula that behaviors satisfy.
bool LivenessChecker::TakeFairness(LivenessResult& result) {
  if (has_fairness_) return true;
  for (const program::ExprId expr : evaluator_.program().fairness) {
    const auto formula = evaluator_.Temporal(expr);
    if (!formula.ok()) return Fail(formula.error(), result);
    Take(formula.value(), formula.value().root);
  }
  has_fairness_ = true;
  return true;
}

void LivenessChecker::Take(const TemporalFormula& formula, std::uint32_t index) {
  const TemporalFormula::Node& node = formula.nodes[index];
  switch (node.op) {
    case TemporalFormula::Op::kAnd:
      for (const std::uint32_t part : node.parts) Take(formula, part);
      return;
    case TemporalFormula::Op::kWeakFairness:
    case TemporalFormula::Op::kStrongFairness:
      constraints_.push_back({.is_strong = node.op == TemporalFormula::Op::kStrongFairness,
                              .angle = formula.nodes[node.parts[0]].atom,
                              .enabled = formula.nodes[node.parts[1]].atom});
      if (node.may_omit_variable) doubtful_.push_back(constraints_.back().enabled);
      return;
    default: assumed_ = table_.And(assumed_, table_.Add(formula, index, false));
  }
}

// Conjuncts []<>p are conditions on cycles: an automaton would double with each of them.
FormulaId LivenessChecker::WithoutRecurrences(FormulaId id, std::vector<Recurrence>& recurrences) {
  const Formula f = table_[id];
  if (f.op == FormulaOp::kAnd) {
    const FormulaId a = WithoutRecurrences(f.a, recurrences);
    return table_.And(a, WithoutRecurrences(f.b, recurrences));
  }
  if (f.op != FormulaOp::kRelease || f.a != FormulaTable::kFalseId) return id;
  const Formula& again = table_[f.b];
  if (again.op != FormulaOp::kUntil || again.a != FormulaTable::kTrueId) return id;
  const Formula& literal = table_[again.b];
  if (literal.op != FormulaOp::kLiteral) return id;
  recurrences.push_back({{literal.a, literal.b == 1}, literal.is_step});
  return FormulaTable::kTrueId;
}

bool LivenessChecker::Prepare(const program::LivenessProperty& property, LivenessResult& result) {
  const auto formula = evaluator_.Temporal(property.expr);
  if (!formula.ok()) return Fail(formula.error(), result);
  std::vector<Recurrence> recurrences;
  const FormulaId broken = WithoutRecurrences(table_.And(assumed_, table_.Add(formula.value(), true)), recurrences);
  std::optional<Tableau> tableau = MakeTableau(table_, broken, options_.tableau_max);
  if (!tableau) {
    result.outcome = LivenessOutcome::kLimit;
    result.violated = property.name;
    return false;
  }
  broken_.push_back({std::move(*tableau), std::move(recurrences), IsSafety(formula.value())});
  return true;
}

LivenessResult CheckLiveness(eval::Evaluator& evaluator, const BehaviorGraph& graph, const LivenessOptions& options) {
  return LivenessChecker(evaluator, options).Check(graph);
}

}  // namespace kelpie::liveness
