#include "checker/diff/sets/set_doubts.h"

#include <algorithm>

#include "checker/diff/number_text.h"
#include "checker/diff/sets/profile.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::diff {

namespace {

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

void WarnOfSameRuns(const RunSet& base, const RunSet& head, trace::Doubts& warnings) {
  const auto count = static_cast<std::size_t>(std::max(
      std::ranges::count_if(head.paths,
                            [&](const std::string& path) { return std::ranges::count(base.paths, path) > 0; }),
      std::ranges::count_if(head.digests, [&](const std::string& digest) { return base.digests.contains(digest); })));
  if (count == 0) return;
  warnings.emplace_back(trace::DoubtKind::kSameRuns,
                        "the base has " + std::to_string(count) + " of the " + CountText(head.run_count, "head run") +
                            " too, as the same files or as copies with the same time stamps");
}

void ReportIds(const RunSet& base, SetComparison& comparison) {
  std::set<std::string> names;
  for (const auto& [title, name] : base.id_fields) {
    comparison.id_fields.push_back(title);
    names.insert(name);
  }
  if (names.empty()) return;
  comparison.warnings.emplace_back(trace::DoubtKind::kGuessedIds,
                                   "taken for ids or counters, so their values were not compared: " + ListText(names));
}

}  // namespace kelpie::diff
