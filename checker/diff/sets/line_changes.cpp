#include "checker/diff/sets/line_changes.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "checker/diff/log_line.h"
#include "checker/diff/sets/profile.h"
#include "checker/diff/sets/run_set.h"

namespace kelpie::diff {

namespace {

constexpr double kLineFactorMin = 1.5;
constexpr double kMediansFactorMin = 1.1;  // of a machine that explains longer tails

double MiddleOf(std::vector<double> values) {
  std::ranges::sort(values);
  return values.empty() ? 0 : values[values.size() / 2];
}

double MiddleOfRuns(const RunSet& set, const MeasureKey& key) {
  const auto measure = set.measures.find(key);
  if (measure == set.measures.end()) return 0;
  const Series& series = measure->second.outcomes.begin()->second;
  std::vector<double> values;
  for (std::size_t run = 0; run < set.run_count; ++run) {
    if (measure->second.is_present[run]) values.push_back(static_cast<double>(series.values[run]));
  }
  return 2 * values.size() > set.run_count ? MiddleOf(std::move(values)) : 0;
}

// Whether over a quarter of the runs have mostly one value too, in so few lines that it may be chance.
bool HasFewValues(const Measure& ids) {
  const auto few = ids.outcomes.find(std::string(kFewValues));
  return few != ids.outcomes.end() && 4 * CountRunsWith(few->second) > few->second.values.size();
}

double HeadFactorOf(const Finding& finding) {
  return std::abs(finding.sides[1].center) / std::max(std::abs(finding.sides[0].center), 1e-9);
}

}  // namespace

bool LineChanges::IsComparable(const MeasureKey& key) const {
  return key.aspect != MeasureAspect::kRunTime && base_.measures.contains(key) && head_.measures.contains(key);
}

bool LineChanges::IsRenamed(const MeasureKey& key) const {
  if (!IsFieldValue(key)) return false;
  const auto has_own_names = [&](const RunSet& one, const RunSet& other) {
    return std::ranges::all_of(one.measures.at(key).outcomes, [&](const auto& outcome) {
      return FormOfText(outcome.first) == LineValue::Form::kName && outcome.first.find(' ') == std::string::npos &&
             !other.measures.at(key).outcomes.contains(outcome.first);
    });
  };
  return has_own_names(base_, head_) && has_own_names(head_, base_);
}

double LineChanges::FactorOf(const MeasureKey& key) const {
  const double base = MiddleOfRuns(base_, key);
  return base > 0 ? MiddleOfRuns(head_, key) / base : 0;
}

bool LineChanges::Exceeds(double factor, double explained) const {
  const double least = std::max(options_.is_same_machine ? 1 : kLineFactorMin, 1 + options_.change_min_percent / 100);
  if (explained <= 0) explained = 1;
  return factor >= least * std::max(explained, 1.0) || factor * least <= std::min(explained, 1.0);
}

bool LineChanges::IsLargeEnough(const Finding& finding) const {
  const MeasureKey& key = finding.measure;
  const bool is_all_or_nothing = finding.change <= Finding::Change::kGained;
  if (key.aspect == MeasureAspect::kIds) {
    if (finding.outcome == kVaryingValues || finding.outcome == kFewValues || finding.correlation < 0) return false;
    if (finding.outcome == kOneValue) return is_all_or_nothing && !HasFewValues(base_.measures.at(key));
  }
  // The rules for the numbers and the latencies of steps apply to these.
  if (IsLevel(key.kind) && key.source == MeasureSource::kLines && key.aspect != MeasureAspect::kStepCount) return true;
  // A duration in whole units can gain one by rounding.
  const auto& [base, head] = finding.sides;
  if (IsLoggedDuration(key) && std::abs(head.center - base.center) == 1 && std::floor(base.center) == base.center)
    return false;
  const double workload = key.kind == MeasureKind::kLine ? FactorOf(StepCountKeyOf(key.spec)) : 1;
  return is_all_or_nothing || Exceeds(HeadFactorOf(finding), workload);
}

bool LineChanges::FollowsRunTime(const Finding& finding) const {
  return finding.measure.kind == MeasureKind::kLine && finding.change > Finding::Change::kGained &&
         !IsErrorKind(finding.outcome) && !Exceeds(HeadFactorOf(finding), FactorOf(RunTimeKeyOf(finding.measure.spec)));
}

std::vector<double> LineChanges::OtherFactorsOf(const MeasureKey& changed, MeasureAspect aspect) const {
  std::vector<double> factors;
  for (const auto& [key, measure] : head_.measures) {
    const bool is_time = key.kind == MeasureKind::kLatency || key.source == MeasureSource::kLoggedDuration;
    const bool is_single = key.source == MeasureSource::kLoggedDuration || measure.span.step_count == 1;
    // The action of a logged duration contains that of its step.
    if (!is_time || !is_single || key.aspect != aspect || key.action.empty() ||
        changed.action.find(key.action) != std::string::npos)
      continue;
    if (const double factor = FactorOf(key); factor > 0) factors.push_back(factor);
  }
  return factors;
}

bool LineChanges::FollowsOtherLatencies(const Finding& finding) const {
  std::vector<double> factors = OtherFactorsOf(finding.measure, finding.measure.aspect);
  const std::vector<double> medians = OtherFactorsOf(finding.measure, MeasureAspect::kPlain);
  // One slow step lengthens the tails of all that wait for it, and a machine moves the medians too.
  const bool is_longer_tail = finding.measure.aspect == MeasureAspect::kTail && HeadFactorOf(finding) > 1;
  if (factors.size() < 2 || (is_longer_tail && MiddleOf(medians) < kMediansFactorMin)) factors = medians;
  return factors.size() >= 2 && !Exceeds(HeadFactorOf(finding), MiddleOf(std::move(factors)));
}

}  // namespace kelpie::diff
