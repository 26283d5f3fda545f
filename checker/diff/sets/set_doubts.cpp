#include "checker/diff/sets/set_doubts.h"

#include <algorithm>
#include <numeric>
#include <vector>

#include "checker/diff/number_text.h"
#include "checker/diff/sets/profile.h"
#include "checker/diff/sets/run_set.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::diff {

namespace {

constexpr double kUniqueShareMin = 0.1;     // of the lines that no rule takes
constexpr std::size_t kUniqueKindsMin = 3;  // for each run; fewer are rare messages

// Warns if many kinds of line occur in one run of the set only, and returns whether it did.
bool WarnOfUniqueKindsIn(const RunSet& set, const char* side, trace::Doubts& warnings) {
  std::vector<std::string> kinds;
  double unique = 0;
  double total = 0;
  for (const auto& [key, measure] : set.measures) {
    if (key.kind != MeasureKind::kLine || key.aspect != MeasureAspect::kPlain) continue;
    for (const auto& [kind, series] : measure.outcomes) {
      const double lines = std::accumulate(series.values.begin(), series.values.end(), 0.0);
      total += lines;
      if (CountRunsWith(series) != 1) continue;
      unique += lines;
      kinds.push_back(kind);
    }
  }
  const double share = total > 0 ? unique / total : unique;
  if (share < kUniqueShareMin || kinds.size() < kUniqueKindsMin * set.run_count) return false;
  warnings.emplace_back(
      trace::DoubtKind::kUncomparedField,
      PercentText(share) + " of the " + (set.specs.contains("") ? "" : "unmapped ") + "lines of the " + side +
          " were not compared, because their kinds occur in one run only, such as `" + kinds.front() + "`");
  return true;
}

bool HasLatency(const RunSet& set) {
  return std::ranges::any_of(set.measures, [](const auto& one) { return IsTimeBetweenSteps(one.first); });
}

}  // namespace

void WarnOfMissingMeasures(const RunSet& base, const RunSet& head, trace::Doubts& warnings) {
  if (!HasLatency(base) && !head.ignores_time)
    warnings.emplace_back(trace::DoubtKind::kNoTimes, "no latency was compared, because the base has no times");
  if (HasLatency(base) && !HasLatency(head))
    warnings.emplace_back(trace::DoubtKind::kMissingMeasure, "no latency was compared, because the head has no times");
  for (const auto& [key, measure] : base.measures) {
    const bool is_in_all_runs = std::ranges::count(measure.is_present, false) == 0;
    if (key.kind != MeasureKind::kNumber || !is_in_all_runs || head.measures.contains(key)) continue;
    if (key.aspect == MeasureAspect::kTail) continue;  // a shorter run lacks it
    // A field of a line that is gone is a finding, and so is an action.
    if (key.source != MeasureSource::kSteps &&
        !head.measures.contains(IdKeyOf({key.spec, MeasureKind::kValue, key.action, key.title})))
      continue;
    if (std::ranges::none_of(head.measures,
                             [&, &action = key.action](const auto& one) { return one.first.action == action; }))
      continue;
    warnings.emplace_back(trace::DoubtKind::kMissingMeasure,
                          ShownTitleOf(key) + " was not compared, because the head lacks it or it keeps growing there");
  }
}

void WarnOfUniqueKinds(const RunSet& base, const RunSet& head, trace::Doubts& warnings) {
  if (!WarnOfUniqueKindsIn(base, "base", warnings)) WarnOfUniqueKindsIn(head, "head", warnings);
}

void WarnOfSameRuns(const RunSet& base, const RunSet& head, trace::Doubts& warnings) {
  const auto count = static_cast<std::size_t>(std::max(
      std::ranges::count_if(head.paths,
                            [&](const std::string& path) { return std::ranges::count(base.paths, path) > 0; }),
      std::ranges::count_if(head.digests, [&](const std::string& digest) { return base.digests.contains(digest); })));
  if (count == 0) return;
  warnings.emplace_back(trace::DoubtKind::kSameRuns,
                        "the base has " + std::to_string(count) + " of the " +
                            trace::Counted(head.run_count, "head run") +
                            " too, as the same files or as copies with the same time stamps");
}

void WarnOfNegativeTimes(SetComparison& comparison) {
  const auto found = std::ranges::find_if(comparison.findings, [](const Finding& one) {
    return IsTimeBetweenSteps(one.measure) && one.change == Finding::Change::kLower && one.sides[1].center < 0;
  });
  if (found == comparison.findings.end()) return;
  comparison.warnings.emplace_back(
      trace::DoubtKind::kNegativeTimes,
      "the " + found->outcome + " " + MedianKeyOf(found->measure).title + " changed from " +
          DurationText(found->sides[0].center) + " to " + DurationText(found->sides[1].center) +
          ", which may be a slowdown: the steps were not read in the order of their times");
}

void ReportIds(const RunSet& base, SetComparison& comparison) {
  std::set<std::string> names;
  for (const auto& [title, name] : base.id_fields) {
    comparison.id_fields.push_back(title);
    names.insert(name);
  }
  if (names.empty()) return;
  comparison.warnings.emplace_back(
      trace::DoubtKind::kGuessedIds,
      "taken for ids or counters, so only a pattern such as missing or repeated values was compared: " +
          ListText(names));
}

}  // namespace kelpie::diff
