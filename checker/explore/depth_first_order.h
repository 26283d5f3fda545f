// The order in which TLC's StateDeque expands states: the one that was found last comes next.
//
//   while (const auto next = order.Next(store.size())) Expand(*next);
//   std::move(order).Renumber(graph);
//
// Memory: up to 8 bytes a state.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "checker/liveness/behavior_graph.h"

namespace kelpie::explore {

class DepthFirstOrder {
 public:
  // `found_count`: the states so far, which are numbered as they were found. Nothing if all were expanded.
  [[nodiscard]] std::optional<std::uint32_t> Next(std::size_t found_count) {
    for (std::size_t i = waiting_.size() + expanded_.size(); i < found_count; ++i)
      waiting_.push_back(static_cast<std::uint32_t>(i));
    if (waiting_.empty()) return std::nullopt;
    expanded_.push_back(waiting_.back());
    waiting_.pop_back();
    return expanded_.back();
  }

  // The graph has the steps of its states in the order of their expansion. This numbers the states in that order too.
  // Requires: all states were expanded.
  void Renumber(liveness::BehaviorGraph& graph) && {
    std::vector<std::uint32_t> rank(expanded_.size());
    for (std::uint32_t i = 0; i < expanded_.size(); ++i) rank[expanded_[i]] = i;
    for (std::uint32_t& state : graph.initial) state = rank[state];
    for (std::uint32_t& state : graph.targets) state = rank[state];
    graph.load = [load = std::move(graph.load), order = std::move(expanded_)](std::uint32_t i, eval::State& state) {
      load(order[i], state);
    };
  }

 private:
  std::vector<std::uint32_t> waiting_;
  std::vector<std::uint32_t> expanded_;
};

}  // namespace kelpie::explore
