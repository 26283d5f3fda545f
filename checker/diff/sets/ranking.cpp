#include "checker/diff/sets/ranking.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <set>
#include <tuple>

#include "checker/diff/log_line.h"
#include "checker/diff/sets/profile.h"

namespace kelpie::diff {

namespace {

enum class Tier : std::uint8_t {
  kNewKind,       // of step or of line
  kNewValue,      // of a field
  kEndsEarly,     // or an action or a kind of line is gone
  kMoreOften,     // more errors, or an action whose share has doubled
  kAllOrNothing,  // any other order, guard or value that only one side has
  kUnevenValue,   // an amount, or the share of a value or a line, has halved or doubled
  kTail,          // of the time of one step, if its median has not changed
  kShift,
};

double FactorOf(const Finding& finding) {
  const double base = std::abs(finding.sides[0].center);
  const double head = std::abs(finding.sides[1].center);
  return std::max(base, head) / std::max(std::min(base, head), 1e-9);
}

// A wait in a queue grows more than the slow step behind it, but it spans many more steps of its node. So the share of
// a latency that has changed counts less the more steps it spans. The root keeps a slight change of a short latency
// behind a great change of a step that runs beside other threads.
double WeightOf(const Finding& latency) {
  return (1 - 1 / FactorOf(latency)) /
         std::sqrt(static_cast<double>(std::max<std::uint64_t>(latency.node_step_count, 1)));
}

Tier TierOf(const Finding& finding, const std::set<MeasureKey>& changed) {
  const MeasureKey& key = finding.measure;
  const bool is_gained = finding.change == Finding::Change::kGained;
  const bool is_lost = finding.change == Finding::Change::kLost;
  const bool is_line = key.kind == MeasureKind::kIgnored || key.kind == MeasureKind::kLine;
  if (is_gained && (key.kind == MeasureKind::kAction || is_line || key.aspect == MeasureAspect::kKinds))
    return Tier::kNewKind;
  if ((is_gained && IsFieldValue(key)) || key.aspect == MeasureAspect::kIds) return Tier::kNewValue;
  if (is_lost && (key.kind == MeasureKind::kAction || is_line || key.aspect == MeasureAspect::kKeys))
    return Tier::kEndsEarly;
  if (key.aspect == MeasureAspect::kStepCount && finding.change == Finding::Change::kLower) return Tier::kEndsEarly;
  if (is_line && finding.change == Finding::Change::kHigher && IsErrorKind(finding.outcome)) return Tier::kMoreOften;
  if (key.kind == MeasureKind::kAction && finding.change == Finding::Change::kHigher && FactorOf(finding) >= 2)
    return Tier::kMoreOften;
  if ((is_gained || is_lost) && (key.kind < MeasureKind::kValue || IsFieldValue(key))) return Tier::kAllOrNothing;
  if (key.aspect == MeasureAspect::kTail) return changed.contains(MedianKeyOf(key)) ? Tier::kShift : Tier::kTail;
  const bool is_amount = key.kind == MeasureKind::kNumber && key.source == MeasureSource::kLines;
  return (IsFieldValue(key) || is_amount || is_line) && FactorOf(finding) >= 2 ? Tier::kUnevenValue : Tier::kShift;
}

}  // namespace

void RankFindings(std::vector<Finding>& findings) {
  std::set<MeasureKey> changed;
  for (const Finding& finding : findings) changed.insert(finding.measure);
  // Among findings that are about equally certain, the greatest change is nearest to the cause.
  const auto rank = [&](const Finding& finding) {
    const bool is_latency = finding.measure.kind == MeasureKind::kLatency;
    return std::tuple(TierOf(finding, changed), finding.measure.kind, -std::round(std::abs(finding.correlation) * 10),
                      is_latency ? -WeightOf(finding) : 0, -std::abs(finding.correlation));
  };
  std::ranges::stable_sort(findings, {}, rank);
}

}  // namespace kelpie::diff
