#include "checker/explore/cache/predicate_trees.h"

namespace kelpie::explore {

PredicateTrees::PredicateTrees(eval::Evaluator& evaluator, std::span<const program::PredicatePart> parts,
                               PlaceNumbers::Of of)
    : evaluator_(evaluator), places_(evaluator.program().spec->variables.size(), of) {
  for (const program::PredicatePart& part : parts) {
    Part& made = parts_.emplace_back();
    made.expr = part.expr;
    made.is_planned = !part.is_pure;
  }
}

void PredicateTrees::Begin(const eval::State& state, std::span<const std::uint32_t> row) {
  if (places_.is_full()) {
    places_.Clear();
    for (Part& part : parts_) {
      for (PlaceTree& tree : part.groups) tree.Clear();
    }
  }
  places_.Begin(state, row);
  state_ = &state;
}

void PredicateTrees::BeginNext(const eval::State& next, std::span<const std::uint32_t> row) {
  places_.BeginNext(next, row);
  next_ = &next;
}

void PredicateTrees::Plan(Part& part) {
  part.is_planned = true;
  const std::optional<std::size_t> count = evaluator_.PredicateGroups(part.expr);
  part.is_in_use = count.has_value();
  part.groups.resize(count.value_or(0));
}

std::optional<bool> PredicateTrees::Holds(std::size_t index) {
  Part& part = parts_[index];
  if (!part.is_planned) Plan(part);
  if (!part.is_in_use || !part.resting.IsAwake()) return std::nullopt;
  std::size_t unknown_count = 0;
  bool holds = true;
  for (std::size_t group = 0; holds && group < part.groups.size(); ++group) {
    PlaceTree& tree = part.groups[group];
    PlaceTree::Way way = tree.Begin();
    while (tree.Walk(way, places_)) tree.Follow(way);
    if (PlaceTree::IsEnd(way.at)) {
      holds = PlaceTree::MeaningOf(way.at) != 0;
      continue;
    }
    ++unknown_count;
    const std::optional<bool> truth = Ask(part, group);
    if (!truth) return std::nullopt;
    holds = *truth;
  }
  constexpr std::size_t kKnownForOneUnknown = 4;
  if (unknown_count * kKnownForOneUnknown <= part.groups.size()) part.resting.Hit();
  return holds;
}

std::optional<bool> PredicateTrees::Ask(Part& part, std::size_t group) {
  constexpr std::uint8_t kKeysMax = 64;  // an invariant may read more than an action, and is worth it
  reads_.Begin(places_.slot_count(), kKeysMax);
  const eval::Result<bool> holds = evaluator_.HoldsGroup(part.expr, group, *state_, next_, &reads_);
  if (!holds.ok()) return std::nullopt;
  PlaceTree& tree = part.groups[group];
  if (tree.bytes() > kBytesMax / (parts_.size() * part.groups.size())) tree.Clear();
  std::uint32_t* end = tree.EndOf(places_, reads_.places(), PlaceNumbers::kNone);
  if (end != nullptr && *end == PlaceTree::kUnknown) *end = PlaceTree::End(holds.value() ? 1 : 0);
  return holds.value();
}

}  // namespace kelpie::explore
