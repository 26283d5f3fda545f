#include "checker/entities/hidden_counts.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace kelpie::entities {

namespace {

void Subtract(const HiddenCounts& part, HiddenCounts& counts) {
  for (const auto& [action, count] : part) counts[action] -= count;
  std::erase_if(counts, [](const auto& one) { return one.second == 0; });
}

}  // namespace

HiddenCounts CountsOf(const refine::HiddenTrail& trail) {
  HiddenCounts counts;
  for (const refine::HiddenStep* step = trail.get(); step != nullptr; step = step->earlier.get())
    counts[step->action] += step->count - refine::LengthOf(step->earlier);
  return counts;
}

refine::HiddenTrail TrailOf(const HiddenCounts& counts, std::uint64_t before) {
  refine::HiddenTrail trail;
  for (const auto& [action, count] : counts) {
    auto step = std::make_shared<refine::HiddenStep>();
    step->before = before;
    step->action = action;
    step->count = refine::LengthOf(trail) + count;
    step->earlier = std::move(trail);
    trail = std::move(step);
  }
  return trail;
}

void DropCommonSteps(refine::Frontier& frontier, HiddenCounts& counted) {
  if (counted.empty()) return;
  HiddenCounts common = counted;
  for (const refine::Candidate& candidate : frontier) {
    HiddenCounts own = CountsOf(candidate.hidden);
    for (auto& [action, count] : common) count = std::min(count, own[action]);
  }
  Subtract(common, counted);
  for (refine::Candidate& candidate : frontier) {
    if (!candidate.hidden) continue;
    HiddenCounts own = CountsOf(candidate.hidden);
    Subtract(common, own);
    candidate.hidden = TrailOf(own, candidate.hidden->before);
  }
}

}  // namespace kelpie::entities
