#include "checker/refine/recovery/guess_checker.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "checker/eval/work_limit.h"
#include "checker/refine/explain/explainer.h"

namespace kelpie::refine {

std::vector<Explanation> GuessChecker::FindBroken(Stepper& stepper, const Frontier* before, const Frontier& after) {
  const program::Program& program = stepper.program();
  const std::set<std::string> suspended = stepper.properties().SuspendedInvariants();
  const auto holds = [&](resolve::ExprId conjunct, const Candidate& in) {
    return stepper.evaluator().Holds(conjunct, &in.state).value_or(false);
  };
  std::erase_if(reported_, [&](std::uint32_t index) {
    return std::ranges::all_of(after, [&](const Candidate& in) { return holds(resolve::ExprId{index}, in); });
  });
  std::vector<std::tuple<Check, std::string, resolve::ExprId, const Candidate*>> fewest;
  for (const Candidate& to : after) {
    decltype(fewest) broken;
    for (const auto& invariant : program.invariants) {
      if (!suspended.contains(invariant.name)) continue;
      for (const resolve::ExprId conjunct : program::ConjunctsOf(program, invariant.expr)) {
        if (!reported_.contains(conjunct.index) && !holds(conjunct, to))
          broken.emplace_back(Check::kInvariant, invariant.name, conjunct, &to);
      }
    }
    for (const program::ActionProperty& property : program.action_properties) {
      if (before == nullptr) break;
      const auto first = stepper.evaluator().FirstBroken({&property, 1}, (*before)[to.parent].state, to.state);
      if (!first.ok() || first.value())
        broken.emplace_back(Check::kActionProperty, property.name, property.action, &to);
    }
    if (broken.empty()) return {};
    if (fewest.empty() || broken.size() < fewest.size()) fewest = std::move(broken);
  }
  std::vector<Explanation> explanations;
  for (const auto& [check, name, formula, to] : fewest) {
    const eval::WorkLimit limit(stepper.budget().explain_work_max);
    Explanation& why = explanations.emplace_back(Explanation{.check = check, .name = name});
    why.before = before != nullptr ? (*before)[to->parent].state : to->state;
    why.after = to->state;
    if (const auto named = program.spec->FindDefinition(name)) why.span = program.spec->definition(*named).name_span;
    if (check == Check::kInvariant) reported_.insert(formula.index);
    const eval::State& from = check == Check::kInvariant ? to->state : why.before;
    ExplainFormula(stepper.evaluator(), stepper.constants(), formula, from, to->state, why);
  }
  return explanations;
}

}  // namespace kelpie::refine
