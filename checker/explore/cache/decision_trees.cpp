#include "checker/explore/cache/decision_trees.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace kelpie::explore {

std::uint32_t DecisionTrees::Learn(Root root, std::span<const RowPlaces::Id> path, RowPlaces& places,
                                   std::uint32_t answer) {
  Reserve(path.size());
  std::uint32_t* at = &cells_[root];
  for (const RowPlaces::Id place : path) {
    const std::uint32_t number = places.At(place);
    if (number == kNoNumber) return kNoNumber;
    if (*at == kUnknown) {
      *at = static_cast<std::uint32_t>(cells_.size());
      cells_.insert(cells_.end(), {*at, place, 0});
    }
    if (*at >= kLeaf || cells_[*at + kPlace] != place) return kNoNumber;
    at = &ChildOf(*at, number);
  }
  if (*at == kUnknown) *at = kLeaf + 1 + answer;
  return *at < kLeaf ? kNoNumber : *at - kLeaf - 1;
}

// Learn holds a pointer to a cell or an edge, so neither table may move meanwhile.
void DecisionTrees::Reserve(std::size_t node_count) {
  const std::size_t cell_count = cells_.size() + node_count * (kChildren + RowCoder::kSmallCodes);
  if (cell_count > cells_.capacity()) cells_.reserve(2 * cell_count);
  if (2 * (edge_count_ + node_count) <= edges_.size()) return;
  for (const Edge& edge : std::exchange(edges_, LargeVector<Edge>(std::bit_ceil(2 * (edge_count_ + node_count))))) {
    if (edge.name != kNoNumber) edges_[EdgeOf(edge.name, edge.number)] = edge;
  }
}

std::uint32_t& DecisionTrees::ChildOf(std::uint32_t& node, std::uint32_t number) {
  if (number >= RowCoder::kSmallCodes) {
    Edge& edge = edges_[EdgeOf(cells_[node + kName], number)];
    if (edge.name == kNoNumber) ++edge_count_;
    edge = {cells_[node + kName], number, edge.child};
    return edge.child;
  }
  if (const std::uint32_t size = cells_[node + kSize]; number >= size) {
    const std::uint32_t old = node;
    if (old + kChildren + size != cells_.size()) node = static_cast<std::uint32_t>(cells_.size());
    const std::uint32_t new_size = std::max(2U, std::bit_ceil(number + 1));
    cells_.resize(node + kChildren + new_size, kUnknown);
    if (node != old) std::copy_n(&cells_[old], kChildren + size, &cells_[node]);
    cells_[node + kSize] = new_size;
  }
  return cells_[node + kChildren + number];
}

std::size_t DecisionTrees::EdgeOf(std::uint32_t name, std::uint32_t number) const {
  for (std::size_t at = TagOf(TermOf(0, name) + TermOf(1, number));; ++at) {
    at &= edges_.size() - 1;
    if (edges_[at].name == kNoNumber || (edges_[at].name == name && edges_[at].number == number)) return at;
  }
}

}  // namespace kelpie::explore
