// The guesses by which the stamps of several logs get one scale.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <utility>
#include <vector>

#include "checker/driver/reading/alternatives.h"
#include "checker/driver/reading/second_check.h"
#include "trace/file/log/file_times.h"
#include "trace/file/log/stamp_doubts.h"
#include "trace/file/trace_reader.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

using ClockKind = trace::file::TimeStamp::Clock;
using trace::file::kNsPerMinute;

constexpr std::int64_t kHalfHourNs = 30 * kNsPerMinute;

std::int64_t DistanceToHalfHour(std::int64_t duration_ns) {
  const std::int64_t rest_ns = std::abs(duration_ns) % kHalfHourNs;
  return std::min(rest_ns, kHalfHourNs - rest_ns);
}

// Null unless the verdicts rest on an order of several logs by their stamps.
const trace::file::StampOrder* OrderOfSeveralLogs(const LogSurvey& survey, const Attempt& attempt) {
  const trace::file::StampOrder* const order = attempt.input->reading().lanes.reader.stamp_order.get();
  const bool is_usable = order != nullptr && order->clocks.size() > 1;
  return is_usable && survey.may_check_again() ? order : nullptr;
}

// The time that the logs with steps and one kind of clock cover.
struct ClockSpan {
  std::string first_log;  // empty: there is none
  std::int64_t begin_ns = INT64_MAX;
  std::int64_t end_ns = INT64_MIN;

  [[nodiscard]] std::int64_t OverlapWith(const ClockSpan& other, std::int64_t shift_ns) const {
    return std::min(end_ns + shift_ns, other.end_ns) - std::max(begin_ns + shift_ns, other.begin_ns);
  }
};

ClockSpan BeginningOf(const trace::file::StampOrder& order, ClockKind kind) {
  ClockSpan span;
  for (const auto& [path, clock] : order.clocks) {
    if (clock.has_steps && clock.first.clock == kind && clock.first_ns < span.begin_ns) span = {path, clock.first_ns};
  }
  return span;
}

// A declared time may stand anywhere in its line, so only the reader finds it.
std::int64_t LastTimeOf(const trace::file::Log& log) {
  std::int64_t last_ns = INT64_MIN;
  trace::Result<trace::file::TraceReader> reader = trace::file::TraceReader::Open(log.path, log.options);
  for (trace::file::LocatedEvent line; TryNext(reader, line);) last_ns = std::max(last_ns, line.time.value_or(last_ns));
  return last_ns;
}

void FindEnd(const std::vector<trace::file::Log>& logs, const trace::file::StampOrder& order, ClockKind kind,
             ClockSpan& span) {
  for (const trace::file::Log& log : logs) {
    const auto clock = order.clocks.find(log.path);
    if (clock == order.clocks.end() || !clock->second.has_steps || clock->second.first.clock != kind) continue;
    if (order.stated_clock) {
      span.end_ns = std::max({span.end_ns, clock->second.first_ns, LastTimeOf(log)});
      continue;
    }
    trace::file::FileTimes::Parts parts = log.options.log.later_parts;
    parts.insert(parts.begin(), log.path);
    const std::int64_t duration_ns = trace::file::FileTimes(log.options).DurationOf(parts, clock->second.first);
    span.end_ns = std::max(span.end_ns, clock->second.first_ns + duration_ns);
  }
}

}  // namespace

std::optional<Alternative> InOneZone(LogSurvey& survey, const Attempt& attempt) {
  constexpr std::int64_t kHalfHoursMax = 28;
  const trace::file::StampOrder* const own = OrderOfSeveralLogs(survey, attempt);
  if (own == nullptr) return std::nullopt;
  ClockSpan local = BeginningOf(*own, ClockKind::kLocal);
  ClockSpan zoned = BeginningOf(*own, ClockKind::kUtc);
  if (local.first_log.empty() || zoned.first_log.empty()) return std::nullopt;
  const auto find_ends = [&] {
    if (local.end_ns != INT64_MIN) return;
    FindEnd(survey.Logs(*attempt.input), *own, ClockKind::kLocal, local);
    FindEnd(survey.Logs(*attempt.input), *own, ClockKind::kUtc, zoned);
  };
  std::int64_t lead_ns = local.begin_ns - zoned.begin_ns;
  // A server may idle before one of its logs begins, and then the ends of the logs show the zone better.
  if (DistanceToHalfHour(lead_ns) > kNsPerMinute) {
    find_ends();
    if (DistanceToHalfHour(local.end_ns - zoned.end_ns) <= kNsPerMinute) lead_ns = local.end_ns - zoned.end_ns;
  }
  const std::int64_t half_hours = (std::abs(lead_ns) + kHalfHourNs / 2) / kHalfHourNs;
  if (half_hours == 0 || half_hours > kHalfHoursMax) return std::nullopt;
  const std::int64_t shift_ns = (lead_ns < 0 ? half_hours : -half_hours) * kHalfHourNs;
  // A violation of concurrent logs holds whatever their stamps say.
  const bool may_mend = own->sorts_lines && HasResult(attempt, ViolatesByOrder);
  if (!may_mend && !HasResult(attempt, Conforms)) return std::nullopt;
  find_ends();
  const bool overlaps_more =
      local.OverlapWith(zoned, shift_ns) > std::max<std::int64_t>(local.OverlapWith(zoned, 0), -1);
  if (!may_mend && !overlaps_more) return std::nullopt;
  trace::file::StampOrder order = *own;
  for (auto& [path, clock] : order.clocks) clock.first_ns += clock.first.clock == ClockKind::kLocal ? shift_ns : 0;
  const trace::file::StampOrder::Clock& first = own->clocks.at(local.first_log);
  const std::int64_t taken_ns = first.first.value - first.first_ns;
  trace::Doubt doubt(trace::DoubtKind::kStampOrder, {.file = local.first_log},
                     "the stamps of this log have no zone, unlike those of others, and were taken as " +
                         trace::file::ZoneText(taken_ns / kNsPerMinute) + "; as " +
                         trace::file::ZoneText((taken_ns - shift_ns) / kNsPerMinute));
  doubt.cure = R"(log the zone, or append it to the `time` of LogFields, as in event.ts \o " +01:00")";
  return Alternative{InStampOrder(attempt.input->corrected_reading(), std::move(order)), std::move(doubt),
                     [=](std::size_t, const refine::CheckResult& result, const refine::CheckResult& other) {
                       return ViolatesByOrder(result) ? may_mend && Conforms(other) : overlaps_more && Conforms(result);
                     }};
}

std::optional<Alternative> WithLooserStamps(LogSurvey& survey, const Attempt& attempt) {
  const trace::file::ReaderOptions& reader = attempt.input->reading().lanes.reader;
  if (!reader.stamp_order || !reader.stamp_order->sorts_lines || !survey.may_check_again() ||
      !HasResult(attempt, ViolatesByOrder))
    return std::nullopt;
  const trace::file::LateLines& late = *reader.late_lines;
  trace::file::StampOrder order = *reader.stamp_order;
  order.unordered_ties = late.newest_first;
  order.blurs_repeated_hours = late.in_repeated_hour && late.lateness_ns >= kNsPerMinute;
  if (order.unordered_ties.empty() && !order.blurs_repeated_hours) return std::nullopt;
  trace::Doubt doubt =
      order.unordered_ties.empty()
          ? trace::Doubt(trace::DoubtKind::kGuessedDate, late.in_repeated_hour.value_or(trace::Place()),
                         "this stamp has no zone, and its hour happens twice where summer time ends on that day; if "
                         "the stamps of such an hour order nothing,")
          : trace::Doubt(trace::DoubtKind::kRunsBackwards, {.file = *late.newest_first.begin()},
                         "this log has its newest lines first; in another order of its lines with equal stamps");
  return WithMoreOrders(InStampOrder(attempt.input->corrected_reading(), std::move(order)), std::move(doubt));
}

}  // namespace kelpie::driver
