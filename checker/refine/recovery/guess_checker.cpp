#include "checker/refine/recovery/guess_checker.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "checker/eval/action/false_assertion.h"
#include "checker/eval/work_limit.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/explain/explainer.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

GuessChecker::Offenders GuessChecker::FindOffenders(const std::string& name, resolve::ExprId conjunct,
                                                    const eval::State& state) {
  eval::Evaluator& evaluator = stepper_.evaluator();
  const eval::Result<bool> holds = evaluator.Holds(conjunct, &state);
  if (holds.value_or(false)) return {};
  const eval::Result<eval::Value> found = evaluator.Evaluate(split_.offenders.at(conjunct), &state);
  if (!found.ok()) {
    undecided_.insert(name);
    const bool is_false = holds.ok() || eval::IsFalseAssertion(stepper_.program(), holds.error());
    return is_false ? Offenders{0} : Offenders();
  }
  Offenders offenders;
  for (const eval::Value& binding : found.value().items()) offenders.insert(eval::HashState({binding}));
  return offenders;
}

void GuessChecker::AddBrokenActions(const eval::State& before, const eval::State& after, std::vector<Fault>& faults) {
  for (program::ActionProperty property : stepper_.program().action_properties) {
    const std::size_t known_count = faults.size();
    for (const resolve::ExprId conjunct : program::ConjunctsOf(stepper_.program(), property.action)) {
      property.action = conjunct;
      const auto first = stepper_.evaluator().FirstBroken({&property, 1}, before, after);
      if (!first.ok() && faults.size() > known_count) {
        undecided_.insert(property.name);  // the false conjunct guards this one
      } else if (!first.ok() || first.value()) {
        faults.push_back({Check::kActionProperty, property.name, conjunct});
      }
    }
  }
}

Explanation GuessChecker::Explain(const Fault& fault, const eval::State& before, const eval::State& after) {
  const resolve::ResolvedSpec& spec = *stepper_.program().spec;
  const eval::WorkLimit limit(stepper_.budget().explain_work_max);
  Explanation why{.check = fault.check, .name = fault.name};
  why.before = before;
  why.after = after;
  if (const auto named = spec.FindDefinition(fault.name)) why.span = spec.definition(*named).name_span;
  const eval::State& from = fault.check == Check::kInvariant ? after : before;
  ExplainFormula(stepper_.evaluator(), stepper_.constants(), fault.conjunct, from, after, why);
  return why;
}

std::vector<Explanation> GuessChecker::FindBroken(const Frontier* before, const Frontier& after) {
  const program::Program& program = stepper_.program();
  const std::set<std::string> suspended = stepper_.properties().SuspendedInvariants();
  std::map<resolve::ExprId, Offenders> still_reported;
  std::vector<Fault> fewest;
  const Candidate* chosen = nullptr;
  for (const Candidate& to : after) {
    std::vector<Fault> faults;
    for (const auto& invariant : program.invariants) {
      if (!suspended.contains(invariant.name)) continue;
      for (const resolve::ExprId conjunct : program::ConjunctsOf(program, invariant.expr)) {
        Offenders added;
        for (const std::uint64_t one : FindOffenders(invariant.name, conjunct, to.state))
          (reported_[conjunct].contains(one) ? still_reported[conjunct] : added).insert(one);
        if (!added.empty()) faults.push_back({Check::kInvariant, invariant.name, conjunct, std::move(added)});
      }
    }
    if (before != nullptr) AddBrokenActions((*before)[to.parent].state, to.state, faults);
    if (chosen != nullptr && faults.size() >= fewest.size()) continue;
    fewest = std::move(faults);
    chosen = &to;
  }
  reported_ = std::move(still_reported);
  std::vector<Explanation> explanations;
  for (Fault& fault : fewest) {
    const eval::State& from = before != nullptr ? (*before)[chosen->parent].state : chosen->state;
    explanations.push_back(Explain(fault, from, chosen->state));
    if (fault.check == Check::kInvariant) reported_[fault.conjunct].merge(fault.offenders);
  }
  return explanations;
}

void GuessChecker::SkipKnownConjuncts(Explanation& why) {
  if (why.check != Check::kInvariant || !why.after || reported_.empty()) return;
  bool has_skipped = false;
  for (const auto& invariant : stepper_.program().invariants) {
    if (invariant.name != why.name) continue;
    for (const resolve::ExprId conjunct : program::ConjunctsOf(stepper_.program(), invariant.expr)) {
      const eval::Result<bool> holds = stepper_.evaluator().Holds(conjunct, &*why.after);
      if (holds.value_or(false)) continue;
      if (!holds.ok() || reported_.contains(conjunct)) {
        has_skipped = true;
        continue;
      }
      if (!has_skipped) return;
      Explanation other = Explain({Check::kInvariant, why.name, conjunct}, why.before, *why.after);
      other.action = std::move(why.action);
      other.arguments = std::move(why.arguments);
      why = std::move(other);
      return;
    }
  }
}

}  // namespace kelpie::refine
