#include "trace/file/log/line_time_scale.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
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

bool HasSteps(const Log& log, const IsStep& is_step) {
  Result<TraceReader> reader = TraceReader::Open(log.path, SurveyOptions(log.options, [](const TimeStamp&) {}));
  for (LocatedEvent line; TryNext(reader, line);) {
    if (is_step(line)) return true;
  }
  return false;
}

// The nearest day is plausible only for logs that begin within an hour. Logs that all lack their year must begin within
// half a month to be on both sides of a new year. Otherwise logs with the same form of stamps stay as they are written.
LineTimeScale::Shift ShiftTo(const StampOrder::Clock& origin, const StampOrder::Clock& log) {
  constexpr std::int64_t kPartsOfPeriod = 24;
  const std::int64_t shift_ns = log.first_ns - log.first.value;
  const bool has_day = log.first.clock != Clock::kTimeOfDay;
  const bool is_like_origin = log.first.clock == origin.first.clock;
  const std::int64_t period_ns = has_day ? 366 * kNsPerDay : kNsPerDay;
  const bool is_doubtful = (is_like_origin || !has_day) && std::abs(shift_ns) > period_ns / 2 &&
                           std::abs(log.first_ns - origin.first_ns) > period_ns / kPartsOfPeriod;
  return {is_doubtful && is_like_origin ? 0 : shift_ns, is_doubtful && log.has_steps};
}

LineTimeScale ScaleOf(StampOrder order) {
  const std::optional<StampOrder::Clock> origin = ShareScale(order);
  if (!origin) return {};
  LineTimeScale scale{.clock = origin->first.clock};
  std::int64_t least_ns = 0;
  for (const auto& [path, log] : order.clocks) {
    const std::int64_t shift_ns = (scale.shifts[path] = ShiftTo(*origin, log)).ns;
    if (log.has_steps && scale.clock == Clock::kTimeOfDay) least_ns = std::min(least_ns, shift_ns);
  }
  for (auto& [path, shift] : scale.shifts) shift.ns -= least_ns;  // a step before midnight gets no negative time
  return scale;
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

LineTimeScale FindLineTimeScale(const std::string& folder, const ReaderOptions& options, const IsStep& is_step) {
  const Result<Logs> logs = ListLogs(folder, options);
  if (!logs.ok() || logs->all.size() < 2) return {};
  StampOrder order;
  for (const Log& log : logs->all) {
    if (const std::optional<TimeStamp> first = IsReadOnce(log.path) ? std::nullopt : FirstStampOf(log))
      order.clocks.emplace(log.path, StampOrder::Clock{*first, first->value});
  }
  if (LineTimeScale scale = ScaleOf(order); !scale.moves_a_log() || !is_step) return scale;
  for (const Log& log : logs->all) {
    if (const auto known = order.clocks.find(log.path); known != order.clocks.end())
      known->second.has_steps = HasSteps(log, is_step);
  }
  return ScaleOf(std::move(order));
}

}  // namespace kelpie::trace::file
