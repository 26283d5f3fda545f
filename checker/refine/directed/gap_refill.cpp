#include "checker/refine/directed/gap_refill.h"

#include "checker/value/value_order.h"

namespace kelpie::refine {

std::vector<GapSearch::Result> GapRefill::Run(std::span<const HiddenPath> starts, std::uint64_t states_max) {
  for (const HiddenPath& start : starts) BeginGap(start.states.front(), 0, kNoParent, 0);
  while (!open_.empty() && state_count_ < states_max && !context_.must_stop()) {
    const std::size_t id = std::get<2>(open_.extract(open_.begin()).value());
    const Node& from = nodes_[id];
    eval::Status ignored;
    if (IsAfterHiddenStep(from) && !context_.stepper.properties().Holds(nodes_[from.parent].state, from.state, ignored))
      continue;
    ++state_count_;
    std::vector<eval::State> after = context_.StatesAfter(from.state, *events_[from.gap].item);
    if (!after.empty() && from.gap + 1 == events_.size()) return GapsTo(id, std::move(after));
    for (eval::State& next : after) BeginGap(std::move(next), from.gap + 1, id, from.cost);
    TakeHiddenSteps(id);
  }
  return {};
}

void GapRefill::Push(Node node) {
  if (!seen_.insert(eval::MixHash(node.gap, HashOfSlots(node.state, context_.slots))).second) return;
  open_.emplace(node.cost, events_.size() - node.gap, nodes_.size());
  nodes_.push_back(std::move(node));
}

void GapRefill::BeginGap(eval::State state, std::size_t gap, std::size_t parent, std::int64_t cost) {
  ++state_count_;
  Push({std::move(state), gap, parent, cost - (events_[gap].needs_steps ? 1 : 0),
        std::vector<std::uint32_t>(context_.stepper.budget().hidden.actions.size())});
}

void GapRefill::TakeHiddenSteps(std::size_t id) {
  const Node& from = nodes_[id];
  context_.ForEachHiddenStep(from.state, from.taken, *events_[from.gap].item,
                             [&](const eval::State& state, std::uint32_t action, std::uint64_t label) {
                               ++state_count_;
                               Node next{state, from.gap, id, from.cost + 1, from.taken, label};
                               ++next.taken[action];
                               Push(std::move(next));
                             });
}

std::vector<GapSearch::Result> GapRefill::GapsTo(std::size_t id, std::vector<eval::State> after) const {
  std::vector<GapSearch::Result> gaps(events_.size());
  for (; id != kNoParent; id = nodes_[id].parent) {
    const Node& node = nodes_[id];
    GapSearch::Result& gap = gaps[node.gap];
    if (gap.path.states.empty()) gap = {{{}, node.taken}, 0, false, std::exchange(after, {})};
    gap.path.states.insert(gap.path.states.begin(), node.state);
    if (IsAfterHiddenStep(node)) {
      gap.path.labels.insert(gap.path.labels.begin(), node.label);
    } else {
      after = {node.state};
    }
  }
  return gaps;
}

}  // namespace kelpie::refine
