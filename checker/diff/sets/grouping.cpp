#include "checker/diff/sets/grouping.h"

#include <algorithm>
#include <array>
#include <optional>
#include <tuple>
#include <utility>

#include "checker/diff/sets/containment.h"

namespace kelpie::diff {

namespace {

struct SlowerTime {
  std::size_t index = 0;  // of its finding
  TimeExtent extent;
  std::vector<std::size_t> outer = {};  // the other times that contain it
  std::size_t waiting_count = 0;        // of the times within it that are not decided yet
  bool is_decided = false;
};

// A slower step that a time contains, and where.
struct SlowerPart {
  std::size_t index = 0;  // of its finding
  PathRange range;
  double rise_ns = 0;
};

struct ExplainedRise {
  double sum_ns = 0;
  const SlowerPart* greatest = nullptr;
};

// A step that is slower in its median is so in all times that contain it. One with a longer tail lengthens only tails.
bool CanExplain(const Finding& inner, const Finding& outer) {
  const auto is_shortest = [](const Finding& one) { return one.measure.aspect == MeasureAspect::kShortest; };
  return inner.outcome == "median" || inner.outcome == outer.outcome || (is_shortest(inner) && is_shortest(outer));
}

// Of two measures of one interval, the lesser is the cause. No measured value decides that, so that a line of --accept
// also names the cause in the next recording.
bool IsPreferredCause(const TimeExtent& a, const TimeExtent& b) {
  const auto order = [](const TimeExtent& one) {
    return std::tuple(!one.is_duration, one.median.action.empty(), one.median.is_of_node, one.median.title);
  };
  return order(a) < order(b);
}

// The greatest sum of parts that do not overlap, so that no rise counts twice.
ExplainedRise SumOfParts(std::vector<SlowerPart>& parts) {
  std::ranges::stable_sort(parts, {}, [](const SlowerPart& part) { return part.range.last; });
  std::vector<ExplainedRise> up_to(1);  // by position
  for (const SlowerPart& part : parts) {
    up_to.resize(part.range.last + 1, ExplainedRise(up_to.back()));
    ExplainedRise with = up_to[part.range.first];
    with.sum_ns += part.rise_ns;
    if (with.greatest == nullptr || part.rise_ns > with.greatest->rise_ns) with.greatest = &part;
    if (with.sum_ns > up_to.back().sum_ns) up_to.back() = with;
  }
  return up_to.back();
}

std::vector<SlowerTime> ListSlowerTimes(const Containment& containment, const std::vector<Finding>& findings) {
  std::vector<SlowerTime> times;
  for (std::size_t i = 0; i < findings.size() && times.size() < kGroupedTimesMax; ++i) {
    const Finding& finding = findings[i];
    if (finding.measure.kind == MeasureKind::kLatency && finding.change == Finding::Change::kHigher &&
        finding.sides[1].center > finding.sides[0].center)
      times.push_back({i, containment.ExtentOf(finding.measure)});
  }
  const auto is_within = [&](const SlowerTime& inner, const SlowerTime& outer) {
    return CanExplain(findings[inner.index], findings[outer.index]) &&
           !containment.Find(inner.extent, outer.extent).empty();
  };
  for (SlowerTime& inner : times) {
    for (std::size_t i = 0; i < times.size(); ++i) {
      SlowerTime& outer = times[i];
      if (!is_within(inner, outer) || (is_within(outer, inner) && !IsPreferredCause(inner.extent, outer.extent)))
        continue;
      inner.outer.push_back(i);
      ++outer.waiting_count;
    }
  }
  return times;
}

}  // namespace

void FindCauses(const RunSet& head, std::vector<Finding>& findings, const HasOwnReason& has_own_reason) {
  if (findings.size() < 2) return;
  const Containment containment(head);
  std::vector<SlowerTime> times = ListSlowerTimes(containment, findings);
  std::vector<std::vector<SlowerPart>> parts(times.size());
  for (std::size_t count = 0; count < times.size(); ++count) {
    // Inner times come first. Times of nearly one length can form a cycle, so none may be ready.
    const auto next = std::ranges::min_element(
        times, {}, [](const SlowerTime& one) { return std::pair(one.is_decided, one.waiting_count); });
    next->is_decided = true;
    Finding& finding = findings[next->index];
    const ExplainedRise explained = SumOfParts(parts[static_cast<std::size_t>(next - times.begin())]);
    if (explained.greatest != nullptr && !has_own_reason(finding, explained.sum_ns))
      finding.cause = explained.greatest->index;
    for (const std::size_t outer : next->outer) {
      --times[outer].waiting_count;
      if (finding.cause) continue;
      for (const PathRange& range : containment.Find(next->extent, times[outer].extent))
        parts[outer].push_back({next->index, range, finding.sides[1].center - finding.sides[0].center});
    }
  }
}

std::vector<std::size_t> EffectsOf(const std::vector<Finding>& findings, const Finding& cause) {
  const auto index = static_cast<std::size_t>(&cause - findings.data());
  std::vector<std::size_t> effects;
  for (std::size_t i = 0; cause.measure.kind == MeasureKind::kLatency && i < findings.size(); ++i) {
    if (findings[i].cause == index) effects.push_back(i);
  }
  return effects;
}

std::vector<Finding> TakeWithEffects(std::vector<Finding>& findings,
                                     const std::function<bool(const Finding&)>& is_chosen) {
  struct Target {
    std::size_t list = 0;  // 1: taken
    std::size_t index = 0;
  };
  std::vector<Target> targets;
  targets.reserve(findings.size());
  std::array<std::size_t, 2> counts{};
  for (const Finding& finding : findings) {
    const std::size_t list = is_chosen(finding) || (finding.cause && is_chosen(findings[*finding.cause])) ? 1 : 0;
    targets.push_back({list, counts[list]++});
  }
  std::array<std::vector<Finding>, 2> lists;
  for (std::size_t i = 0; i < findings.size(); ++i) {
    Finding& moved = lists[targets[i].list].emplace_back(std::move(findings[i]));
    if (!moved.cause) continue;
    const Target& cause = targets[*moved.cause];
    moved.cause = cause.list == targets[i].list ? std::optional(cause.index) : std::nullopt;
  }
  findings = std::move(lists[0]);
  return std::move(lists[1]);
}

}  // namespace kelpie::diff
