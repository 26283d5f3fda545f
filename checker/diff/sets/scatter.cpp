#include "checker/diff/sets/scatter.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "checker/diff/number_text.h"
#include "checker/diff/sets/profile.h"
#include "trace/value/text.h"

namespace kelpie::diff {

namespace {

constexpr double kScatterMin = 0.25;  // of the center; a random count of about 20 a run scatters so much
constexpr double kShareOfRate = 0.1;

bool ScattersWidely(const Finding::Side& side, MeasureKind kind) {
  if (std::ranges::min(side.values) == std::ranges::max(side.values)) return false;
  // A share near 1 is as uncertain as the rare rest.
  const bool is_share = !IsLevel(kind) && kind != MeasureKind::kLine;
  const double size = is_share ? std::min(side.center, 1 - side.center) : std::abs(side.center);
  return DeviationOf(side) >= kScatterMin * size;
}

bool MayBeScatter(const Finding& finding, double false_alarm_rate) {
  if (finding.change <= Finding::Change::kGained || finding.measure.aspect == MeasureAspect::kTail) return false;
  // Few runs cannot reach a tenth of the rate, however much they differ.
  const auto& [base, head] = finding.sides;
  const bool are_apart = std::ranges::max(base.values) < std::ranges::min(head.values) ||
                         std::ranges::max(head.values) < std::ranges::min(base.values);
  return !are_apart && finding.p_value > kShareOfRate * false_alarm_rate &&
         ScattersWidely(base, finding.measure.kind) && ScattersWidely(head, finding.measure.kind);
}

}  // namespace

double DeviationOf(const Finding::Side& side) {
  std::vector<double> deviations = side.values;
  for (double& value : deviations) value = std::abs(value - side.center);
  std::ranges::sort(deviations);
  return deviations[deviations.size() * 3 / 4];
}

void SeparateScatter(SetComparison& comparison) {
  const auto is_weak = [&](const Finding& one) { return MayBeScatter(one, comparison.options.false_alarm_rate); };
  const auto first = std::ranges::find_if(comparison.findings, is_weak);
  if (first == comparison.findings.end()) return;
  const std::string example = ShownTitleOf(first->measure) + ": " + first->outcome;
  const std::size_t count = std::erase_if(comparison.findings, is_weak);
  comparison.notes.push_back(trace::Counted(count, "change") +
                             " may be chance, because the runs of both sides scatter widely, as in " + example +
                             "; more runs would decide");
}

}  // namespace kelpie::diff
