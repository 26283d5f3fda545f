// Short cycles in a directed graph, in about linear time.
//
//   Graph graph(3);
//   graph[0].push_back({1, 7});
//   std::vector<Step> cycle = ShortCycle(graph, Everything);   // empty: there is none
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

namespace kelpie::serial {

struct Edge {
  std::size_t to = 0;
  std::size_t label = 0;  // the caller's
};
using Graph = std::vector<std::vector<Edge>>;

struct Step {
  std::size_t from = 0;
  Edge edge;
};

// A cycle of edges that count, the shortest through any of up to `starts_max` nodes of the first component that has
// one. Empty if and only if there is no cycle. O(size of the graph), and up to `starts_max` times that when there is
// one.
[[nodiscard]] std::vector<Step> ShortCycle(const Graph& graph, const std::function<bool(const Edge&)>& counts,
                                           std::size_t starts_max = 100);

}  // namespace kelpie::serial
