// The guesses by which the stamps of several logs get one scale.
#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "checker/driver/reading/alternatives.h"
#include "checker/driver/reading/second_check.h"
#include "trace/file/log/line_time.h"
#include "trace/file/log/stamp_doubts.h"
#include "trace/file/log/stamp_order.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::driver {

namespace {

using ClockKind = trace::file::TimeStamp::Clock;
using trace::file::kNsPerDay;
using trace::file::kNsPerMinute;
using trace::file::StampOrder;
using trace::file::StampSpan;
using trace::file::TimeStamp;
using PathAndClock = std::pair<const std::string, StampOrder::Clock>;

constexpr std::int64_t kHalfHourNs = 30 * kNsPerMinute;

// To the nearest multiple of the period.
std::int64_t DistanceTo(std::int64_t period_ns, std::int64_t duration_ns) {
  const std::int64_t rest_ns = std::abs(duration_ns) % period_ns;
  return std::min(rest_ns, period_ns - rest_ns);
}

bool LacksDate(const TimeStamp& stamp) { return stamp.clock == ClockKind::kTimeOfDay; }

// Null unless the verdicts rest on an order of several logs by their stamps.
const StampOrder* OrderOfSeveralLogs(const LogSurvey& survey, const Attempt& attempt) {
  const StampOrder* const order = attempt.input->reading().lanes.reader.stamp_order.get();
  const bool is_usable = order != nullptr && order->clocks.size() > 1;
  return is_usable && survey.may_check_again() ? order : nullptr;
}

// The log with steps and that kind of stamps which begins first, or null.
const PathAndClock* FirstLogOf(const StampOrder& order, const auto& is_of_kind) {
  const PathAndClock* first = nullptr;
  for (const PathAndClock& log : order.clocks) {
    const auto& [path, clock] = log;
    if (clock.has_steps && is_of_kind(clock.first) && (first == nullptr || clock.first_ns < first->second.first_ns))
      first = &log;
  }
  return first;
}

// Of the logs with steps, by their paths. It reads them whole.
std::map<std::string, StampSpan> FindSpans(const std::vector<trace::file::Log>& logs, const StampOrder& order) {
  std::map<std::string, StampSpan> spans;
  for (trace::file::Log log : logs) {
    log.options.wait = nullptr;
    const auto clock = order.clocks.find(log.path);
    if (clock != order.clocks.end() && clock->second.has_steps) spans[log.path] = FindSpan(log, clock->second);
  }
  return spans;
}

// A violation of concurrent logs holds whatever their stamps say.
bool MayMend(const StampOrder& order, const Attempt& attempt) {
  return (order.sorts_lines || order.is_declared) && HasResult(attempt, ViolatesByOrder);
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

// The time that the logs without a zone cover, beside that of the logs with one. Only logs with steps count.
class MixedZones {
 public:
  // The arguments outlive the object.
  MixedZones(LogSurvey& survey, const TraceInput& input, const StampOrder& order)
      : survey_(survey), input_(input), order_(order) {}

  // The other methods require this.
  [[nodiscard]] bool has_both_kinds() const { return first_local_ != nullptr && first_zoned_ != nullptr; }

  // The whole half hours that bring the logs without a zone to the others.
  [[nodiscard]] std::int64_t LikelyShift() {
    constexpr std::int64_t kHalfHoursMax = 28;
    std::int64_t lead_ns = begin_lead_ns();
    // A server may idle before one of its logs begins, and then the ends of the logs show the zone better.
    if (DistanceTo(kHalfHourNs, lead_ns) > kNsPerMinute && DistanceTo(kHalfHourNs, EndLead()) <= kNsPerMinute)
      lead_ns = EndLead();
    const std::int64_t half_hours = (std::abs(lead_ns) + kHalfHourNs / 2) / kHalfHourNs;
    return half_hours > kHalfHoursMax ? 0 : (lead_ns < 0 ? half_hours : -half_hours) * kHalfHourNs;
  }

  [[nodiscard]] bool OverlapMore(std::int64_t shift_ns) {
    const Spans& spans = FindAllSpans();
    return spans.local.OverlapWith(spans.zoned, shift_ns) >
           std::max<std::int64_t>(spans.local.OverlapWith(spans.zoned), -1);
  }

  [[nodiscard]] std::vector<std::string> LocalPaths() const {
    std::vector<std::string> paths;
    for (const auto& [path, clock] : order_.clocks) {
      if (clock.has_steps && clock.first.lacks_zone()) paths.push_back(path);
    }
    return paths;
  }

  // Those whose times do not confirm that shift. Each log may come from another machine.
  [[nodiscard]] std::vector<std::string> FindUnconfirmed(std::int64_t shift_ns) {
    std::vector<std::string> paths = LocalPaths();
    std::erase_if(paths, [&](const std::string& path) { return Confirms(path, shift_ns); });
    return paths;
  }

  // `shift_ns`: as LikelyShift gives it.
  [[nodiscard]] std::int64_t ZoneMinutes(std::int64_t shift_ns) const {
    const StampOrder::Clock& clock = first_local_->second;
    std::int64_t zone_ns = clock.first.value - clock.first_ns;
    if (clock.first.is_cyclic()) zone_ns = trace::file::TimeBetween(0, {ClockKind::kTimeOfDay, zone_ns % kNsPerDay});
    return (zone_ns - shift_ns) / kNsPerMinute;
  }
  [[nodiscard]] std::string ZoneText(std::int64_t shift_ns) const {
    return trace::file::ZoneText(ZoneMinutes(shift_ns));
  }

  // Its proposal is the offset of the zone that `shift_ns` stands for. Requires: `paths` is not empty.
  [[nodiscard]] trace::Doubt DoubtOf(std::span<const std::string> paths, std::int64_t shift_ns,
                                     const std::string& rest) const {
    const std::string others = paths.size() > 1 ? " and of " + trace::JoinedAtMost(paths.subspan(1), 3) : "";
    const std::int64_t minutes = ZoneMinutes(shift_ns);
    const auto two_digits = [](std::int64_t number) { return std::to_string(100 + std::abs(number)).substr(1); };
    trace::Doubt doubt(trace::DoubtKind::kMissingZone, {.file = paths.front()},
                       "the stamps of this log" + others + " have no zone, unlike those of others, and were taken as " +
                           ZoneText(0) + rest);
    doubt.proposal = (minutes < 0 ? "-" : "+") + two_digits(minutes / 60) + ":" + two_digits(minutes % 60);
    return doubt;
  }

 private:
  struct Spans {
    StampSpan local;
    StampSpan zoned;
    std::map<std::string, StampSpan> by_path;
  };

  [[nodiscard]] std::int64_t begin_lead_ns() const {
    return first_local_->second.first_ns - first_zoned_->second.first_ns;
  }

  // Of the logs from their first steps on. The first call reads them whole.
  [[nodiscard]] const Spans& FindAllSpans() {
    if (spans_) return *spans_;
    const std::int64_t local_ns = first_local_->second.first_ns;
    const std::int64_t zoned_ns = first_zoned_->second.first_ns;
    Spans spans{{local_ns, local_ns}, {zoned_ns, zoned_ns}, FindSpans(survey_.Logs(input_), order_)};
    for (auto& [path, span] : spans.by_path) {
      const StampOrder::Clock& clock = order_.clocks.at(path);
      span.begin_ns = clock.first_ns;
      (clock.first.lacks_zone() ? spans.local : spans.zoned).Add(span);
    }
    return spans_.emplace(std::move(spans));
  }

  [[nodiscard]] std::int64_t EndLead() { return FindAllSpans().local.end_ns - FindAllSpans().zoned.end_ns; }

  [[nodiscard]] bool Confirms(const std::string& path, std::int64_t shift_ns) {
    // A log without dates may lie on another day. Some other shift too often fits one end by chance.
    const auto are_together = [shift_ns](std::int64_t one_ns, std::int64_t other_ns) {
      return shift_ns == 0 && DistanceTo(kNsPerDay, one_ns - other_ns) <= kNsPerMinute;
    };
    if (are_together(order_.clocks.at(path).first_ns, first_zoned_->second.first_ns)) return true;
    const Spans& spans = FindAllSpans();
    const auto own = spans.by_path.find(path);
    if (own == spans.by_path.end()) return false;
    // The overlap is concave in the shift, so a shift that beats its neighbours beats all others.
    const auto overlap = [&](std::int64_t more_ns) { return own->second.OverlapWith(spans.zoned, shift_ns + more_ns); };
    return are_together(own->second.end_ns, spans.zoned.end_ns) ||
           overlap(0) > std::max(overlap(-kHalfHourNs), overlap(kHalfHourNs));
  }

  LogSurvey& survey_;
  const TraceInput& input_;
  const StampOrder& order_;
  const PathAndClock* first_local_ = FirstLogOf(order_, std::mem_fn(&TimeStamp::lacks_zone));
  const PathAndClock* first_zoned_ =
      FirstLogOf(order_, [](const TimeStamp& stamp) { return stamp.has_unit() && !stamp.lacks_zone(); });
  std::optional<Spans> spans_;
};

// The user has thereby confirmed the zone that Kelpie takes.
bool AcceptsMissingZone(const LogSurvey& survey) {
  return trace::IsAccepted(survey.options().accepted_doubts, trace::DoubtCode(trace::DoubtKind::kMissingZone));
}

// Whether InOneZone can check the log in another zone. OnAnotherDay moves the logs without dates.
bool MayTryOtherZone(const LogSurvey& survey, const Attempt& attempt) {
  const StampOrder* const own = OrderOfSeveralLogs(survey, attempt);
  return own != nullptr && FirstLogOf(*own, LacksDate) == nullptr && !AcceptsMissingZone(survey);
}

// The stamps on which a result may rest. A followed folder may have had few lines when its order was found.
std::optional<StampOrder> FindUsedStamps(LogSurvey& survey, const Attempt& attempt, bool reads_line_time) {
  const StampOrder* const own = attempt.input->reading().lanes.reader.stamp_order.get();
  if (own != nullptr && !survey.options().follow) return *own;
  const bool is_used = own != nullptr || reads_line_time || attempt.input->is_order_guessed();
  return is_used ? attempt.input->FindStampOrder(survey.path()) : std::nullopt;
}

bool ReadsLineTime(const trace::file::ReaderOptions& reader) {
  return reader.reads_field && reader.reads_field(std::string(trace::file::kLineTimeField));
}

// A late line looks like the end of summer time, and a log that is silent around a true change lies an hour off.
void DoubtRepeatedHour(const LogSurvey& survey, Attempt& attempt) {
  const trace::file::ReaderOptions& reader = attempt.input->reading().lanes.reader;
  if (!reader.late_lines || !reader.late_lines->has_repeated_hour) return;
  const trace::Doubt doubt(trace::DoubtKind::kGuessedDate, reader.late_lines->in_repeated_hour.value_or(trace::Place()),
                           "this stamp has no zone, and a later one goes back by over 30 minutes; Kelpie took that "
                           "for the end of summer time, and added an hour to the rest of its log");
  for (report::CheckCase& c : attempt.cases) {
    // WithLooserStamps has tested the other orders of a whole check, but no other times.
    const bool may_be_false =
        ReadsLineTime(reader) ? Violates(c.result) : !survey.may_check_again() && ViolatesByOrder(c.result);
    if (Conforms(c.result) || may_be_false) c.result.AddDoubt(doubt);
  }
}

}  // namespace

std::optional<Alternative> InOneZone(LogSurvey& survey, const Attempt& attempt) {
  if (!MayTryOtherZone(survey, attempt)) return std::nullopt;
  const StampOrder* const own = OrderOfSeveralLogs(survey, attempt);
  MixedZones zones(survey, *attempt.input, *own);
  if (!zones.has_both_kinds() || (!MayMend(*own, attempt) && !HasResult(attempt, Conforms))) return std::nullopt;
  const std::int64_t shift_ns = zones.LikelyShift();
  if (shift_ns == 0 || (!MayMend(*own, attempt) && !zones.OverlapMore(shift_ns))) return std::nullopt;
  StampOrder order = *own;
  for (auto& [path, clock] : order.clocks) clock.first_ns += clock.first.lacks_zone() ? shift_ns : 0;
  trace::Doubt doubt = zones.DoubtOf(zones.LocalPaths(), shift_ns, "; as " + zones.ZoneText(shift_ns));
  Alternative other = WithShiftedLogs(attempt, std::move(order), std::move(doubt), zones.OverlapMore(shift_ns));
  if (!MayMend(*own, attempt) || !zones.OverlapMore(shift_ns)) return other;
  other.counts = nullptr;  // also if it is not decided
  other.is_likelier = !zones.FindUnconfirmed(0).empty();
  return other;
}

void DoubtUnknownZone(LogSurvey& survey, Attempt& attempt) {
  DoubtRepeatedHour(survey, attempt);
  const CheckOptions& options = survey.options();
  if (!survey.is_folder() || options.maps.empty() || options.at > 0 || !HasResult(attempt, IsDecided)) return;
  const trace::file::ReaderOptions& reader = attempt.input->reading().lanes.reader;
  const bool reads_line_time = ReadsLineTime(reader);
  const bool may_mend = reads_line_time || (reader.stamp_order && MayMend(*reader.stamp_order, attempt));
  if (!may_mend && !HasResult(attempt, Conforms)) return;
  const std::optional<StampOrder> order = FindUsedStamps(survey, attempt, reads_line_time);
  if (!order) return;
  MixedZones zones(survey, *attempt.input, *order);
  if (!zones.has_both_kinds()) return;
  const std::vector<std::string> paths = zones.FindUnconfirmed(0);
  if (paths.empty()) return;
  // InOneZone has checked the log in the likely zone, but it changes only the order of the lines.
  if (MayTryOtherZone(survey, attempt) && !reads_line_time && zones.OverlapMore(zones.LikelyShift()) &&
      zones.FindUnconfirmed(zones.LikelyShift()).empty())
    return;
  const trace::Doubt doubt = zones.DoubtOf(paths, 0, ", although they then neither begin nor end with the other logs");
  const auto names_zone = [](const trace::Doubt& one) { return one.is(trace::DoubtKind::kMissingZone); };
  for (report::CheckCase& c : attempt.cases) {
    const bool may_be_false = Conforms(c.result) || (may_mend && Violates(c.result));
    if (may_be_false && std::ranges::none_of(c.result.doubts, names_zone)) c.result.AddDoubt(doubt);
  }
}

std::optional<Alternative> OnAnotherDay(LogSurvey& survey, const Attempt& attempt) {
  const StampOrder* const own = OrderOfSeveralLogs(survey, attempt);
  if (own == nullptr || FirstLogOf(*own, LacksDate) == nullptr) return std::nullopt;
  StampSpan beginnings;
  for (const auto& [path, clock] : own->clocks) {
    if (clock.has_steps) beginnings.Add({clock.first_ns, clock.first_ns});
  }
  // Logs more often begin an hour or two apart than almost a day, so a pass of such logs stands.
  constexpr std::int64_t kNearNs = 4 * kHalfHourNs;
  const bool may_doubt_pass = beginnings.end_ns - beginnings.begin_ns > kNearNs && HasResult(attempt, Conforms);
  if (!MayMend(*own, attempt) && !may_doubt_pass) return std::nullopt;
  const std::map<std::string, StampSpan> spans = FindSpans(survey.Logs(*attempt.input), *own);
  const auto has_date = [&](const std::string& path) { return !LacksDate(own->clocks.at(path).first); };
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
  order.blurs_repeated_hours = late.in_repeated_hour && (late.lateness_ns >= kNsPerMinute ||
                                                         (late.has_repeated_hour && order.clocks.size() > 1));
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
