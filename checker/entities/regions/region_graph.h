// The regions that a search has reached, each with the regions that it came from.
//
//   graph.Add(graph.Derive(*from, std::move(derived)), layer);
//   RegionGraph::Path path = graph.FindPath(*layer.front(), true, strings);
//
// Any method may throw symbolic::TooComplex.
#pragma once

#include <cstddef>
#include <deque>
#include <vector>

#include "checker/refine/frontier.h"
#include "checker/symbolic/region_stepper.h"

namespace kelpie::entities {

class RegionGraph {
 public:
  static constexpr std::size_t kRegionsMax = 64;  // after a line
  static constexpr std::size_t kNodesMax = 200'000;

  struct Node {
    struct Source {
      const Node* node = nullptr;
      symbolic::Derivation derivation;
    };

    symbolic::Region region;
    liveness::Owed owed = nullptr;
    refine::HiddenTrail hidden = nullptr;  // of a node without sources: the steps before it
    std::vector<Source> sources = {};
    bool ends_line = false;
  };
  using Layer = std::vector<Node*>;

  // One behavior.
  struct Path {
    refine::Candidate start;
    std::vector<eval::State> after_lines;
  };

  void Clear() { nodes_.clear(); }
  // The node lives until Clear.
  Node* Keep(Node node);
  Node* Derive(const Node& from, symbolic::DerivedRegion derived);

  // Unites the node with those of the layer where it can. Requires: nothing is derived from any of them yet.
  static void Add(Node* node, Layer& layer);
  // Keeps the widest kRegionsMax. False: there were more.
  [[nodiscard]] static bool Trim(Layer& layer);
  // `is_far`: it ends away from the bounds of the region, so that it is likely to explain further lines.
  [[nodiscard]] static Path FindPath(const Node& end, bool is_far, const symbolic::StringNumbers& strings);
  [[nodiscard]] static eval::State SampleOf(const Node& node, const symbolic::StringNumbers& strings);

 private:
  std::deque<Node> nodes_;
};

}  // namespace kelpie::entities
