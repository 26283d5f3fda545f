#include "checker/symbolic/confirm.h"

#include <algorithm>

#include "checker/value/value_order.h"

namespace kelpie::symbolic {

namespace {

// The element that a binder took, if the binding at `at` is its first variable.
std::optional<eval::Value> ElementOf(const Way& way, std::size_t at, const Valuation& valuation) {
  const WayBinding& first = way.bindings[at];
  if (!first.is_tuple) return ValueUnder(first.value, valuation);
  std::vector<eval::Value> components;
  for (std::size_t i = 0; i < first.tuple_size; ++i) {
    std::optional<eval::Value> component = ValueUnder(way.bindings[at + i].value, valuation);
    if (!component) return std::nullopt;
    components.push_back(std::move(*component));
  }
  return components.empty() ? std::nullopt : std::optional(eval::Value::Sequence(std::move(components)));
}

}  // namespace

const program::ClaimPaths& Confirmer::PathsTo(eval::DefinitionId action) {
  const auto known = paths_.find(action.index);
  if (known != paths_.end()) return known->second;
  return paths_.emplace(action.index, program::FindClaimPaths(*program_, program_->Effective(action))).first->second;
}

eval::ClaimedAction Confirmer::ClaimOf(const Way& way, const Valuation& valuation, const eval::ClaimedAction* claimed) {
  eval::ClaimedAction claim;
  if (claimed != nullptr) {
    claim = *claimed;
  } else if (way.action.is_valid()) {
    claim.paths = &PathsTo(way.action);
    claim.parameters.resize(program_->spec->definition(program_->Effective(way.action)).parameters.size());
  }
  const auto& arguments = claimed != nullptr ? way.claimed : way.parameters;
  for (std::size_t i = 0; i < arguments.size() && i < claim.parameters.size(); ++i) {
    if (!claim.parameters[i] && arguments[i]) claim.parameters[i] = ValueUnder(*arguments[i], valuation);
  }
  claim.hints.clear();
  for (std::size_t at = 0; at < way.bindings.size(); ++at) {
    const WayBinding& binding = way.bindings[at];
    if (std::optional<eval::Value> element = ElementOf(way, at, valuation)) {
      claim.hints.emplace_back(binding.local, std::move(*element));
    }
    const bool has_name = claim.paths != nullptr && claim.paths->bound_names.contains(binding.local.index);
    if (!has_name || claim.FindBound(binding.local) || claim.bound.size() == eval::ClaimedAction::kBoundMax) continue;
    if (auto value = ValueUnder(binding.value, valuation)) claim.bound.emplace_back(binding.name, std::move(*value));
  }
  return claim;
}

void Confirmer::Confirm(const Way& way, const eval::ClaimedAction& claim, const State& predicted,
                        const GuardRequest& request, GuardAnswer& answer) {
  std::vector<std::optional<eval::Value>> pinned(predicted.begin(), predicted.end());
  eval::NearestMiss nearest;
  eval::SuccessorRequest again;
  again.claim = &claim;
  again.pinned = &pinned;
  eval::Status passed_over;  // the witness says nothing of what other disjuncts bind
  again.passed_over = &passed_over;
  std::optional<FoundStep> found;
  const auto visit = [&](const eval::Successor& successor) {
    if (!eval::SameState(successor.state, predicted)) return true;
    found = FoundStep{successor.state, way.action, successor.action()};
    return false;
  };
  eval::Status status = concrete_.Successors(*request.state, again, visit);
  if (!found && !status) {
    // The witness's values only guide the evaluator. Any other values that lead to the state confirm it as well.
    eval::SuccessorRequest unguided = again;
    eval::Status unlisted;
    unguided.claim = request.claim;
    unguided.passed_over = &unlisted;
    (void)concrete_.Successors(*request.state, unguided, visit);
  }
  if (!status) status = passed_over;
  if (found) {
    const bool is_known = std::any_of(answer.steps.begin(), answer.steps.end(),
                                      [&](const FoundStep& s) { return eval::SameState(s.next, found->next); });
    if (!is_known) answer.steps.push_back(std::move(*found));
    return;
  }
  if (status && claim.paths == nullptr && status->kind == ErrorKind::kNotEnumerable) {
    // Nobody can tell the evaluator which element of an unnamed \E is meant.
    answer.incomplete =
        Incomplete{"unsupported", 0, "", request.name + ": an unnamed disjunct binds a variable to an infinite set"};
    return;
  }
  if (status) {
    answer.error = status;
    return;
  }
  again.nearest = &nearest;
  (void)concrete_.Successors(*request.state, again, visit);
  Disagreement disagreement;
  disagreement.values = "the solver's witness is no step by the concrete evaluator:";
  for (const auto& [name, value] : claim.bound) disagreement.values += " " + name + " = " + eval::ToString(value) + ";";
  for (const eval::ConjunctValue& conjunct : nearest.conjuncts) {
    if (conjunct.truth == eval::ConjunctValue::Truth::kFalse) disagreement.span = program_->expr(conjunct.expr).span;
  }
  answer.disagreement = std::move(disagreement);
}

}  // namespace kelpie::symbolic
