#include "checker/drive/strategy/cover_planner.h"

#include <algorithm>

namespace kelpie::drive {

PairId CoverPlanner::FirstStep(NodeId node, std::uint64_t request_count) {
  constexpr std::uint16_t kFar = 1'000;  // bounds in a cycle rise up to it
  const auto limit = static_cast<std::uint16_t>(std::min<std::uint64_t>(request_count, kFar));
  ++search_count_;
  bounds_.resize(graph_.nodes().size());
  path_.clear();
  for (NodeId at = node; !IsOpen(at);) {
    LinkId best = kNoId;
    std::uint16_t best_bound = kFar - 1;
    graph_.ForEachLinkFrom(at, [&](LinkId id, const InputGraph::Link& link) {
      if (!link.is_seen || !link.is_usable() || link.to == at) return;
      const std::uint16_t bound = IsOpen(link.to) ? 0 : std::max<std::uint16_t>(bounds_[link.to], 1);
      if (bound >= best_bound) return;
      best = id;
      best_bound = bound;
    });
    const bool is_downhill = best != kNoId && best_bound < bounds_[at];
    bounds_[at] = static_cast<std::uint16_t>(best_bound + 1);
    if (at == node && bounds_[at] >= limit) return kNoId;
    if (is_downhill) {
      path_.push_back(best);
      at = graph_.links()[best].to;
    } else if (!path_.empty()) {
      at = graph_.links()[path_.back()].from;
      path_.pop_back();
    }
  }
  return path_.empty() ? kNoId : graph_.links()[path_.front()].pair;
}

void CoverPlanner::Refresh(bool is_forced) {
  const bool is_due = surprise_count_ != graph_.surprise_count() && search_count_ >= bounds_.size();
  if (!is_forced && !is_due) return;
  bounds_.clear();
  surprise_count_ = graph_.surprise_count();
  search_count_ = 0;
}

}  // namespace kelpie::drive
