#include "checker/explore/cache/predicate_trees.h"

namespace kelpie::explore {

PredicateTrees::PredicateTrees(eval::Evaluator& evaluator, std::span<const program::PredicatePart> parts,
                               const RowCoder& coder, std::size_t bytes_max, std::uint32_t state_count)
    : evaluator_(evaluator), bytes_max_(std::min(bytes_max, kBytesMax)), places_(coder, state_count) {
  for (const program::PredicatePart& part : parts) parts_.push_back({part});
}

void PredicateTrees::Begin(LazyState& state, LazyState* next) {
  if (places_.bytes() + trees_.bytes() > bytes_max_) {
    places_.Clear();
    trees_ = DecisionTrees();
    for (Part& part : parts_) part.first_root = kNoNumber;
  }
  state_ = &state;
  next_ = next;
  if (next == nullptr) return places_.Begin(state.row());
  step_row_.resize(2 * state.row().size());
  std::ranges::copy(next->row(), std::ranges::copy(state.row(), step_row_.begin()).out);
  places_.Begin(step_row_);
}

void PredicateTrees::Plan(Part& part) {
  const std::optional<std::size_t> count = evaluator_.PredicateGroups(part.formula.expr);
  part.is_whole = !count;
  part.group_count = static_cast<std::uint32_t>(count.value_or(1));
  part.first_root = trees_.AddRoot();
  for (std::uint32_t group = 1; group < part.group_count; ++group) trees_.AddRoot();
}

std::optional<bool> PredicateTrees::Holds(std::size_t index) {
  Part& part = parts_[index];
  part.is_wanted = part.formula.is_pure && part.resting.IsAwake();
  if (!part.is_wanted) return std::nullopt;
  if (part.first_root == kNoNumber) Plan(part);
  std::size_t unknown_count = 0;
  bool holds = true;
  for (std::uint32_t group = 0; holds && group < part.group_count; ++group) {
    const std::uint32_t known = trees_.Find(part.first_root + group, places_);
    holds = known != 0;
    if (known != kNoNumber) continue;
    ++unknown_count;
    const std::optional<bool> truth = part.is_whole ? std::nullopt : Ask(part, group);
    if (!truth) return std::nullopt;
    holds = *truth;
  }
  constexpr std::size_t kKnownForOneUnknown = 4;
  if (unknown_count * kKnownForOneUnknown <= part.group_count) part.resting.Hit();
  return holds;
}

std::optional<bool> PredicateTrees::Ask(const Part& part, std::uint32_t group) {
  constexpr std::uint8_t kKeysMax = 32;  // an invariant may read more than an action, and is worth it
  const eval::Result<bool> holds = evaluator_.HoldsGroup(
      part.formula.expr, group, state_->values(), next_ != nullptr ? &next_->values() : nullptr, &places_.BeginReads(kKeysMax));
  if (!holds.ok()) return std::nullopt;
  trees_.Learn(part.first_root + group, places_.Resolve(), places_, holds.value() ? 1 : 0);
  return holds.value();
}

void PredicateTrees::Keep(std::size_t index, bool truth) {
  const Part& part = parts_[index];
  if (!part.is_wanted || !part.is_whole) return;
  eval::Reads& reads = places_.BeginReads(0);
  for (const std::uint32_t slot : part.formula.slots) reads.AddWhole(slot);
  trees_.Learn(part.first_root, places_.Resolve(), places_, truth ? 1 : 0);
}

}  // namespace kelpie::explore
