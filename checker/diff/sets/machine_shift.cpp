#include "checker/diff/sets/machine_shift.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "checker/diff/sets/scatter.h"

namespace kelpie::diff {

namespace {

// `bench/diff_shift.py` measures the false alarms and detections that these constants give.
constexpr std::ptrdiff_t kReferencesMax = 15;
constexpr double kLongerMax = 4;    // a much longer latency is probably a wait, and hides a factor
constexpr double kErrorMin = 0.01;  // of a latency: no machine shifts two latencies more alike than this
constexpr double kUnevenMax = 0.3;  // of a latency: a machine may move it twice as far as predicted, by up to this much

// A loss is in standard errors.
bool IsAsGoodAs(double loss, double best_loss) { return loss <= 1.1 * best_loss + 1; }
bool IsPlausible(double loss, double best_loss) { return loss <= 1.25 * best_loss + 2; }

double MedianOf(std::vector<double> values) {
  std::ranges::sort(values);
  return (values[(values.size() - 1) / 2] + values[values.size() / 2]) / 2;
}

// The factors are those of a normal distribution.
double ErrorOfMedian(const Finding::Side& side) {
  return 1.253 / 1.150 * DeviationOf(side) / std::sqrt(static_cast<double>(side.values.size()));
}

// A latency whose change counts as positive in the direction of the one that is to be explained.
struct Point {
  double base_ns = 0;
  double change_ns = 0;
  double error_ns = 0;
  std::array<double, 2> step_counts{};  // of its subject, and of its node
};

Point PointOf(const LatencyChange& latency, double direction) {
  return {latency.base_ns,
          direction * (latency.head_ns - latency.base_ns),
          latency.error_ns + kErrorMin * latency.base_ns,
          {static_cast<double>(latency.span.step_count), static_cast<double>(latency.span.node_step_count)}};
}

struct Shift {
  double step_ns = 0;
  double share = 0;  // of the old value
  // Which of Point::step_counts applies. A subject waits for the other steps of a sequential node, but not for those of
  // parallel threads, and a trace does not say which a node is.
  std::size_t counted = 0;

  [[nodiscard]] double ChangeOf(const Point& point) const {
    return step_ns * point.step_counts[counted] + share * point.base_ns;
  }
  [[nodiscard]] double ResidualOf(const Point& point) const { return std::abs(point.change_ns - ChangeOf(point)); }
  [[nodiscard]] double LossOf(const std::vector<Point>& references) const {
    double loss = 0;
    for (const Point& one : references) loss += ResidualOf(one) / one.error_ns;
    return loss;
  }
};

// The nearest in size come first.
std::vector<Point> ListOthers(const LatencyChange& changed, const std::vector<LatencyChange>& latencies,
                              double direction) {
  std::vector<Point> references;
  for (const LatencyChange& other : latencies) {
    if (other.base_ns > 0 && other.span.step_count == 1 && other.span.last_action != changed.span.last_action)
      references.push_back(PointOf(other, direction));
  }
  const double size_ns = changed.base_ns / static_cast<double>(changed.span.step_count);
  const auto is_long = [&](const Point& one) { return one.base_ns > kLongerMax * size_ns; };
  if (!std::ranges::all_of(references, is_long)) std::erase_if(references, is_long);
  std::ranges::stable_sort(references, {}, [&](const Point& one) { return std::abs(std::log(one.base_ns / size_ns)); });
  return references;
}

// A fit by least absolute deviations passes through two references, or through one and has a term that is 0.
std::vector<Shift> CandidateShifts(const std::vector<Point>& references) {
  std::vector<Shift> shifts = {{}};
  for (const Point& a : references) {
    if (a.change_ns <= 0) continue;
    shifts.push_back({.share = a.change_ns / a.base_ns});
    for (const std::size_t counted : {0, 1}) {
      shifts.push_back({.step_ns = a.change_ns / a.step_counts[counted], .counted = counted});
      for (const Point& b : references) {
        const double determinant = a.step_counts[counted] * b.base_ns - b.step_counts[counted] * a.base_ns;
        if (determinant <= 0) continue;
        const Shift shift{(a.change_ns * b.base_ns - b.change_ns * a.base_ns) / determinant,
                          (a.step_counts[counted] * b.change_ns - b.step_counts[counted] * a.change_ns) / determinant,
                          counted};
        if (shift.step_ns > 0 && shift.share > 0) shifts.push_back(shift);
      }
    }
  }
  return shifts;
}

// A change of the system may move several latencies of one size. A machine moves most of those that could show it.
bool IsRefuted(const Shift& shift, const std::vector<Point>& others) {
  std::size_t moved_count = 0;
  std::size_t unmoved_count = 0;
  for (const Point& one : others) {
    const double predicted_ns = shift.ChangeOf(one);
    if (predicted_ns > one.error_ns) ++(one.change_ns > predicted_ns / 3 ? moved_count : unmoved_count);
  }
  return unmoved_count > moved_count + 1;
}

struct ShiftFit {
  double direction = 1;
  std::vector<Point> references;
  std::vector<Shift> shifts;
  Shift best;
  double best_loss = 0;
};

// Nothing if the other latencies show no shift in the direction of `changed`.
std::optional<ShiftFit> FitShift(const LatencyChange& changed, const std::vector<LatencyChange>& latencies) {
  if (changed.base_ns <= 0 || changed.span.last_action.empty() || !CanFitShift(changed, latencies)) return std::nullopt;
  const double direction = changed.head_ns > changed.base_ns ? 1 : -1;
  const std::vector<Point> others = ListOthers(changed, latencies, direction);
  std::vector<Point> references(others.begin(), others.begin() + std::min(std::ssize(others), kReferencesMax));
  std::vector<Shift> shifts = CandidateShifts(references);
  const Shift best = std::ranges::min(shifts, {}, [&](const Shift& shift) { return shift.LossOf(references); });
  const double best_loss = best.LossOf(references);
  if (IsAsGoodAs(Shift().LossOf(references), best_loss) || IsRefuted(best, others)) return std::nullopt;
  return ShiftFit{direction, std::move(references), std::move(shifts), best, best_loss};
}

}  // namespace

LatencyChange LatencyChange::Of(const Finding& latency, LatencySpan span) {
  const auto& [base, head] = latency.sides;
  const double base_error = ErrorOfMedian(base);
  const double head_error = ErrorOfMedian(head);
  // std::hypot would need glibc 2.35.
  return {std::move(span), base.center, head.center, std::sqrt(base_error * base_error + head_error * head_error)};
}

// The latencies that end in one other action may all be waits for the changed step.
bool CanFitShift(const LatencyChange& changed, const std::vector<LatencyChange>& latencies) {
  std::set<std::string> other_actions;
  for (const LatencyChange& other : latencies) other_actions.insert(other.span.last_action);
  other_actions.erase(changed.span.last_action);
  return other_actions.size() >= 2;
}

bool HasShift(const LatencyChange& changed, const std::vector<LatencyChange>& latencies) {
  return FitShift(changed, latencies).has_value();
}

bool IsExplainedByShift(const LatencyChange& changed, const std::vector<LatencyChange>& latencies,
                        double change_min_percent) {
  const std::optional<ShiftFit> fit = FitShift(changed, latencies);
  if (!fit) return false;
  const auto& [direction, references, shifts, best, best_loss] = *fit;

  const Point point = PointOf(changed, direction);
  double shift_ns = 0;
  for (const Shift& shift : shifts) {
    if (IsPlausible(shift.LossOf(references), best_loss)) shift_ns = std::max(shift_ns, shift.ChangeOf(point));
  }
  std::vector<double> scatter;
  scatter.reserve(references.size());
  for (const Point& one : references) scatter.push_back(best.ResidualOf(one) / one.base_ns);
  const double margin_ns = std::max(std::min(shift_ns, kUnevenMax * changed.base_ns),
                                    2 * (MedianOf(std::move(scatter)) * changed.base_ns + changed.error_ns));
  const double expected_ns = std::max(0.0, changed.base_ns + direction * shift_ns);
  return (point.change_ns - shift_ns - margin_ns) * 100 < change_min_percent * expected_ns;
}

}  // namespace kelpie::diff
