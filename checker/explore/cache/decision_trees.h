// Decision trees over the places of a row, which learn one path at a time.
//
//   const DecisionTrees::Root root = trees.AddRoot();
//   if (trees.Find(root, places) == kNoNumber) trees.Learn(root, places.Resolve(), places, answer);
//
// An answer is found in every row that agrees with the learned one at the places that were read, whatever the rest of
// it is. Threads: one. Source: Acar, Blelloch and Harper, Selective memoization (2003).
#pragma once

#include <cstdint>
#include <span>

#include "checker/explore/cache/row_places.h"
#include "checker/explore/store/large_memory.h"

namespace kelpie::explore {

class DecisionTrees {
 public:
  using Root = std::uint32_t;

  // The roots 0 to `root_count` - 1 exist from the beginning.
  explicit DecisionTrees(std::size_t root_count = 0) : cells_(root_count, kUnknown) {}
  // Consecutive calls return consecutive roots.
  Root AddRoot() {
    cells_.push_back(kUnknown);
    return static_cast<Root>(cells_.size() - 1);
  }

  // kNoNumber: it is not known.
  [[nodiscard, gnu::always_inline]] std::uint32_t Find(Root root, RowPlaces& places) const {
    const std::uint32_t* const cells = cells_.data();
    std::uint32_t at = cells[root];
    while (at < kLeaf) {
      const std::uint32_t* const node = cells + at;
      const std::uint32_t number = places.At(node[kPlace]);
      at = number < node[kSize] ? node[kChildren + number] : FindHashed(node[kName], number);
    }
    return at - kLeaf - 1;
  }
  // Returns the answer at the end of this path, which is an earlier one if there is one. kNoNumber: the tree asks for
  // other places there. Requires: `answer` is below 2^31 - 1.
  std::uint32_t Learn(Root root, std::span<const RowPlaces::Id> path, RowPlaces& places, std::uint32_t answer);

  [[nodiscard]] std::size_t bytes() const { return cells_.size() * sizeof(cells_[0]) + edges_.size() * sizeof(Edge); }

 private:
  // A cell is the index of a node, kUnknown, or kLeaf + 1 + an answer.
  static constexpr std::uint32_t kLeaf = 1U << 31U;
  static constexpr std::uint32_t kUnknown = kLeaf;
  // The cells of a node. It moves when its list of children grows, and keeps its name.
  enum Field : std::uint8_t { kName, kPlace, kSize, kChildren };

  // To the child for a number that is too large for a list.
  struct Edge {
    std::uint32_t name = kNoNumber;
    std::uint32_t number = 0;
    std::uint32_t child = kUnknown;
  };

  [[nodiscard]] std::uint32_t FindHashed(std::uint32_t name, std::uint32_t number) const {
    return number < RowCoder::kSmallCodes || edges_.empty() ? kUnknown : edges_[EdgeOf(name, number)].child;
  }
  [[nodiscard]] std::size_t EdgeOf(std::uint32_t name, std::uint32_t number) const;
  void Reserve(std::size_t node_count);
  std::uint32_t& ChildOf(std::uint32_t& node, std::uint32_t number);

  LargeVector<std::uint32_t> cells_;
  LargeVector<Edge> edges_;  // by hash
  std::size_t edge_count_ = 0;
};

}  // namespace kelpie::explore
