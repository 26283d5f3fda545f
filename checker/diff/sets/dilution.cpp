#include "checker/diff/sets/dilution.h"

#include <cmath>
#include <cstddef>
#include <set>
#include <string>

#include "checker/diff/number_text.h"
#include "checker/diff/sets/profile.h"

namespace kelpie::diff {

namespace {

constexpr double kCountChangeMax = 0.25;  // of the share's change, both as logarithms

// How often the action occurs in a run, on average. It is 0 if the set lacks the number of steps.
double MeanCountOf(const Finding& action, const RunSet& set) {
  const auto steps = set.measures.find(StepCountKeyOf(action.measure.spec));
  if (steps == set.measures.end()) return 0;
  const Series& step_counts = steps->second.outcomes.begin()->second;
  const Series& shares = set.measures.at(action.measure).outcomes.at(action.outcome);
  double sum = 0;
  for (std::size_t run = 0; run < set.run_count; ++run)
    sum += static_cast<double>(shares.values[run]) * static_cast<double>(step_counts.values[run]);
  return sum / UnitOf(action.measure) / static_cast<double>(set.run_count);
}

bool IsDiluted(const Finding& finding, const RunSet& base, const RunSet& head) {
  if (finding.measure.kind != MeasureKind::kAction || finding.change <= Finding::Change::kGained) return false;
  const double before = MeanCountOf(finding, base);
  const double after = MeanCountOf(finding, head);
  const double share_change = std::log(finding.sides[1].center / finding.sides[0].center);
  return before > 0 && after > 0 && std::abs(std::log(after / before)) < kCountChangeMax * std::abs(share_change);
}

}  // namespace

void SeparateDilutedShares(const RunSet& base, const RunSet& head, SetComparison& comparison) {
  std::set<std::string> changed_specs;
  for (const Finding& finding : comparison.findings) {
    if (finding.measure.kind == MeasureKind::kAction && !IsDiluted(finding, base, head))
      changed_specs.insert(finding.measure.spec);
  }
  std::set<std::string> actions;
  std::erase_if(comparison.findings, [&](const Finding& finding) {
    if (!changed_specs.contains(finding.measure.spec) || !IsDiluted(finding, base, head)) return false;
    actions.insert(finding.outcome);
    return true;
  });
  if (actions.empty()) return;
  comparison.notes.push_back("these actions have another share of the steps, but occur about as often as before: " +
                             ListText(actions));
}

}  // namespace kelpie::diff
