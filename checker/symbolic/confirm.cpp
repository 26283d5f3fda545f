#include "checker/symbolic/confirm.h"

#include <algorithm>

#include "checker/eval/value_order.h"

namespace kelpie::symbolic {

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
  const bool is_of_claimed =
      claimed == nullptr || (way.action.is_valid() && program_->Effective(way.action) == claim.paths->definition);
  for (std::size_t i = 0; is_of_claimed && i < way.parameters.size() && i < claim.parameters.size(); ++i) {
    if (!claim.parameters[i] && way.parameters[i]) claim.parameters[i] = ValueUnder(*way.parameters[i], valuation);
  }
  for (const WayBinding& binding : way.bindings) {
    std::optional<eval::Value> value = ValueUnder(binding.value, valuation);
    if (!value) continue;
    // A name that is bound twice to different values is left to the evaluator's own search.
    const bool is_ambiguous = std::any_of(way.bindings.begin(), way.bindings.end(), [&](const WayBinding& other) {
      const auto same = ValueUnder(other.value, valuation);
      return other.name == binding.name && same && !eval::Same(*same, *value);
    });
    const bool is_given =
        std::any_of(claim.bound.begin(), claim.bound.end(), [&](const auto& b) { return b.first == binding.name; });
    if (!is_ambiguous && !is_given) claim.bound.emplace_back(binding.name, std::move(*value));
  }
  return claim;
}

void Confirmer::Confirm(const Way& way, const eval::ClaimedAction& claim, const State& predicted,
                        const GuardRequest& request, GuardAnswer& answer) {
  std::vector<std::optional<eval::Value>> pinned(predicted.begin(), predicted.end());
  eval::NearestMiss nearest;
  eval::SuccessorRequest again;
  again.claim = claim.paths != nullptr ? &claim : nullptr;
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
