// Fills several gaps in a row together, with the fewest hidden steps first.
//
//   const std::vector<GapSearch::Result> gaps = GapRefill(context, events).Run(starts, states_max);
//
// A GapSearch never doubts a gap that it could fill. But its steps may have done what no later step can undo, and a
// step in an earlier gap may help only after the events between. So this search uses no distances, and keeps the order
// of the events. A failure proves nothing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <set>
#include <span>
#include <tuple>
#include <unordered_set>
#include <utility>
#include <vector>

#include "checker/refine/directed/gap_search.h"

namespace kelpie::refine {

// One object runs one search.
class GapRefill {
 public:
  struct Event {
    const ItemContent* item = nullptr;
    bool needs_steps = false;  // it is likely to need a hidden step before it, so the first one costs nothing
  };

  // The context and the items outlive the object. Requires: there is an event.
  GapRefill(GapSearch::Context& context, std::vector<Event> events) : context_(context), events_(std::move(events)) {}

  // For each event, the hidden steps before it and the states after it. Empty: none were found within `states_max`.
  [[nodiscard]] std::vector<GapSearch::Result> Run(std::span<const HiddenPath> starts, std::uint64_t states_max);
  // The states that were generated.
  [[nodiscard]] std::uint64_t state_count() const { return state_count_; }

 private:
  static constexpr std::size_t kNoParent = SIZE_MAX;

  struct Node {
    eval::State state;
    std::size_t gap = 0;  // how many of the events have happened
    std::size_t parent = kNoParent;
    std::int64_t cost = 0;             // the hidden steps so far, less those that cost nothing
    std::vector<std::uint32_t> taken;  // in its gap, by declared action
    std::uint64_t label = 0;           // of the hidden step to it
  };

  [[nodiscard]] bool IsAfterHiddenStep(const Node& node) const {
    return node.parent != kNoParent && nodes_[node.parent].gap == node.gap;
  }
  void Push(Node node);
  void BeginGap(eval::State state, std::size_t gap, std::size_t parent, std::int64_t cost);
  void TakeHiddenSteps(std::size_t id);
  // The gaps up to a node of the last one. `after`: the states that the last event leads to from there.
  [[nodiscard]] std::vector<GapSearch::Result> GapsTo(std::size_t id, std::vector<eval::State> after) const;

  GapSearch::Context& context_;
  std::vector<Event> events_;
  std::deque<Node> nodes_;
  std::set<std::tuple<std::int64_t, std::size_t, std::size_t>> open_;  // cost, events left, node
  std::unordered_set<std::uint64_t> seen_;
  std::uint64_t state_count_ = 0;
};

}  // namespace kelpie::refine
