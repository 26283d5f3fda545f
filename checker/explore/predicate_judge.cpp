#include "checker/explore/predicate_judge.h"

#include <algorithm>
#include <utility>

#include "checker/program/formula_parts.h"

namespace kelpie::explore {

using eval::Result;

PredicateJudge::PredicateJudge(eval::Evaluator& evaluator, std::vector<program::PredicatePart> parts,
                               const RowCoder& coder, std::size_t cache_bytes)
    : evaluator_(evaluator), parts_(std::move(parts)), trees_(evaluator, parts_, coder, cache_bytes) {
  for (const program::PredicatePart& part : parts_) {
    variables_.push_back(0);
    for (const std::uint32_t slot : part.slots) variables_.back() |= eval::VariableBit(slot);
    is_pure_ = is_pure_ && part.is_pure;
  }
}

Result<std::optional<std::size_t>> PredicateJudge::FirstFalse(LazyState& state, LazyState* known, std::uint64_t changed) {
  if (parts_.empty()) return std::optional<std::size_t>();
  asked_.clear();
  asked_parts_.clear();
  std::optional<std::size_t> first_false;  // a part known to be false; what stands before it is asked first
  const bool uses_caches = evaluator_.uses_caches();
  if (!uses_caches) known = nullptr;
  const bool uses_trees = uses_caches && state.is_coded();
  if (uses_trees) trees_.Begin(state);
  for (std::size_t i = 0; i < parts_.size() && !first_false; ++i) {
    const program::PredicatePart& part = parts_[i];
    if (known != nullptr && (variables_[i] & changed) == 0 && part.is_pure) continue;
    const std::optional<bool> truth = uses_trees ? trees_.Holds(i) : std::nullopt;
    if (!truth) {
      asked_.push_back(part.expr);
      asked_parts_.push_back(i);
    } else if (!*truth) {
      first_false = i;
    }
  }
  if (!asked_.empty()) {
    const auto first = evaluator_.FirstFalse(asked_, state.values(), known != nullptr ? &known->values() : nullptr);
    if (!first.ok()) return first.error();
    const std::size_t true_count = first.value().value_or(asked_.size());
    for (std::size_t i = 0; uses_trees && i <= true_count && i < asked_.size(); ++i)
      trees_.Keep(asked_parts_[i], i < true_count);
    if (true_count < asked_.size()) first_false = asked_parts_[true_count];
  }
  if (!first_false) return std::optional<std::size_t>();
  return std::optional<std::size_t>(parts_[*first_false].source);
}

StepJudge::StepJudge(eval::Evaluator& evaluator, const RowCoder& coder, std::size_t cache_bytes)
    : evaluator_(evaluator), trees_(evaluator, program::PropertyActions(evaluator.program()), coder, cache_bytes, 2) {}

Result<std::optional<std::size_t>> StepJudge::FirstBroken(LazyState& state, LazyState& next) {
  const std::vector<program::ActionProperty>& properties = evaluator_.program().action_properties;
  const bool is_numbered = evaluator_.uses_caches() && next.is_coded();
  if (is_numbered) trees_.Begin(state, &next);
  asked_.clear();
  for (std::size_t i = 0; i < properties.size(); ++i) {
    if (!is_numbered || !trees_.Holds(i).value_or(false)) asked_.push_back(i);
  }
  if (asked_.size() == properties.size()) return evaluator_.FirstBroken(properties, state.values(), next.values());
  for (const std::size_t i : asked_) {
    const auto broken = evaluator_.FirstBroken({&properties[i], 1}, state.values(), next.values());
    if (!broken.ok()) return broken.error();
    if (broken.value()) return std::optional<std::size_t>(i);
  }
  return std::optional<std::size_t>();
}

}  // namespace kelpie::explore
