// What of a broken invariant or action property is false, and of which values.
#include <algorithm>

#include "checker/eval/work_limit.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/explain/differences.h"
#include "checker/refine/explain/explainer.h"
#include "checker/refine/explain/formula_probe.h"

namespace kelpie::refine {

using eval::State;
using Truth = eval::ConjunctValue::Truth;

namespace {

// The explanation of a false guard is that of any formula which stands in the place of Next.
eval::ConjunctValue DescribeFalse(const eval::Evaluator& search, const eval::ConstantValues& constants,
                                  resolve::ExprId formula, const State& before, const State& after) {
  auto judged = std::make_shared<program::Program>(search.program());
  judged->next = formula;
  eval::EvalOptions options{.use_caches = search.uses_caches()};
  // The constants of a trace specification come from files.
  options.running = search.options().running;
  if (options.running) options.outside = search.options().outside;
  const auto evaluator = std::make_shared<eval::Evaluator>(judged, constants, options);
  const std::vector<std::optional<eval::Value>> next(after.begin(), after.end());
  eval::NearestMiss nearest;
  const eval::SuccessorRequest request{.pinned = &next, .nearest = &nearest};
  (void)evaluator->Successors(before, request, [](const eval::Successor&) { return true; });
  const eval::ConjunctValue* const conjunct = eval::FirstFalseOf(nearest.conjuncts);
  if (conjunct == nullptr) return {.expr = formula, .truth = Truth::kFalse};
  KeepAlive(evaluator, *conjunct);
  return *conjunct;
}

}  // namespace

Explanation ExplainInitialProperty(eval::Evaluator& evaluator, const eval::ConstantValues& constants, std::size_t index,
                                   const State& state) {
  const program::Program& program = evaluator.program();
  Explanation explanation{.check = Check::kActionProperty, .name = program.initial_properties[index]};
  explanation.remark = "the first state breaks the initial condition of this property";
  if (const auto named = program.spec->FindDefinition(explanation.name)) {
    explanation.span = program.spec->definition(*named).name_span;
  }
  for (const resolve::ExprId conjunct : program::ConjunctsOf(program, program.initial_property_exprs[index])) {
    if (evaluator.Holds(conjunct, &state).value_or(false)) continue;
    explanation.conjuncts.push_back(DescribeFalse(evaluator, constants, conjunct, state, state));
    break;
  }
  return explanation;
}

// The conjuncts up to the first that is false, as for a guard.
void ExplainBroken(Stepper& stepper, const State& before, const State& after, Explanation& explanation) {
  const program::Program& program = stepper.program();
  eval::Status ignored;
  const bool is_invariant = explanation.check == Check::kInvariant;
  resolve::ExprId formula;
  // The conjuncts of one property have the same name.
  eval::Evaluator& evaluator = stepper.evaluator();
  if (const eval::WorkLimit as_in_the_check(eval::WorkLimit::kNone); is_invariant) {
    explanation.name = stepper.properties().BrokenInvariant(after, ignored).value_or("");
    for (const program::Invariant& one : program.invariants) {
      if (one.name == explanation.name && (!formula.is_valid() || evaluator.Holds(formula, &after).value_or(false)))
        formula = one.expr;
    }
  } else {
    explanation.name = stepper.properties().BrokenProperty(before, after, ignored).value_or("");
    for (const program::ActionProperty& one : program.action_properties) {
      if (one.name != explanation.name) continue;
      formula = one.action;
      if (evaluator.FirstBroken({&one, 1}, before, after).value_or(0)) break;
    }
  }
  if (const auto named = program.spec->FindDefinition(explanation.name))
    explanation.span = program.spec->definition(*named).name_span;
  if (formula.is_valid())
    ExplainFormula(evaluator, stepper.constants(), formula, is_invariant ? after : before, after, explanation);
}

void ExplainFormula(eval::Evaluator& evaluator, const eval::ConstantValues& constants, resolve::ExprId formula,
                    const State& before, const State& after, Explanation& explanation) {
  for (const resolve::ExprId conjunct : program::ConjunctsOf(evaluator.program(), formula)) {
    const auto holds = evaluator.Holds(conjunct, &before, &after);
    if (!holds.ok() && holds.error().kind != eval::ErrorKind::kAssert) return;
    if (!holds.ok()) explanation.remark = holds.error().message;
    if (!holds.ok() || !holds.value()) {
      explanation.conjuncts.push_back(DescribeFalse(evaluator, constants, conjunct, before, after));
      return;
    }
    explanation.conjuncts.push_back({.expr = conjunct, .truth = Truth::kTrue});
  }
}

// The places where the nearest initial state differs. Where Init lists none, its first false conjunct.
void ExplainInitial(eval::Evaluator& evaluator, const eval::ConstantValues& constants,
                    const observe::ObservedStep& initial, Explanation& explanation) {
  constexpr std::size_t kSeenMax = 10'000;  // initial states; enough to name a near one
  const program::Program& program = evaluator.program();
  observe::ObservedStep shown{.updates = initial.reads};
  shown.updates.insert(shown.updates.end(), initial.updates.begin(), initial.updates.end());
  std::optional<std::pair<std::size_t, std::uint64_t>> least;  // places that differ, and by how much
  std::size_t seen = 0;
  const auto visit = [&](const State& state) {
    Explanation one = explanation;
    one.mismatch.reset();
    SetMismatches(shown, state, state, one);
    if (!one.mismatch) return ++seen < kSeenMax;
    const observe::Mismatch& first = *one.mismatch;
    const std::pair difference(one.also.size(),
                               first.found_value && first.expected ? Distance(*first.found_value, *first.expected) : 0);
    if (!least || difference < *least) {
      least = difference;
      explanation = std::move(one);
    }
    return ++seen < kSeenMax;
  };
  (void)evaluator.InitialStates(visit);
  if (!least) ExplainShownState(evaluator, constants, program.init, shown, explanation);
}

Explanation ExplainInitialInvariant(Stepper& stepper, const State& state, std::string remark) {
  const eval::WorkLimit limit(stepper.budget().explain_work_max);
  Explanation explanation{.check = Check::kInvariant, .remark = std::move(remark)};
  ExplainBroken(stepper, state, state, explanation);
  return explanation;
}

void ExplainShownState(eval::Evaluator& evaluator, const eval::ConstantValues& constants,
                       const std::vector<resolve::ExprId>& conjuncts, const observe::ObservedStep& shown,
                       Explanation& explanation) {
  const program::Program& program = evaluator.program();
  State state;
  for (const auto& value : observe::PinnedValues(shown, program.spec->variables.size())) {
    if (!value) return;
    state.push_back(*value);
  }
  for (const resolve::ExprId init : conjuncts) {
    for (const resolve::ExprId conjunct : program::ConjunctsOf(program, init)) {
      const auto holds = evaluator.Holds(conjunct, &state);
      if (!holds.ok()) return;
      if (holds.value()) continue;
      explanation.conjuncts.push_back(DescribeFalse(evaluator, constants, conjunct, state, state));
      return;
    }
  }
}

}  // namespace kelpie::refine
