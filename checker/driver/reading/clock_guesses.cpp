// The guesses by which the stamps of several logs get one scale.
#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checker/driver/reading/alternatives.h"
#include "checker/driver/reading/second_check.h"
#include "trace/file/log/stamp_doubts.h"
#include "trace/file/log/stamp_order.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

using ClockKind = trace::file::TimeStamp::Clock;
using trace::file::kNsPerDay;
using trace::file::kNsPerMinute;
using trace::file::StampOrder;
using trace::file::StampSpan;
using PathAndClock = std::pair<const std::string, StampOrder::Clock>;

constexpr std::int64_t kHalfHourNs = 30 * kNsPerMinute;

std::int64_t DistanceToHalfHour(std::int64_t duration_ns) {
  const std::int64_t rest_ns = std::abs(duration_ns) % kHalfHourNs;
  return std::min(rest_ns, kHalfHourNs - rest_ns);
}

// Null unless the verdicts rest on an order of several logs by their stamps.
const StampOrder* OrderOfSeveralLogs(const LogSurvey& survey, const Attempt& attempt) {
  const StampOrder* const order = attempt.input->reading().lanes.reader.stamp_order.get();
  const bool is_usable = order != nullptr && order->clocks.size() > 1;
  return is_usable && survey.may_check_again() ? order : nullptr;
}

// The log with steps and that kind of clock which begins first, or null.
const PathAndClock* FirstLogOf(const StampOrder& order, ClockKind kind) {
  const PathAndClock* first = nullptr;
  for (const PathAndClock& log : order.clocks) {
    const auto& [path, clock] = log;
    if (clock.has_steps && clock.first.clock == kind && (first == nullptr || clock.first_ns < first->second.first_ns))
      first = &log;
  }
  return first;
}

// Of the logs with steps, by their paths. It reads them whole.
std::map<std::string, StampSpan> FindSpans(const std::vector<trace::file::Log>& logs, const StampOrder& order) {
  std::map<std::string, StampSpan> spans;
  for (const trace::file::Log& log : logs) {
    const auto clock = order.clocks.find(log.path);
    if (clock != order.clocks.end() && clock->second.has_steps) spans[log.path] = FindSpan(log, clock->second);
  }
  return spans;
}

// A violation of concurrent logs holds whatever their stamps say.
bool MayMend(const StampOrder& order, const Attempt& attempt) {
  return order.sorts_lines && HasResult(attempt, ViolatesByOrder);
}

// `may_doubt_pass`: the shifted logs overlap more, so they are as plausible as the first reading.
Alternative WithShiftedLogs(const Attempt& attempt, StampOrder order, trace::Doubt doubt, bool may_doubt_pass) {
  const bool may_mend = MayMend(order, attempt);
  return {InStampOrder(attempt.input->corrected_reading(), std::move(order)), std::move(doubt),
          [=](std::size_t, const refine::CheckResult& result, const refine::CheckResult& other) {
            return ViolatesByOrder(result) ? may_mend && Conforms(other) : may_doubt_pass && Conforms(result);
          }};
}

// The whole days by which a log must move to overlap `longest` most. It stays unless it gains over half an hour, and is
// then within half an hour of `longest`.
std::int64_t BestDayShift(const StampSpan& log, const StampSpan& longest) {
  const std::int64_t to_end_ns = (longest.end_ns - log.end_ns) / kNsPerDay * kNsPerDay;
  const auto overlap = [&](std::int64_t shift_ns) { return log.OverlapWith(longest, shift_ns); };
  const std::int64_t best_ns =
      std::ranges::max(std::array{to_end_ns, to_end_ns - kNsPerDay, to_end_ns + kNsPerDay}, {}, overlap);
  return overlap(best_ns) > std::max(overlap(0) + kHalfHourNs, -kHalfHourNs) ? best_ns : 0;
}

}  // namespace

std::optional<Alternative> InOneZone(LogSurvey& survey, const Attempt& attempt) {
  constexpr std::int64_t kHalfHoursMax = 28;
  const StampOrder* const own = OrderOfSeveralLogs(survey, attempt);
  if (own == nullptr) return std::nullopt;
  const PathAndClock* const first_local = FirstLogOf(*own, ClockKind::kLocal);
  const PathAndClock* const first_zoned = FirstLogOf(*own, ClockKind::kUtc);
  if (first_local == nullptr || first_zoned == nullptr) return std::nullopt;
  StampSpan local{first_local->second.first_ns, first_local->second.first_ns};
  StampSpan zoned{first_zoned->second.first_ns, first_zoned->second.first_ns};
  auto find_ends = [&, is_done = false]() mutable {
    if (std::exchange(is_done, true)) return;
    for (const auto& [path, span] : FindSpans(survey.Logs(*attempt.input), *own)) {
      const ClockKind kind = own->clocks.at(path).first.clock;
      if (kind == ClockKind::kLocal) local.end_ns = std::max(local.end_ns, span.end_ns);
      if (kind == ClockKind::kUtc) zoned.end_ns = std::max(zoned.end_ns, span.end_ns);
    }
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
  if (!MayMend(*own, attempt) && !HasResult(attempt, Conforms)) return std::nullopt;
  find_ends();
  const bool overlaps_more = local.OverlapWith(zoned, shift_ns) > std::max<std::int64_t>(local.OverlapWith(zoned), -1);
  if (!MayMend(*own, attempt) && !overlaps_more) return std::nullopt;
  StampOrder order = *own;
  for (auto& [path, clock] : order.clocks) clock.first_ns += clock.first.clock == ClockKind::kLocal ? shift_ns : 0;
  const std::int64_t taken_ns = first_local->second.first.value - first_local->second.first_ns;
  trace::Doubt doubt(trace::DoubtKind::kStampOrder, {.file = first_local->first},
                     "the stamps of this log have no zone, unlike those of others, and were taken as " +
                         trace::file::ZoneText(taken_ns / kNsPerMinute) + "; as " +
                         trace::file::ZoneText((taken_ns - shift_ns) / kNsPerMinute));
  doubt.cure = R"(log the zone, or append it to the `time` of LogFields, as in event.ts \o " +01:00")";
  return WithShiftedLogs(attempt, std::move(order), std::move(doubt), overlaps_more);
}

std::optional<Alternative> OnAnotherDay(LogSurvey& survey, const Attempt& attempt) {
  const StampOrder* const own = OrderOfSeveralLogs(survey, attempt);
  if (own == nullptr || FirstLogOf(*own, ClockKind::kTimeOfDay) == nullptr) return std::nullopt;
  StampSpan beginnings;
  for (const auto& [path, clock] : own->clocks) {
    if (clock.has_steps) beginnings.Add({clock.first_ns, clock.first_ns});
  }
  // Logs more often begin an hour or two apart than almost a day, so a pass of such logs stands.
  constexpr std::int64_t kNearNs = 4 * kHalfHourNs;
  const bool may_doubt_pass = beginnings.end_ns - beginnings.begin_ns > kNearNs && HasResult(attempt, Conforms);
  if (!MayMend(*own, attempt) && !may_doubt_pass) return std::nullopt;
  const std::map<std::string, StampSpan> spans = FindSpans(survey.Logs(*attempt.input), *own);
  const auto has_date = [&](const std::string& path) {
    return own->clocks.at(path).first.clock != ClockKind::kTimeOfDay;
  };
  StampSpan longest;  // of the logs with dates together, or else of one log
  for (const auto& [path, span] : spans) {
    if (has_date(path)) longest.Add(span);
  }
  const auto duration = [](const auto& log) { return log.second.end_ns - log.second.begin_ns; };
  if (longest.end_ns == INT64_MIN && !spans.empty()) longest = std::ranges::max_element(spans, {}, duration)->second;
  StampOrder order = *own;
  std::optional<trace::Doubt> doubt;
  for (const auto& [path, span] : spans) {
    const std::int64_t shift_ns = has_date(path) ? 0 : BestDayShift(span, longest);
    order.clocks.at(path).first_ns += shift_ns;
    if (shift_ns == 0 || doubt) continue;
    doubt.emplace(trace::DoubtKind::kMissingDate, trace::Place{.file = path},
                  "the stamps of this log have no date, and it was taken to begin within 12 hours of the other logs; "
                  "on the day that fits their times best");
    doubt->cure = "log the date";
  }
  if (!doubt) return std::nullopt;
  return WithShiftedLogs(attempt, std::move(order), std::move(*doubt), may_doubt_pass);
}

std::optional<Alternative> WithLooserStamps(LogSurvey& survey, const Attempt& attempt) {
  const trace::file::ReaderOptions& reader = attempt.input->reading().lanes.reader;
  if (!reader.stamp_order || !reader.stamp_order->sorts_lines || !survey.may_check_again() ||
      !HasResult(attempt, ViolatesByOrder))
    return std::nullopt;
  const trace::file::LateLines& late = *reader.late_lines;
  StampOrder order = *reader.stamp_order;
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
