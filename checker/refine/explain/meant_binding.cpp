#include "checker/refine/explain/meant_binding.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "checker/base/assert.h"
#include "checker/eval/work_limit.h"
#include "checker/observe/state_terms.h"
#include "checker/refine/explain/formula_probe.h"
#include "checker/refine/explain/questions.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::refine {

namespace {

struct BindingChoice {
  resolve::LocalId name;
  eval::Value element;
  std::size_t weight = 0;
};
using BindingChoices = std::vector<BindingChoice>;

// Visits the expressions of at least this level in a formula, and in the definitions that it applies.
void ForEachOfLevel(const program::Program& program, resolve::ExprId root, resolve::Level level,
                    const std::function<void(const resolve::Expr&)>& visit) {
  std::set<resolve::ExprId> seen;
  for (std::vector<resolve::ExprId> open = {root}; !open.empty();) {
    const resolve::ExprId id = open.back();
    open.pop_back();
    if (!id.is_valid() || program.expr(id).level < level || !seen.insert(id).second) continue;
    const resolve::Expr& e = program.expr(id);
    visit(e);
    if (e.kind == resolve::ExprKind::kApply) open.push_back(program.Body(e.definition));
    resolve::ForEachPart(e, [&](resolve::ExprId part) { open.push_back(part); });
  }
}

// The elements and keys of a variable and of the collections in it. The action itself tests which are in its set.
void AddChoices(resolve::LocalId name, const eval::Value& value, BindingChoices& choices) {
  constexpr std::size_t kChoicesMax = 100'000;
  for (std::size_t i = 0; (value.is_set() || value.is_function()) && i < value.size() && choices.size() < kChoicesMax;
       ++i) {
    choices.push_back({name, value.is_set() ? value.item(i) : value.Key(i)});
    if (value.is_function() && value.item(i).is_set()) AddChoices(name, value.item(i), choices);
  }
}

BindingChoices ChoicesOf(const program::Program& program, const eval::ClaimedAction& claim, const eval::State& state) {
  BindingChoices choices;
  ForEachOfLevel(program, program.Body(claim.paths->definition), resolve::Level::kAction, [&](const resolve::Expr& e) {
    for (const resolve::Bound& bound : e.bounds) {
      if (e.kind != resolve::ExprKind::kExists || bound.is_tuple || claim.FindBound(bound.locals[0])) continue;
      ForEachOfLevel(program, bound.set, resolve::Level::kState, [&](const resolve::Expr& part) {
        if (part.kind == resolve::ExprKind::kVariable) AddChoices(bound.locals[0], state[part.variable.index], choices);
      });
    }
  });
  return choices;
}

void AddScalarsOf(const eval::Value& value, std::vector<eval::Value>& scalars) {
  constexpr std::size_t kScalarsMax = 32;
  if (value.is_scalar()) return scalars.push_back(value);
  for (std::size_t i = 0; i < value.size() && scalars.size() < kScalarsMax; ++i) AddScalarsOf(value.item(i), scalars);
}

// Keeps the few choices that have most in common with the event. A value counts the more, the fewer choices have it.
void KeepLikeliest(const observe::ObservedStep& step, BindingChoices& choices) {
  constexpr std::size_t kTriedMax = 32;
  std::vector<eval::Value> logged;
  if (step.formulas) AddScalarsOf(step.formulas->states().EventOf(step.formulas->frame()), logged);
  for (const observe::Fact& fact : step.updates) {
    if (fact.pattern.is_exact()) AddScalarsOf(fact.pattern.value(), logged);
  }
  for (const eval::Value& value : logged) {
    std::vector<BindingChoice*> having;
    for (BindingChoice& choice : choices) {
      if (Mentions(choice.element, value)) having.push_back(&choice);
    }
    for (BindingChoice* choice : having) choice->weight += choices.size() / having.size();
  }
  std::ranges::stable_sort(choices, std::ranges::greater(), &BindingChoice::weight);
  choices.resize(std::min(choices.size(), kTriedMax));
}

}  // namespace

std::optional<eval::NearestMiss> FindMeantBinding(Stepper& stepper, const observe::ObservedStep& step,
                                                  const eval::State& state, NearnessMeter& meter) {
  observe::ObservedStep bound = step;
  eval::ClaimedAction* const claim = bound.action ? &*bound.action : nullptr;
  KELPIE_ASSERT(claim != nullptr, "the step claims an action");
  const program::Program& program = stepper.program();
  if (!meter.is_informative() || !claim->paths->definition.is_valid()) return std::nullopt;
  BindingChoices choices = ChoicesOf(program, *claim, state);
  if (choices.size() < 2) return std::nullopt;
  KeepLikeliest(step, choices);
  const auto rejects_element = [&](const eval::ConjunctValue& conjunct) {
    return conjunct.truth == eval::ConjunctValue::Truth::kFalse &&
           program.expr(conjunct.expr).level != resolve::Level::kState;
  };
  const eval::WorkLimit limit(stepper.budget().explain_work_max / 10);
  UnguardedSteps unguarded(stepper);
  std::optional<eval::NearestMiss> meant;
  std::size_t last_weight = 0;
  for (const BindingChoice& choice : choices) {
    if (std::exchange(last_weight, choice.weight) > choice.weight && meant) break;
    claim->hints = {{choice.name, choice.element}};
    bool agrees = false;
    unguarded.ForEach(bound, state, meter,
                      [&](const eval::Successor&, const Nearness& one) { agrees |= one.weight == 0; });
    eval::NearestMiss miss;
    bool is_enabled = false;
    const auto visit = [&](const eval::Successor&) {
      is_enabled = true;
      return false;
    };
    if (agrees) (void)stepper.evaluator().Successors(state, {.claim = claim, .nearest = &miss}, visit);
    if (eval::WorkLimit::is_reached()) break;
    if (is_enabled || miss.conjuncts.empty() || miss.error || std::ranges::any_of(miss.conjuncts, rejects_element))
      continue;
    if (!meant || miss.passed_count > meant->passed_count) meant = std::move(miss);
  }
  return meant;
}

std::vector<eval::ConjunctValue> FindMeantDisjunct(Stepper& stepper, const observe::ObservedStep& step,
                                                   const eval::State& state) {
  const program::Program& program = stepper.program();
  const eval::ClaimedAction* const claim = step.action ? &*step.action : nullptr;
  if (claim == nullptr || !claim->paths->definition.is_valid()) return {};
  bool has_disjuncts = false;
  ForEachOfLevel(program, program.Body(claim->paths->definition), resolve::Level::kAction,
                 [&](const resolve::Expr& e) { has_disjuncts |= e.kind == resolve::ExprKind::kOr; });
  if (!has_disjuncts) return {};
  const eval::WorkLimit limit(stepper.budget().explain_work_max / 10);
  NearnessMeter meter(step, state);
  Stepper::Pinned next;
  UnguardedSteps(stepper).ForEach(step, state, meter, [&](const eval::Successor& successor, const Nearness& one) {
    if (one.weight == 0 && next.empty()) next.assign(successor.state.begin(), successor.state.end());
  });
  if (next.empty() || !meter.is_informative()) return {};
  // With the effects before the guards, the disjunct that leads to this state gets furthest.
  auto spec = std::make_shared<resolve::ResolvedSpec>(*program.spec);
  for (resolve::Expr& e : spec->exprs) {
    if (e.kind != resolve::ExprKind::kAnd || e.level != resolve::Level::kAction) continue;
    std::stable_partition(e.operands.begin(), e.operands.end(),
                          [&](resolve::ExprId one) { return program.expr(one).level == resolve::Level::kAction; });
  }
  auto reordered = std::make_shared<program::Program>(program);
  reordered->spec = std::move(spec);
  const auto evaluator = std::make_shared<eval::Evaluator>(
      reordered, stepper.constants(), eval::EvalOptions{.use_caches = stepper.evaluator().uses_caches()});
  eval::NearestMiss miss;
  (void)evaluator->Successors(state, {.claim = claim, .pinned = &next, .nearest = &miss},
                              [](const eval::Successor&) { return true; });
  if (!miss.is_guard || miss.error) return {};
  for (const eval::ConjunctValue& conjunct : miss.conjuncts) KeepAlive(evaluator, conjunct);
  return std::move(miss.conjuncts);
}

}  // namespace kelpie::refine
