#include "checker/explore/cache/place_tree.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace kelpie::explore {

void PlaceTree::Follow(Way& way) {
  for (std::size_t i = way.edge;; i = (i + 1) & (edges_.size() - 1)) {
    const Edge& edge = edges_[i];
    if (edge.node != kUnknown && (edge.node != way.at || edge.number != way.number)) continue;
    if (edge.node != kUnknown && edge.child != kUnknown) {
      Node& node = nodes_[way.at];
      node.last_number = edge.number;
      node.last_child = edge.child;
    }
    way.at = edge.node != kUnknown ? edge.child : kUnknown;
    return;
  }
}

std::uint32_t* PlaceTree::EndOf(PlaceNumbers& places, std::span<const eval::Reads::Place> read, std::uint32_t element) {
  std::uint32_t* at = &root_;
  if (element != PlaceNumbers::kNone) at = ChildOf(at, kElement, element);
  for (const eval::Reads::Place& place : read) {
    if (at == nullptr) return nullptr;
    const PlaceNumbers::Id id = places.Add(place);
    at = ChildOf(at, id, places.At(id));
  }
  return at;
}

// A variable that is a function, or a set, in one state only is asked for in two ways, of which the first is kept.
std::uint32_t* PlaceTree::ChildOf(std::uint32_t* at, PlaceNumbers::Id place, std::uint32_t number) {
  if (number == PlaceNumbers::kNone) return nullptr;
  if (*at == kUnknown) {
    *at = static_cast<std::uint32_t>(nodes_.size());
    nodes_.push_back({.place = place});
  }
  if ((*at & kEnd) != 0 || nodes_[*at].place != place) return nullptr;
  return number < kListedMax ? ListedChild(nodes_[*at], number) : HashedChild(*at, number);
}

std::uint32_t* PlaceTree::ListedChild(Node& node, std::uint32_t number) {
  if (number >= node.size) {
    constexpr std::uint32_t kSizeMin = 4;
    const std::uint32_t size = std::max(kSizeMin, std::bit_ceil(number + 1));
    const auto first = static_cast<std::uint32_t>(children_.size());
    children_.resize(first + size, kUnknown);
    std::copy_n(children_.begin() + node.first, node.size, children_.begin() + first);
    node.first = first;
    node.size = size;
  }
  return &children_[node.first + number];
}

std::size_t PlaceTree::EdgeOf(const LargeVector<Edge>& edges, std::uint32_t node, std::uint32_t number) {
  std::size_t i = FirstEdgeOf(edges, node, number);
  while (edges[i].node != kUnknown && (edges[i].node != node || edges[i].number != number))
    i = (i + 1) & (edges.size() - 1);
  return i;
}

std::uint32_t* PlaceTree::HashedChild(std::uint32_t node, std::uint32_t number) {
  if ((edge_count_ + 1) * 2 > edges_.size()) {
    constexpr std::size_t kSizeMin = 16;
    LargeVector<Edge> larger(std::max(kSizeMin, edges_.size() * 2));
    for (const Edge& edge : edges_) {
      if (edge.node != kUnknown) larger[EdgeOf(larger, edge.node, edge.number)] = edge;
    }
    edges_ = std::move(larger);
  }
  Edge& edge = edges_[EdgeOf(edges_, node, number)];
  if (edge.node == kUnknown) {
    edge = {node, number, kUnknown};
    ++edge_count_;
  }
  return &edge.child;
}

void PlaceTree::Clear() {
  root_ = kUnknown;
  nodes_.clear();
  children_.clear();
  edges_.clear();
  edge_count_ = 0;
}

}  // namespace kelpie::explore
