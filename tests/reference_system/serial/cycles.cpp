#include "tests/reference_system/serial/cycles.h"

#include <algorithm>
#include <deque>
#include <limits>
#include <unordered_map>
#include <utility>

namespace kelpie::serial {
namespace {

constexpr std::size_t kNone = std::numeric_limits<std::size_t>::max();

using Counts = std::function<bool(const Edge&)>;

// Tarjan's strongly connected components, without recursion. The first one with a cycle.
class Components {
 public:
  Components(const Graph& graph, const Counts& counts)
      : graph_(graph), counts_(counts), index_(graph.size(), kNone), low_(graph.size()), is_open_(graph.size()) {}

  std::vector<std::size_t> FirstWithCycle() {
    for (std::size_t root = 0; root < graph_.size(); ++root) {
      if (index_[root] != kNone) continue;
      std::vector<std::size_t> found = From(root);
      if (!found.empty()) return found;
    }
    return {};
  }

 private:
  struct Visit {
    std::size_t node = 0;
    std::size_t next_edge = 0;
  };

  void Enter(std::size_t node) {
    index_[node] = low_[node] = entered_++;
    is_open_[node] = true;
    open_.push_back(node);
    visits_.push_back({node, 0});
  }

  std::vector<std::size_t> From(std::size_t root) {
    Enter(root);
    while (!visits_.empty()) {
      Visit& visit = visits_.back();
      const std::size_t node = visit.node;
      if (visit.next_edge < graph_[node].size()) {
        const Edge& edge = graph_[node][visit.next_edge++];
        if (!counts_(edge)) continue;
        if (edge.to == node) return {node};
        if (index_[edge.to] == kNone) {
          Enter(edge.to);
        } else if (is_open_[edge.to]) {
          low_[node] = std::min(low_[node], index_[edge.to]);
        }
        continue;
      }
      visits_.pop_back();
      if (!visits_.empty()) low_[visits_.back().node] = std::min(low_[visits_.back().node], low_[node]);
      if (low_[node] != index_[node]) continue;
      const auto first = std::find(open_.rbegin(), open_.rend(), node).base() - 1;
      std::vector<std::size_t> component(first, open_.end());
      open_.erase(first, open_.end());
      for (const std::size_t one : component) is_open_[one] = false;
      if (component.size() > 1) return component;
    }
    return {};
  }

  const Graph& graph_;
  const Counts& counts_;
  std::vector<std::size_t> index_;
  std::vector<std::size_t> low_;
  std::vector<bool> is_open_;
  std::vector<std::size_t> open_;
  std::vector<Visit> visits_;
  std::size_t entered_ = 0;
};

// The shortest way from `start` to itself inside the component; empty when it is not below `length_max` edges.
std::vector<Step> CycleThrough(const Graph& graph, const Counts& counts, const std::vector<bool>& is_in,
                               std::size_t start, std::size_t length_max) {
  std::unordered_map<std::size_t, Step> came;
  std::deque<std::pair<std::size_t, std::size_t>> next = {{start, 1}};  // a node, and the length of a way through it
  while (!next.empty()) {
    const auto [node, length] = next.front();
    next.pop_front();
    if (length >= length_max) return {};
    for (const Edge& edge : graph[node]) {
      if (!counts(edge) || !is_in[edge.to] || !came.emplace(edge.to, Step{node, edge}).second) continue;
      if (edge.to != start) {
        next.emplace_back(edge.to, length + 1);
        continue;
      }
      std::vector<Step> cycle;
      for (std::size_t at = start; cycle.empty() || at != start; at = came.at(at).from) cycle.push_back(came.at(at));
      std::reverse(cycle.begin(), cycle.end());
      return cycle;
    }
  }
  return {};
}

}  // namespace

std::vector<Step> ShortCycle(const Graph& graph, const Counts& counts, std::size_t starts_max) {
  const std::vector<std::size_t> component = Components(graph, counts).FirstWithCycle();
  std::vector<bool> is_in(graph.size());
  for (const std::size_t node : component) is_in[node] = true;
  std::vector<Step> shortest;
  for (std::size_t i = 0; i < std::min(component.size(), starts_max); ++i) {
    const std::size_t length_max = shortest.empty() ? kNone : shortest.size();
    std::vector<Step> cycle = CycleThrough(graph, counts, is_in, component[i], length_max);
    if (!cycle.empty()) shortest = std::move(cycle);
  }
  return shortest;
}

}  // namespace kelpie::serial
