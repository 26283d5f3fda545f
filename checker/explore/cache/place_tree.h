// What is known by what stands at places of the state: a tree of questions.
//
//   PlaceTree tree;
//   PlaceTree::Way way = tree.Begin();
//   while (tree.Walk(way, places)) tree.Follow(way);
//   if (PlaceTree::IsEnd(way.at)) ... PlaceTree::MeaningOf(way.at) ...
//   else *tree.EndOf(places, reads.places(), PlaceNumbers::kNone) = PlaceTree::End(meaning);
//
// Each node asks for what stands at one place (place_numbers.h), and leads on by the answer; at its end stands what
// who asked found out. So an answer is known wherever what it depends on has been met, whatever the rest of the state
// is. Small numbers lead on through a list; larger ones, which are rare or never come again, through a table by hash,
// which memory has to be waited for: who has many questions asks them side by side.
// Memory: bytes(). Threads: one. Cost: O(places on the way).
// Source: what is read is found as in Acar, Blelloch and Harper, Selective memoization (2003).
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checker/explore/cache/place_numbers.h"
#include "checker/explore/store/large_memory.h"

namespace kelpie::explore {

class PlaceTree {
 public:
  // Where a way leads: a node, an end, or to where nobody went yet.
  static constexpr std::uint32_t kUnknown = UINT32_MAX;
  static constexpr std::uint32_t kMeaningMax = (1U << 31) - 2;
  [[nodiscard]] static std::uint32_t End(std::uint32_t meaning) { return kEnd | meaning; }
  [[nodiscard]] static bool IsEnd(std::uint32_t at) { return (at & kEnd) != 0 && at != kUnknown; }
  [[nodiscard]] static std::uint32_t MeaningOf(std::uint32_t at) { return at & ~kEnd; }

  struct Way {
    std::uint32_t at = kUnknown;
    std::uint32_t element = PlaceNumbers::kNone;  // the question is about this one of a set's elements
    // The tree's own: what is looked for in the table.
    std::uint32_t number = 0;
    std::size_t edge = 0;
  };
  [[nodiscard]] Way Begin(std::uint32_t element = PlaceNumbers::kNone) const { return {root_, element, 0, 0}; }
  // Down to where memory has to be waited for: true, and Follow goes on. False: the way came to its end.
  bool Walk(Way& way, PlaceNumbers& places);
  void Follow(Way& way);

  // Where the way ends on which these places were read, of the state that `places` has; null: it cannot be told from
  // another one. What is missing on the way is made. Valid until the next call.
  [[nodiscard]] std::uint32_t* EndOf(PlaceNumbers& places, std::span<const eval::Reads::Place> read,
                                     std::uint32_t element);

  [[nodiscard]] std::size_t bytes() const {
    return nodes_.size() * sizeof(Node) + children_.size() * sizeof(std::uint32_t) + edges_.size() * sizeof(Edge);
  }
  void Clear();

 private:
  static constexpr std::uint32_t kEnd = 0x80000000U;
  static constexpr PlaceNumbers::Id kElement = UINT32_MAX;  // in the place of one: the element is asked for
  static constexpr std::uint32_t kListedMax = 256;          // numbers below lead on through a list

  struct Node {
    PlaceNumbers::Id place = 0;
    std::uint32_t first = 0;  // of its list in children_
    std::uint32_t size = 0;
    // The edge that was taken last: what stands at a place often is what stood there before.
    std::uint32_t last_number = PlaceNumbers::kNone;
    std::uint32_t last_child = kUnknown;
  };
  struct Edge {
    std::uint32_t node = kUnknown;
    std::uint32_t number = 0;
    std::uint32_t child = kUnknown;
  };

  std::uint32_t* ChildOf(std::uint32_t* at, PlaceNumbers::Id place, std::uint32_t number);
  std::uint32_t* ListedChild(Node& node, std::uint32_t number);
  std::uint32_t* HashedChild(std::uint32_t node, std::uint32_t number);
  [[nodiscard]] static std::size_t FirstEdgeOf(const LargeVector<Edge>& edges, std::uint32_t node,
                                               std::uint32_t number) {
    const std::uint64_t both = (std::uint64_t{node} << 32) | number;
    return ((both * 0x9e3779b97f4a7c15ULL) >> 32) & (edges.size() - 1);
  }
  [[nodiscard]] static std::size_t EdgeOf(const LargeVector<Edge>& edges, std::uint32_t node, std::uint32_t number);

  std::uint32_t root_ = kUnknown;
  LargeVector<Node> nodes_;
  LargeVector<std::uint32_t> children_;  // lists of nodes, one after the other
  LargeVector<Edge> edges_;              // by hash
  std::size_t edge_count_ = 0;
};

inline bool PlaceTree::Walk(Way& way, PlaceNumbers& places) {
  while ((way.at & kEnd) == 0) {
    const Node& node = nodes_[way.at];
    const std::uint32_t number = node.place == kElement ? way.element : places.At(node.place);
    if (number < node.size) {
      way.at = children_[node.first + number];
    } else if (number == node.last_number && number != PlaceNumbers::kNone) {
      way.at = node.last_child;
    } else if (number < kListedMax || number == PlaceNumbers::kNone || edges_.empty()) {
      way.at = kUnknown;
    } else {
      way.number = number;
      way.edge = FirstEdgeOf(edges_, way.at, number);
      __builtin_prefetch(&edges_[way.edge]);
      return true;
    }
  }
  return false;
}

}  // namespace kelpie::explore
