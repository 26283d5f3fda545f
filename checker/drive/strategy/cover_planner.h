// Finds the way to the nearest untried pair, along links that the system has followed before.
//
//   if (const PairId first = planner.FirstStep(node, remaining); first != kNoId) ...
//
// Each node has a lower bound on its distance to an untried pair. A search walks down these bounds and raises those
// that it finds too low, so all searches together cost O(links * depth), however many runs there are.
// Source: the distance labels of Ahuja and Orlin, Distance-Directed Augmenting Path Algorithms (1991).
#pragma once

#include <cstdint>
#include <vector>

#include "checker/drive/strategy/input_graph.h"

namespace kelpie::drive {

class CoverPlanner {
 public:
  // The graph outlives the object.
  explicit CoverPlanner(const InputGraph& graph) : graph_(graph) {}

  // kNoId: no untried pair can be sent within `request_count` requests. Requires: the node has no untried pair.
  [[nodiscard]] PairId FirstStep(NodeId node, std::uint64_t request_count);
  // The system may have shown shorter ways, so that bounds are too high. Forgets them, if that is due or `is_forced`.
  void Refresh(bool is_forced);

 private:
  [[nodiscard]] bool IsOpen(NodeId node) const { return graph_.nodes()[node].untried_count > 0; }

  const InputGraph& graph_;
  std::vector<std::uint16_t> bounds_;  // by node
  std::vector<LinkId> path_;
  std::uint64_t surprise_count_ = 0;  // of the graph, when the bounds were last forgotten
  std::uint64_t search_count_ = 0;    // since then
};

}  // namespace kelpie::drive
