// Lists the states that all orders of some steps reach, breadth first. Orders that have taken the same steps (a cut)
// and are in the same state count once.
//
//   CutSearch<Node> search;
//   for (...) search.Add(start);
//   search.Run(nodes_max, [&](std::size_t from) { ... search.Add(successor of search.nodes()[from]); });
//
// all_orders.h looks for one order. This search is for a caller that goes on from all last states, and so keeps them.
// The caller's Node has
//   std::uint64_t Hash() const                  of its cut and its state
//   bool IsSame(const Node& other) const        either can stand for the other
//   bool IsPreferredTo(const Node& same) const  it replaces that one
// Cost: exponential in the steps that are concurrent.
#pragma once

#include <cstddef>
#include <cstdint>
#include <unordered_map>
#include <utility>
#include <vector>

namespace kelpie::refine {

template <typename Node>
class CutSearch {
 public:
  // Invalidates references to nodes, but not their indexes.
  void Add(Node node) {
    const std::uint64_t hash = node.Hash();
    for (auto [known, end] = by_hash_.equal_range(hash); known != end; ++known) {
      Node& other = nodes_[known->second];
      if (!node.IsSame(other)) continue;
      if (node.IsPreferredTo(other)) other = std::move(node);
      return;
    }
    by_hash_.emplace(hash, nodes_.size());
    nodes_.push_back(std::move(node));
  }

  // `expand(index)` adds the successors of a node. Returns whether every node was expanded. Beyond `nodes_max` nodes,
  // a layer is expanded only until it has a successor, because that one may still lead to the end.
  template <typename Expand>
  bool Run(std::size_t nodes_max, const Expand& expand) {
    bool is_complete = true;
    for (;; ++depth_) {
      const std::size_t end = nodes_.size();
      std::size_t node = last_layer_;
      for (; node < end && (nodes_.size() <= nodes_max || nodes_.size() == end); ++node) expand(node);
      is_complete = is_complete && node == end;
      if (nodes_.size() == end) return is_complete;
      last_layer_ = end;
    }
  }

  // Layer after layer. A caller that changes them must add no more.
  [[nodiscard]] std::vector<Node>& nodes() { return nodes_; }
  // The index of the first node of the deepest layer, and the steps that lead there. During Run: of the layer that is
  // being expanded.
  [[nodiscard]] std::size_t last_layer() const { return last_layer_; }
  [[nodiscard]] std::size_t depth() const { return depth_; }

 private:
  std::vector<Node> nodes_;
  std::unordered_multimap<std::uint64_t, std::size_t> by_hash_;
  std::size_t last_layer_ = 0;
  std::size_t depth_ = 0;
};

}  // namespace kelpie::refine
