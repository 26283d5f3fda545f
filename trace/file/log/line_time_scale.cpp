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
using Fit = LineTimeScale::Fit;

// The stamp that LineTime reads need not be the one that orders its line, so the reader is asked for it.
std::optional<TimeStamp> FirstStampOf(const Log& log) {
  std::optional<TimeStamp> first;
  ReaderOptions options = SurveyOptions(log.options, [](const TimeStamp&) {});
  options.line_time_scale = std::make_shared<const LineTimeScale>(
      LineTimeScale{.survey = [&first](const TimeStamp& stamp) { first = stamp; }});
  Result<TraceReader> reader = TraceReader::Open(log.path, options);
  LocatedEvent line;
  for (std::uint64_t count = 0; !first && count < options.log_limits.origin_lines_max && TryNext(reader, line);)
    ++count;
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

std::int64_t PeriodOf(const TimeStamp& stamp) { return stamp.clock == Clock::kTimeOfDay ? kNsPerDay : 366 * kNsPerDay; }

bool TakesDate(const StampOrder::Clock& log) {
  return log.first.is_cyclic() && std::abs(log.first_ns - log.first.value) > PeriodOf(log.first) / 2;
}

// The logs from which the others take what they lack.
class CompleteLogs {
 public:
  // `only_give_dates`: they have no steps, but LineTime is read in them.
  CompleteLogs(Clock clock, bool only_give_dates) : clock_(clock), only_give_dates_(only_give_dates) {}

  void Add(const StampOrder::Clock& log, const Extent& extent) {
    if (!log.has_steps || log.first.clock != clock_ || TakesDate(log)) return;
    span_.Add({log.first_ns, log.first_ns + extent.duration_ns});
    zones_ns_.insert(extent.zones_ns.begin(), extent.zones_ns.end());
  }

  [[nodiscard]] LineTimeScale::Shift ShiftOf(const StampOrder::Clock& log, const Extent& extent) const {
    const std::int64_t shift_ns = log.first_ns - log.first.value;
    const bool is_doubtful = HasOtherDate(log, extent) || HasOtherZone(log, extent);
    // A log without steps may be left from another day, and must then pass no deadline.
    if (!log.has_steps && (is_doubtful || (TakesDate(log) && Overlap(log, extent) < -kSlackNs)))
      return {.fit = Fit::kUnrelated};
    // Ticks before the first step decide nothing.
    if (only_give_dates_ && log.first_ns > span_.end_ns && !HasOtherZone(log, extent)) return {shift_ns};
    if (!is_doubtful) return {shift_ns};
    return {log.first.clock == clock_ ? 0 : shift_ns, Fit::kDoubtful};
  }

 private:
  static constexpr std::int64_t kSlackNs = 15 * kNsPerMinute;

  // Negative for a gap between these logs and that one, if it is moved by `later_ns`.
  [[nodiscard]] std::int64_t Overlap(const StampOrder::Clock& log, const Extent& extent,
                                     std::int64_t later_ns = 0) const {
    return StampSpan{log.first_ns, log.first_ns + extent.duration_ns}.OverlapWith(span_, later_ns);
  }

  // The log is far from these, or the next day or year fits them as well.
  [[nodiscard]] bool HasOtherDate(const StampOrder::Clock& log, const Extent& extent) const {
    constexpr std::int64_t kNearShare = 24;  // an hour of a day, or half a month of a year
    const std::int64_t period_ns = PeriodOf(log.first);
    const std::int64_t overlap_ns = Overlap(log, extent);
    const std::int64_t other_ns = std::max(Overlap(log, extent, -period_ns), Overlap(log, extent, period_ns));
    return TakesDate(log) && (overlap_ns < -period_ns / kNearShare || other_ns > overlap_ns - kSlackNs);
  }

  // Another zone of these logs fits better.
  [[nodiscard]] bool HasOtherZone(const StampOrder::Clock& log, const Extent& extent) const {
    const auto fits_better = [&](std::int64_t zone_ns) {
      const std::int64_t later_ns =
          TimeBetween(0, {Clock::kTimeOfDay, (log.first.value - log.first_ns - zone_ns) % kNsPerDay});
      return Overlap(log, extent, later_ns) > std::max(Overlap(log, extent) + kSlackNs, -kSlackNs);
    };
    return log.first.clock != clock_ && log.first.lacks_zone() && std::ranges::any_of(zones_ns_, fits_better);
  }

  Clock clock_;
  bool only_give_dates_;
  StampSpan span_;
  std::set<std::int64_t> zones_ns_ = {0};
};

// Whether a log may take something from another one.
bool HasMixedClocks(StampOrder order) {
  ShareScale(order);
  const auto has = [&](const auto& test) {
    return std::ranges::any_of(order.clocks, [&](const auto& one) { return test(one.second); });
  };
  return has([](const StampOrder::Clock& log) { return log.first_ns != log.first.value; }) ||
         (has([](const StampOrder::Clock& log) { return log.first.lacks_zone(); }) &&
          has([](const StampOrder::Clock& log) { return log.first.zone_minutes.value_or(0) != 0; }));
}

// If the steps have no date, the logs that have one must give it, because their times count too. ShareScale takes it
// only from a log with steps, so they get that mark. Returns whether any does.
bool MarkDatedLogs(StampOrder& order) {
  Clock of_steps = Clock::kNumber;
  for (const auto& [path, log] : order.clocks)
    of_steps = log.has_steps ? std::min(of_steps, log.first.clock) : of_steps;
  bool is_marked = false;
  for (auto& [path, log] : order.clocks) {
    if (of_steps >= Clock::kYearless && log.first.clock < of_steps) is_marked = log.has_steps = true;
  }
  return is_marked;
}

}  // namespace

LineTimeScale::Shift LineTimeScale::ShiftOf(const std::string& path, const TimeStamp& first) const {
  if (survey) survey(first);
  if (const auto known = shifts.find(path); known != shifts.end()) return known->second;
  const bool lacks_date = clock && clock != first.clock && (first.is_cyclic() || TimeStamp{*clock}.is_cyclic());
  return {.fit = lacks_date ? Fit::kDoubtful : Fit::kCertain};
}

bool LineTimeScale::shifts_any_log() const {
  return std::ranges::any_of(shifts,
                             [](const auto& one) { return one.second.ns != 0 || one.second.fit == Fit::kDoubtful; });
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
  const bool is_mixed = HasMixedClocks(order);
  std::map<std::string, Extent> extents;
  for (const Log& log : logs->all) {
    if (const auto known = order.clocks.find(log.path); is_mixed && known != order.clocks.end())
      extents[log.path] = ScanLog(log, is_step, known->second);
  }
  const bool has_marked_logs = counts_all_logs && MarkDatedLogs(order);
  LineTimeScale scale{.clock = ShareScale(order)};
  if (!scale.clock || !is_mixed) return scale;
  CompleteLogs complete(*scale.clock, has_marked_logs);
  for (const auto& [path, log] : order.clocks) complete.Add(log, extents[path]);
  std::int64_t least_ns = 0;
  for (const auto& [path, log] : order.clocks) {
    LineTimeScale::Shift& shift = scale.shifts[path] = complete.ShiftOf(log, extents[path]);
    const bool counts = log.has_steps || counts_all_logs;
    if (!counts) shift.fit = Fit::kCertain;  // nothing reads its times
    if (counts && scale.clock == Clock::kTimeOfDay) least_ns = std::min(least_ns, shift.ns);
  }
  for (auto& [path, shift] : scale.shifts) shift.ns -= least_ns;  // a line before midnight gets no negative time
  return scale;
}

}  // namespace kelpie::trace::file
