#include "checker/recheck/recheck.h"

#include "checker/program/claim_arguments.h"

namespace kelpie::recheck {

using eval::State;

Recheck::Recheck(std::shared_ptr<const program::Program> program, eval::ConstantValues constants,
                 eval::EvalOptions options)
    : program_(program), evaluator_(program, std::move(constants), std::move(options)) {}

std::optional<std::string> Recheck::Begin(const State& state) {
  const std::vector<std::optional<eval::Value>> pinned(state.begin(), state.end());
  bool is_initial = false;
  const auto visit = [&](const State&) { return !(is_initial = true); };
  const eval::Status status = evaluator_.InitialStates(visit, {.pinned = &pinned});
  if (status) return "the initial predicate cannot be evaluated: " + status->message;
  if (!is_initial) return "this is no initial state";
  for (std::size_t i = 0; i < program_->initial_property_exprs.size(); ++i) {
    const auto holds = evaluator_.Holds(program_->initial_property_exprs[i], &state);
    if (!holds.ok() || !holds.value()) return "the initial state breaks " + program_->initial_properties[i];
  }
  return JudgeState(state);
}

std::optional<std::string> Recheck::JudgeState(const State& state) {
  for (const program::Invariant& invariant : program_->invariants) {
    const auto holds = evaluator_.Holds(invariant.expr, &state);
    if (!holds.ok()) return "the invariant " + invariant.name + " cannot be evaluated: " + holds.error().message;
    if (!holds.value()) return "the state breaks the invariant " + invariant.name;
  }
  return std::nullopt;
}

std::optional<std::string> Recheck::Step(const State& before, const State& after, const ClaimedStep& claim) {
  if (auto refusal = Takes(before, after, claim)) return refusal;
  const auto broken = evaluator_.FirstBroken(program_->action_properties, before, after);
  if (!broken.ok()) return "a property of steps cannot be evaluated: " + broken.error().message;
  if (broken.value()) return "the step breaks the property " + program_->action_properties[*broken.value()].name;
  return JudgeState(after);
}

std::optional<eval::ClaimedAction> Recheck::ClaimOf(const program::ActionOperator& action, const Arguments& arguments) {
  auto paths = paths_.find(action.definition);
  if (paths == paths_.end()) {
    paths = paths_.emplace(action.definition, program::FindClaimPaths(*program_, action.definition)).first;
  }
  const auto& parameters = program_->spec->definition(action.definition).parameters;
  eval::ClaimedAction claim{&paths->second, std::vector<std::optional<eval::Value>>(parameters.size()), {}};
  std::vector<bool> is_taken(parameters.size());
  for (auto argument = arguments.rbegin(); argument != arguments.rend(); ++argument) {
    const auto& [name, value] = *argument;
    auto index = program::FindArgument(*program_, paths->second, name);
    while (index && *index != program::kBoundArgument && is_taken[*index] && !value.is_unset())
      index = program::FindArgument(*program_, paths->second, name, *index);
    if (index && *index != program::kBoundArgument) {
      is_taken[*index] = true;
      if (!value.is_unset()) claim.parameters[*index] = value;
    } else if (index && claim.bound.size() < claim.kBoundMax) {
      claim.bound.insert(claim.bound.begin(), *argument);
    } else {
      return std::nullopt;
    }
  }
  return claim;
}

// Every variable of both states is given, so Next only compares values.
std::optional<std::string> Recheck::Takes(const State& before, const State& after, const ClaimedStep& claim) {
  const std::string name = claim.action.empty() ? "Next" : claim.action;
  std::optional<eval::ClaimedAction> claimed;
  if (!claim.action.empty()) {
    const program::ActionOperator* action = program_->FindClaimable(claim.action);
    if (action == nullptr) return "Next has no action " + claim.action;
    claimed = ClaimOf(*action, claim.arguments);
    if (!claimed) return claim.action + " has no argument of a name that is given";
  }
  const std::vector<std::optional<eval::Value>> pinned(after.begin(), after.end());
  eval::Status passed_over;
  bool is_step = false;
  eval::Status status = evaluator_.Successors(
      before, {.claim = claimed ? &*claimed : nullptr, .pinned = &pinned, .passed_over = &passed_over},
      [&](const eval::Successor&) { return !(is_step = true); });
  if (is_step) return std::nullopt;
  if (!status) status = passed_over;
  if (status && status->kind != eval::ErrorKind::kNotEnumerable) return name + " cannot be evaluated: " + status->message;
  if (!status && !evaluator_.sampled_draw()) return name + " is false of the two states with these arguments";
  ++unjudged_count_;
  return std::nullopt;
}

}  // namespace kelpie::recheck
