#include "checker/explore/predicate_judge.h"

#include <algorithm>
#include <utility>

#include "checker/program/formula_parts.h"

namespace kelpie::explore {

using eval::Result;
using eval::State;

namespace {
// Values without a number are nobody's, and their parts are not known by their objects.
bool IsNumbered(Row row) { return std::find(row.begin(), row.end(), kNoNumber) == row.end(); }

bool DiffersIn(std::span<const std::uint32_t> slots, const State& state, const State& other) {
  for (const std::uint32_t slot : slots) {
    if (!state[slot].is_same_object(other[slot])) return true;
  }
  return false;
}
}  // namespace

PredicateJudge::PredicateJudge(eval::Evaluator& evaluator, std::vector<program::PredicatePart> parts)
    : evaluator_(evaluator), parts_(std::move(parts)), trees_(evaluator, parts_) {
  for (const program::PredicatePart& part : parts_) {
    memos_.emplace_back(part.slots, part.is_pure);
    is_pure_ = is_pure_ && part.is_pure;
  }
}

Result<std::optional<std::size_t>> PredicateJudge::FirstFalse(const State& state, Row row, const State* known) {
  if (parts_.empty()) return std::optional<std::size_t>();
  asked_.clear();
  asked_parts_.clear();
  std::optional<std::size_t> first_false;  // a part known to be false; what stands before it is asked first
  has_trees_ = false;
  const bool uses_caches = evaluator_.uses_caches();
  if (!uses_caches) known = nullptr;
  for (std::size_t i = 0; i < parts_.size() && !first_false; ++i) {
    const program::PredicatePart& part = parts_[i];
    if (known != nullptr && part.is_pure && !DiffersIn(part.slots, state, *known)) continue;
    const std::optional<bool> truth = uses_caches ? Known(i, state, row) : std::nullopt;
    if (!truth) {
      asked_.push_back(part.expr);
      asked_parts_.push_back(i);
    } else if (!*truth) {
      first_false = i;
    }
  }
  if (!asked_.empty()) {
    const auto first = evaluator_.FirstFalse(asked_, state, known);
    if (!first.ok()) return first.error();
    const std::size_t true_count = first.value().value_or(asked_.size());
    for (std::size_t i = 0; i < true_count; ++i) memos_[asked_parts_[i]].Keep(true);
    if (true_count < asked_.size()) {
      first_false = asked_parts_[true_count];
      memos_[*first_false].Keep(false);
    }
  }
  if (!first_false) return std::optional<std::size_t>();
  return std::optional<std::size_t>(parts_[*first_false].source);
}

// Whole variables are told apart fastest; where they are new, their parts may not be.
std::optional<bool> PredicateJudge::Known(std::size_t part, const State& state, Row row) {
  if (const std::optional<bool> truth = memos_[part].Find(row)) return truth;
  if (!has_trees_) {
    if (!IsNumbered(row)) return std::nullopt;
    trees_.Begin(state, row);
    has_trees_ = true;
  }
  const std::optional<bool> truth = trees_.Holds(part);
  if (truth) memos_[part].Keep(*truth);
  return truth;
}

StepJudge::StepJudge(eval::Evaluator& evaluator)
    : evaluator_(evaluator),
      trees_(evaluator, program::PropertyActions(evaluator.program()), PlaceNumbers::Of::kSteps) {}

Result<std::optional<std::size_t>> StepJudge::FirstBroken(const State& state, Row row, const State& next,
                                                          Row next_row) {
  const std::vector<program::ActionProperty>& properties = evaluator_.program().action_properties;
  const bool is_numbered = evaluator_.uses_caches() && IsNumbered(next_row);
  if (is_numbered) {
    trees_.Begin(state, row);
    trees_.BeginNext(next, next_row);
  }
  asked_.clear();
  for (std::size_t i = 0; i < properties.size(); ++i) {
    if (!is_numbered || !trees_.Holds(i).value_or(false)) asked_.push_back(i);
  }
  if (asked_.size() == properties.size()) return evaluator_.FirstBroken(properties, state, next);
  for (const std::size_t i : asked_) {
    const auto broken = evaluator_.FirstBroken({&properties[i], 1}, state, next);
    if (!broken.ok()) return broken.error();
    if (broken.value()) return std::optional<std::size_t>(i);
  }
  return std::optional<std::size_t>();
}

}  // namespace kelpie::explore
