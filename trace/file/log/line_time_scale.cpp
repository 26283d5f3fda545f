#include "trace/file/log/line_time_scale.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <set>
#include <utility>

#include "trace/file/log/log_folder.h"
#include "trace/file/log/stamp_order.h"
#include "trace/file/run.h"
#include "trace/file/trace_reader.h"

namespace kelpie::trace::file {

namespace {

using Clock = TimeStamp::Clock;

std::optional<TimeStamp> FirstStampOf(const Log& log) {
  constexpr int kLinesMax = 1'024;
  std::optional<TimeStamp> first;
  ReaderOptions options = SurveyOptions(log.options, [](const TimeStamp&) {});
  options.line_time_scale = std::make_shared<const LineTimeScale>(
      LineTimeScale{.survey = [&first](const TimeStamp& stamp) { first = stamp; }});
  Result<TraceReader> reader = TraceReader::Open(log.path, options);
  LocatedEvent line;
  for (int count = 0; !first && count < kLinesMax && TryNext(reader, line);) ++count;
  return first;
}

// What the lines after the first stamp show.
struct Extent {
  std::int64_t duration_ns = 0;
  std::set<std::int64_t> zones_ns;
};

Extent ScanLog(const Log& log, const IsStep& is_step, StampOrder::Clock& clock) {
  Extent extent;
  const auto note_zone = [&extent](const TimeStamp& stamp) {
    extent.zones_ns.insert(stamp.local_value() - stamp.value);
  };
  Result<TraceReader> reader = TraceReader::Open(log.path, SurveyOptions(log.options, note_zone));
  clock.has_steps = false;
  for (LocatedEvent line; TryNext(reader, line);) {
    clock.has_steps = clock.has_steps || is_step(line);
    if (line.event.wall_ns)
      extent.duration_ns =
          std::max(extent.duration_ns, TimeBetween(clock.first.value, {Clock::kNumber, *line.event.wall_ns}));
  }
  return extent;
}

bool LacksZone(const TimeStamp& stamp) {
  return !stamp.zone_minutes && (stamp.clock == Clock::kLocal || stamp.is_cyclic());
}

std::int64_t PeriodOf(const TimeStamp& stamp) { return stamp.clock == Clock::kTimeOfDay ? kNsPerDay : 366 * kNsPerDay; }

bool HasGotDate(const StampOrder::Clock& log) {
  return log.first.is_cyclic() && std::abs(log.first_ns - log.first.value) > PeriodOf(log.first) / 2;
}

// The logs from which the others take what they lack.
class CompleteLogs {
 public:
  // `have_steps`: false if they only give their dates and their ticks.
  CompleteLogs(Clock clock, bool have_steps) : clock_(clock), have_steps_(have_steps) {}

  void Add(const StampOrder::Clock& log, const Extent& extent) {
    if (!log.has_steps || log.first.clock != clock_ || HasGotDate(log)) return;
    begin_ns_ = std::min(begin_ns_, log.first_ns);
    end_ns_ = std::max(end_ns_, log.first_ns + extent.duration_ns);
    zones_ns_.insert(extent.zones_ns.begin(), extent.zones_ns.end());
  }

  [[nodiscard]] LineTimeScale::Shift ShiftOf(const StampOrder::Clock& log, const Extent& extent) const {
    const std::int64_t shift_ns = log.first_ns - log.first.value;
    const bool is_doubtful = HasOtherDate(log, extent) || HasOtherZone(log, extent);
    // A log without steps may be left from another day, and must then pass no deadline.
    if (!log.has_steps && (is_doubtful || (HasGotDate(log) && Overlap(log, extent) < -kSlackNs)))
      return {.is_left_alone = true};
    // Ticks before the first step decide nothing.
    if (!have_steps_ && log.first_ns > end_ns_ && !HasOtherZone(log, extent)) return {shift_ns};
    return {is_doubtful && log.first.clock == clock_ ? 0 : shift_ns, is_doubtful};
  }

 private:
  static constexpr std::int64_t kSlackNs = 15 * kNsPerMinute;

  // Negative for a gap between these logs and that one, if it is moved by `later_ns`.
  [[nodiscard]] std::int64_t Overlap(const StampOrder::Clock& log, const Extent& extent,
                                     std::int64_t later_ns = 0) const {
    const std::int64_t begin_ns = log.first_ns + later_ns;
    return std::min(end_ns_, begin_ns + extent.duration_ns) - std::max(begin_ns_, begin_ns);
  }

  // The log is far from these, or the next day or year fits them as well.
  [[nodiscard]] bool HasOtherDate(const StampOrder::Clock& log, const Extent& extent) const {
    constexpr std::int64_t kNearShare = 24;  // an hour of a day, or half a month of a year
    const std::int64_t period_ns = PeriodOf(log.first);
    const std::int64_t overlap_ns = Overlap(log, extent);
    const std::int64_t other_ns = std::max(Overlap(log, extent, -period_ns), Overlap(log, extent, period_ns));
    return HasGotDate(log) && (overlap_ns < -period_ns / kNearShare || other_ns > overlap_ns - kSlackNs);
  }

  // Another zone of these logs fits better.
  [[nodiscard]] bool HasOtherZone(const StampOrder::Clock& log, const Extent& extent) const {
    const auto fits_better = [&](std::int64_t zone_ns) {
      const std::int64_t later_ns =
          TimeBetween(0, {Clock::kTimeOfDay, (log.first.value - log.first_ns - zone_ns) % kNsPerDay});
      return Overlap(log, extent, later_ns) > std::max(Overlap(log, extent) + kSlackNs, -kSlackNs);
    };
    return log.first.clock != clock_ && LacksZone(log.first) && std::ranges::any_of(zones_ns_, fits_better);
  }

  Clock clock_;
  bool have_steps_;
  std::int64_t begin_ns_ = INT64_MAX;
  std::int64_t end_ns_ = INT64_MIN;
  std::set<std::int64_t> zones_ns_ = {0};
};

// Whether a log may take something from another one.
bool AreUnlike(StampOrder order) {
  ShareScale(order);
  const auto has = [&](const auto& test) {
    return std::ranges::any_of(order.clocks, [&](const auto& one) { return test(one.second); });
  };
  return has([](const StampOrder::Clock& log) { return log.first_ns != log.first.value; }) ||
         (has([](const StampOrder::Clock& log) { return LacksZone(log.first); }) &&
          has([](const StampOrder::Clock& log) { return log.first.zone_minutes.value_or(0) != 0; }));
}

// If the steps have no date, the logs that have one must give it, because their times count too. Returns whether any
// does.
bool TakeDatesFromAnyLog(StampOrder& order) {
  Clock of_steps = Clock::kNumber;
  for (const auto& [path, log] : order.clocks)
    of_steps = log.has_steps ? std::min(of_steps, log.first.clock) : of_steps;
  bool is_taken = false;
  for (auto& [path, log] : order.clocks) {
    if (of_steps >= Clock::kYearless && log.first.clock < of_steps) is_taken = log.has_steps = true;
  }
  return is_taken;
}

}  // namespace

LineTimeScale::Shift LineTimeScale::ShiftOf(const std::string& path, const TimeStamp& first) const {
  if (survey) survey(first);
  if (const auto known = shifts.find(path); known != shifts.end()) return known->second;
  return {.is_doubtful = clock && clock != first.clock && (first.is_cyclic() || TimeStamp{*clock}.is_cyclic())};
}

bool LineTimeScale::moves_a_log() const {
  return std::ranges::any_of(shifts, [](const auto& one) { return one.second.ns != 0 || one.second.is_doubtful; });
}

LineTimeScale FindLineTimeScale(const std::string& folder, const ReaderOptions& options, const IsStep& is_step,
                                bool counts_all_logs) {
  const Result<Logs> logs = ListLogs(folder, options);
  if (!logs.ok() || logs->all.size() < 2) return {};
  StampOrder order;
  for (const Log& log : logs->all) {
    if (const std::optional<TimeStamp> first = IsReadOnce(log.path) ? std::nullopt : FirstStampOf(log))
      order.clocks.emplace(log.path, StampOrder::Clock{*first, first->value});
  }
  const bool are_unlike = AreUnlike(order);
  std::map<std::string, Extent> extents;
  for (const Log& log : logs->all) {
    if (const auto known = order.clocks.find(log.path); are_unlike && known != order.clocks.end())
      extents[log.path] = ScanLog(log, is_step, known->second);
  }
  const bool have_steps = !counts_all_logs || !TakeDatesFromAnyLog(order);
  const std::optional<StampOrder::Clock> origin = ShareScale(order);
  if (!origin || !origin->has_steps) return {};
  LineTimeScale scale{.clock = origin->first.clock};
  if (!are_unlike) return scale;
  CompleteLogs complete(origin->first.clock, have_steps);
  for (const auto& [path, log] : order.clocks) complete.Add(log, extents[path]);
  std::int64_t least_ns = 0;
  for (const auto& [path, log] : order.clocks) {
    LineTimeScale::Shift& shift = scale.shifts[path] = complete.ShiftOf(log, extents[path]);
    const bool counts = log.has_steps || counts_all_logs;
    shift.is_left_alone = shift.is_left_alone && counts;
    if (counts && scale.clock == Clock::kTimeOfDay) least_ns = std::min(least_ns, shift.ns);
  }
  for (auto& [path, shift] : scale.shifts) shift.ns -= least_ns;  // a line before midnight gets no negative time
  return scale;
}

}  // namespace kelpie::trace::file
