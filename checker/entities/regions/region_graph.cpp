#include "checker/entities/regions/region_graph.h"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <iterator>
#include <optional>
#include <utility>

namespace kelpie::entities {

namespace {

using RegionNode = RegionGraph::Node;
using symbolic::Interval;

// True: `kept` has the states of both. Sources with fewer hidden steps come earlier, and must stay in front.
bool TryAbsorb(RegionNode& kept, RegionNode& later) {
  if (!liveness::IsSame(kept.owed, later.owed)) return false;
  if (symbolic::Contains(kept.region, later.region)) return true;
  if (!symbolic::HaveSameShape(kept.region, later.region)) return false;
  if (symbolic::Contains(later.region, kept.region)) {
    kept.region.constraints = later.region.constraints;
  } else if (!kept.region.constraints.TryUnite(later.region.constraints)) {
    return false;
  }
  std::ranges::move(later.sources, std::back_inserter(kept.sources));
  return true;
}

// How many ends of its leaves are unbounded, and then how many leaves it has.
std::pair<std::size_t, std::size_t> WidthOf(const RegionNode* node) {
  std::size_t open_count = 0;
  for (std::uint32_t leaf = 0; leaf < node->region.leaf_count; ++leaf) {
    const Interval bounds = node->region.constraints.BoundsOf(leaf);
    open_count += (bounds.low == Interval::kNoLow ? 1U : 0U) + (bounds.high == Interval::kNoHigh ? 1U : 0U);
  }
  return {open_count, node->region.leaf_count};
}

// About how far the steps to the node can have moved a value.
std::int64_t DistanceCovered(const RegionNode& end) {
  constexpr std::int64_t kDistanceMax = std::int64_t{1} << 32U;
  std::int64_t sum = 0;
  for (const RegionNode* node = &end; !node->sources.empty(); node = node->sources.front().node) {
    std::int64_t largest = 0;
    for (const symbolic::LinearSystem::Row& row : node->sources.front().derivation.relation.rows()) {
      if (row.factors.size() > 1 && row.range.HasAtMost(1)) largest = std::max(largest, std::abs(row.range.low));
    }
    sum = std::min(sum + std::min(largest, kDistanceMax), kDistanceMax);
  }
  return sum;
}

std::vector<std::int64_t> SolutionOf(const symbolic::Region& region, std::int64_t margin) {
  std::optional<std::vector<std::int64_t>> values = region.constraints.Solve(region.unknown_count, margin);
  if (!values) throw symbolic::TooComplex();
  return std::move(*values);
}

}  // namespace

RegionNode* RegionGraph::Keep(Node node) {
  if (nodes_.size() == kNodesMax) throw symbolic::TooComplex();
  return &nodes_.emplace_back(std::move(node));
}

RegionNode* RegionGraph::Derive(const Node& from, symbolic::DerivedRegion derived) {
  Node* const node = Keep({.region = std::move(derived.region), .owed = from.owed});
  node->sources.push_back({&from, std::move(derived.derivation)});
  return node;
}

void RegionGraph::Add(Node* node, Layer& layer) {
  if (std::ranges::any_of(layer, [&](Node* kept) { return TryAbsorb(*kept, *node); })) return;
  std::erase_if(layer, [&](const Node* kept) {
    return liveness::IsSame(kept->owed, node->owed) && symbolic::Contains(node->region, kept->region);
  });
  layer.push_back(node);
}

bool RegionGraph::Trim(Layer& layer) {
  if (layer.size() <= kRegionsMax) return true;
  std::ranges::stable_sort(layer, std::greater(), WidthOf);
  layer.resize(kRegionsMax);
  return false;
}

RegionGraph::Path RegionGraph::FindPath(const Node& end, bool is_far, const symbolic::StringNumbers& strings) {
  constexpr std::int64_t kMarginMin = 1'000;
  Path path;
  const Node* node = &end;
  std::vector<std::int64_t> values = SolutionOf(end.region, is_far ? kMarginMin + (2 * DistanceCovered(end)) : 0);
  while (!node->sources.empty()) {
    if (node->ends_line) path.after_lines.push_back(symbolic::StateAt(node->region, values, strings));
    std::optional<std::vector<std::int64_t>> earlier;
    const auto source = std::ranges::find_if(node->sources, [&](const Node::Source& one) {
      earlier = one.derivation.Undo(values, one.node->region);
      return earlier.has_value();
    });
    if (!earlier) throw symbolic::TooComplex();
    values = std::move(*earlier);
    node = source->node;
  }
  std::ranges::reverse(path.after_lines);
  path.start = {.state = symbolic::StateAt(node->region, values, strings), .hidden = node->hidden, .owed = node->owed};
  return path;
}

eval::State RegionGraph::SampleOf(const Node& node, const symbolic::StringNumbers& strings) {
  return symbolic::StateAt(node.region, SolutionOf(node.region, 0), strings);
}

}  // namespace kelpie::entities
