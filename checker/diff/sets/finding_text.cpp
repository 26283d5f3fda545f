#include "checker/diff/sets/finding_text.h"

#include "checker/diff/sets/profile.h"

namespace kelpie::diff {

const char* ChangeWord(const Finding& finding) {
  const bool is_higher = finding.change == Finding::Change::kHigher;
  if (finding.change <= Finding::Change::kGained) return finding.change == Finding::Change::kLost ? "lost" : "gained";
  if (finding.measure.source == MeasureSource::kLoggedDuration) return is_higher ? "slower" : "shorter";
  if (finding.measure.kind == MeasureKind::kNumber) return is_higher ? "higher" : "lower";
  if (finding.measure.kind == MeasureKind::kLatency) return is_higher ? "slower" : "shorter";
  return is_higher ? "more" : "fewer";
}

std::string FindingTitle(const Finding& finding, const SetComparison& comparison) {
  const MeasureKey& measure = finding.measure;
  std::string title = ShownTitleOf(MedianKeyOf(measure));
  if (measure.kind == MeasureKind::kAction) {
    title += " " + finding.outcome;
  } else if (measure.kind == MeasureKind::kLine) {
    title += " `" + finding.outcome + "`";
  } else if (IsLevel(measure.kind)) {
    const bool is_of_field = measure.kind == MeasureKind::kNumber || measure.source == MeasureSource::kLoggedDuration;
    if (measure.aspect != MeasureAspect::kStepCount) title = finding.outcome + (is_of_field ? " of " : " ") + title;
  } else {
    title += ": " + finding.outcome;
  }
  return comparison.specs.size() > 1 ? title + " (" + measure.spec + ")" : title;
}

}  // namespace kelpie::diff
