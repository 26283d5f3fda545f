#include "checker/observe/state_terms.h"

#include <algorithm>
#include <utility>

#include "checker/observe/audit/comparison_counter.h"

namespace kelpie::observe {

using eval::State;
using eval::Value;

StateTerms::StateTerms(std::shared_ptr<MappedStates> states, std::shared_ptr<const PlannedStep> plan, State frame,
                       std::optional<Failure> failure, std::shared_ptr<BranchComparisons> comparisons)
    : states_(std::move(states)),
      plan_(std::move(plan)),
      frame_(std::move(frame)),
      failure_(std::move(failure)),
      comparisons_(std::move(comparisons)) {}

std::shared_ptr<const StateTerms> StateTerms::Solved(State frame, const DeferredError* deferred) const {
  auto solved = std::make_shared<StateTerms>(states_, plan_, std::move(frame), failure_, comparisons_);
  solved->is_solved_ = true;
  if (deferred != nullptr) solved->deferred_ = *deferred;
  return solved;
}

eval::Status StateTerms::AddComputed(const State& state, ObservedStep& step, ExprId& culprit) const {
  if (failure_) {
    culprit = failure_->expr;
    return failure_->error;
  }
  eval::Status error;
  const auto compute = [&](ExprId expr) {
    const auto is_unbound = [&](std::uint32_t slot) { return states_->uses().Of(expr).bound.contains(slot); };
    if (deferred_ && std::ranges::any_of(deferred_->unbound, is_unbound)) return Value::Unset();
    eval::Result<Value> value = states_->Evaluate(expr, state, state);
    if (value.ok()) return std::move(value.value());
    if (!error) {
      culprit = expr;
      error = value.error();
    }
    return Value::Unset();
  };
  for (const RuleArgument& argument : plan_->computed_arguments) {
    Value value = compute(argument.value);
    // Repairs ask what else the event might have been, without its action.
    if (step.action && !value.is_unset()) step.action->parameters[argument.position] = std::move(value);
  }
  for (const RuleFact& fact : plan_->computed_facts) {
    Fact computed;
    computed.path.slot = states_->uses().SpecSlot(fact.path.slot);
    for (const RulePath::Step& index : fact.path.steps)
      computed.path.steps.push_back(index.expr.is_valid() ? compute(index.expr) : Value::String(index.field));
    Value value = compute(fact.value);
    if (value.is_unset() || std::ranges::any_of(computed.path.steps, &Value::is_unset)) continue;
    computed.pattern = Pattern::Exact(std::move(value));
    step.updates.push_back(std::move(computed));
  }
  return error;
}

eval::Result<bool> StateTerms::Bind(const State& state, ObservedStep& step, ExprId& culprit) const {
  eval::Status error;
  if (deferred_) error = deferred_->error;
  for (std::size_t i = 0; !is_solved_ && i < plan_->goals.size(); ++i) {
    const eval::Result<bool> holds = states_->Holds(culprit = plan_->goals[i].expr, state, state);
    if (holds.ok() && !holds.value()) return false;
    if (!holds.ok() && !error) error = holds.error();
  }
  // The arguments that have a value say which instance of the action is meant, also after an error.
  if (eval::Status later = AddComputed(state, step, culprit); later && !error) error = std::move(later);
  if (!error) return true;
  if (states_->IsEmptyChoice(*error)) return false;
  return std::move(*error);
}

eval::Result<std::optional<ObservedStep>> StateTerms::In(const State& before, const ObservedStep& step) const {
  if (branches_) return UnsupportedForm("the line has several branches, and one was expected", {}, "");
  ObservedStep said = step;
  // One of several branches may not be the one that explains the line, so it is counted only when it has a successor.
  said.formulas = plan_->formulas.empty() && !(comparisons_ && is_solved_) ? nullptr : step.terms;
  said.terms = nullptr;
  ExprId culprit;
  const State state = states_->Make(before, frame_);
  const eval::Result<bool> is_bound = Bind(state, said, culprit);
  if (!is_bound.ok()) {
    // What the line lacks is a fault of the mapping in every state.
    if (failure_ || is_bound.error().cause == eval::ErrorCause::kAbsentField) return is_bound.error();
    const DeferredError deferred{is_bound.error()};
    said.formulas = Solved(frame_, &deferred);
    return std::optional(std::move(said));
  }
  if (comparisons_ && is_bound.value() && !said.formulas) comparisons_->Count(frame_, &state, nullptr);
  return is_bound.value() ? std::optional(std::move(said)) : std::nullopt;
}

eval::Result<bool> StateTerms::Hold(const State& before, const State& after) const {
  if (deferred_) return deferred_->error;
  const State from = states_->Make(before, frame_);
  const State to = states_->Make(after, frame_);
  eval::Result<bool> all = true;
  for (const ExprId formula : plan_->formulas) {
    eval::Result<bool> holds = states_->Holds(formula, from, to);
    if (holds.ok() && !holds.value()) return false;
    if (all.ok()) all = std::move(holds);
  }
  if (comparisons_ && all.ok()) comparisons_->Count(frame_, &from, &to);
  return all;
}

std::optional<FalseFormula> StateTerms::FirstFalse(const State& before, const State* after) const {
  if (branches_ || deferred_) return std::nullopt;
  const State from = states_->Make(before, frame_);
  if (after == nullptr) {
    ObservedStep unused;
    ExprId culprit;
    const eval::Result<bool> is_bound = Bind(from, unused, culprit);
    if (!is_bound.ok() || is_bound.value()) return std::nullopt;
    return states_->Explain(culprit, from, from);
  }
  const State to = states_->Make(*after, frame_);
  for (const ExprId formula : plan_->formulas) {
    if (!states_->Holds(formula, from, to).value_or(true)) return states_->Explain(formula, from, to);
  }
  return std::nullopt;
}

}  // namespace kelpie::observe
