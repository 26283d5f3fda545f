#include "checker/diff/sets/ranking.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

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

// The changed share of a latency, reduced by the number of its node's steps that it spans: a wait in a queue grows more
// than the slow step that causes it, but spans many steps. The square root limits the reduction for a slow step that
// runs beside other threads.
double WeightOf(const Finding& latency) {
  return (1 - 1 / FactorOf(latency)) /
         std::sqrt(static_cast<double>(std::max<std::uint64_t>(latency.span.node_step_count, 1)));
}

// A slow step that has a queue of its own shows in two ways. The time since its node's previous step measures the step
// alone. The time since its subject's previous step includes the queue, but names the work that is late.
class LatencyRanks {
 public:
  explicit LatencyRanks(const std::vector<Finding>& findings) {
    for (const Finding& finding : findings) {
      if (finding.measure.kind != MeasureKind::kLatency || !finding.measure.is_of_node) continue;
      double& weight = node_weights_[EndOf(finding)];
      weight = std::max(weight, WeightOf(finding));
    }
  }

  // Lower ranks come first. The latency of a subject comes directly before the best one of its node.
  [[nodiscard]] std::pair<double, bool> RankOf(const Finding& finding) const {
    if (finding.measure.kind != MeasureKind::kLatency) return {};
    const auto of_node = node_weights_.find(EndOf(finding));
    if (finding.measure.is_of_node || finding.span.step_count > 1 || of_node == node_weights_.end())
      return {-WeightOf(finding), true};
    return {-std::max(WeightOf(finding), of_node->second), false};
  }

 private:
  using End = std::tuple<std::string, std::string, MeasureAspect, Finding::Change>;

  static End EndOf(const Finding& latency) {
    return {latency.measure.spec, latency.measure.action, latency.measure.aspect, latency.change};
  }

  std::map<End, double> node_weights_;
};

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
  const LatencyRanks latencies(findings);
  // Among findings that are about equally certain, the greatest change is nearest to the cause.
  const auto rank = [&](const Finding& finding) {
    return std::tuple(TierOf(finding, changed), finding.measure.kind, -std::round(std::abs(finding.correlation) * 10),
                      latencies.RankOf(finding), -std::abs(finding.correlation));
  };
  std::ranges::stable_sort(findings, {}, rank);
}

}  // namespace kelpie::diff
