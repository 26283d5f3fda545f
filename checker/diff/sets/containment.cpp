#include "checker/diff/sets/containment.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <utility>

#include "checker/diff/sets/profile.h"

namespace kelpie::diff {

namespace {

// Two measures of one interval differ slightly, and by a tick if a clock has whole milliseconds.
bool IsNoLongerThan(double inner_ns, double outer_ns) {
  constexpr double kSlack = 1.1;
  constexpr double kTickNs = 1e6;
  const bool is_rounded = std::fmod(inner_ns, kTickNs) == 0 || std::fmod(outer_ns, kTickNs) == 0;
  return inner_ns <= kSlack * outer_ns + (is_rounded ? kTickNs : 0);
}

TimeExtent MeasuredExtent(const MeasureKey& key, const Measure& measure) {
  const Series& series = measure.outcomes.at("median");
  std::vector<std::int64_t> medians;
  for (std::size_t run = 0; run < series.values.size(); ++run) {
    if (measure.is_present[run]) medians.push_back(series.values[run]);
  }
  std::ranges::sort(medians);
  TimeExtent extent{.median = key, .length_ns = static_cast<double>(medians[medians.size() / 2])};
  const auto usual = std::ranges::max_element(measure.paths, {}, [](const auto& one) { return one.second; });
  if (usual != measure.paths.end()) extent.path = usual->first;
  extent.is_duration = IsLoggedDuration(key) || extent.path.size() == 1;
  return extent;
}

// LineMeasures names a group of lines by its action, by its kind, or by both with a blank between them. Without a
// mapping, the kind is the action of a step.
bool IsLineOfAction(const std::string& group, const std::string& action) {
  return group == action || group == " " + action || group.starts_with(action + " `");
}

}  // namespace

Containment::Containment(const RunSet& head) : head_(head) {
  for (const auto& [key, measure] : head.measures) {
    if (measure.paths.empty()) continue;
    TimeExtent extent = MeasuredExtent(key, measure);
    if (extent.path.size() < 2) continue;
    const auto [known, is_new] = spans_.try_emplace({key.spec, extent.path.back(), extent.path.front()}, extent);
    if (!is_new && extent.length_ns > known->second.length_ns) known->second = std::move(extent);
  }
}

StepPath Containment::PathWithin(const TimeExtent& duration) const {
  const std::string& spec = duration.median.spec;
  const std::string& last = duration.path.front();
  const TimeExtent* longest = nullptr;
  for (auto one = spans_.lower_bound({spec, last, ""}); one != spans_.end(); ++one) {
    const TimeExtent& span = one->second;
    if (span.median.spec != spec || span.path.back() != last) break;
    if (IsNoLongerThan(span.length_ns, duration.length_ns) &&
        (longest == nullptr || span.length_ns > longest->length_ns))
      longest = &span;
  }
  return longest != nullptr ? longest->path : duration.path;
}

TimeExtent Containment::ExtentOf(const MeasureKey& key) const {
  const MeasureKey median = MedianKeyOf(key);
  TimeExtent extent = MeasuredExtent(median, head_.measures.at(median));
  if (IsLoggedDuration(key)) {
    const auto ending = std::ranges::find_if(spans_, [&](const auto& one) {
      return one.second.median.spec == key.spec && IsLineOfAction(key.action, one.second.path.back());
    });
    if (ending != spans_.end()) extent.path = {ending->second.path.back()};
  }
  if (extent.path.size() == 1) extent.path = PathWithin(extent);
  // Only the times of a single step have a tail and a minimum of their own.
  if (!extent.is_duration && key.aspect != MeasureAspect::kPlain && extent.path.size() > 2)
    extent.path = {extent.path.front(), extent.path.back()};
  return extent;
}

std::vector<PathRange> Containment::Find(const TimeExtent& inner, const TimeExtent& outer) const {
  const StepPath& path = outer.path;
  const bool is_same = !(inner.median < outer.median) && !(outer.median < inner.median);
  if (is_same && inner.path == path) return {{0, std::max<std::size_t>(path.size(), 2) - 1}};
  if (inner.path.empty() || inner.median.spec != outer.median.spec || !IsNoLongerThan(inner.length_ns, outer.length_ns))
    return {};
  std::vector<PathRange> ranges;
  const std::size_t step_count = std::max<std::size_t>(inner.path.size() - 1, 1);
  for (std::size_t last = 1; last < path.size(); ++last) {
    if (path[last] != inner.path.back()) continue;
    const std::size_t first = last - std::min(last, step_count);
    if (inner.is_duration) {
      // Two durations of one step may follow each other, so neither is known to contain the other.
      const bool is_end = last + 1 == path.size();
      if (is_end && outer.is_duration) continue;
      const auto before = spans_.find({outer.median.spec, path[last], path.front()});
      if (!is_end && (before == spans_.end() || !IsNoLongerThan(inner.length_ns, before->second.length_ns))) continue;
    } else if (last < step_count ||
               !std::equal(inner.path.begin(), inner.path.end(), path.begin() + static_cast<std::ptrdiff_t>(first))) {
      continue;
    }
    ranges.push_back({first, last});
  }
  return ranges;
}

}  // namespace kelpie::diff
