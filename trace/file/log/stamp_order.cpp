#include "trace/file/log/stamp_order.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "trace/file/log/field_use.h"
#include "trace/file/log/log_folder.h"
#include "trace/file/run.h"
#include "trace/file/trace_reader.h"

namespace kelpie::trace::file {

namespace {

constexpr std::size_t kSurveyedStampsMax = 64;
constexpr std::size_t kSurveyedLinesMax = 1'024;

struct LogSurvey {
  bool has_lines = false;
  bool has_own_order = false;
  std::vector<TimeStamp> stamps;
};

// A file that cannot be read has no stamps; the check reports why.
LogSurvey SurveyLog(const Log& log) {
  LogSurvey survey;
  ReaderOptions options = log.options;
  options.own_fields = nullptr;
  options.allows_plain_clocks = options.keeps_stamps = true;
  options.stamp_order = std::make_shared<const StampOrder>(
      StampOrder{.survey = [&survey](const TimeStamp& stamp) { survey.stamps.push_back(stamp); }});
  Result<TraceReader> reader = TraceReader::Open(log.path, options);
  if (!reader.ok()) return survey;
  survey.has_own_order = reader->has_header();
  LocatedEvent line;
  for (std::size_t i = 0; i < kSurveyedLinesMax && survey.stamps.size() < kSurveyedStampsMax; ++i) {
    const Result<bool> more = survey.has_own_order ? Result<bool>(false) : reader->Next(line);
    if (!more.ok() || !*more) break;
    const Event& event = line.event;
    survey.has_lines = true;
    survey.has_own_order = !event.causes.empty() || !event.vclock.empty() || !event.versions.empty() ||
                           event.hybrid_ns || event.id.incarnation != 0 || line.counter || line.is_sorted_by_time;
  }
  return survey;
}

// The first stamp of the most frequent clock, with the finest tick of that clock.
TimeStamp FirstOfMainClock(const std::vector<TimeStamp>& stamps) {
  TimeStamp first = std::ranges::max(
      stamps, {}, [&](const TimeStamp& one) { return std::ranges::count(stamps, one.clock, &TimeStamp::clock); });
  for (const TimeStamp& stamp : stamps) {
    if (stamp.clock == first.clock) first.tick_ns = std::min(first.tick_ns, stamp.tick_ns);
  }
  return first;
}

// A date without a zone counts as UTC. A log without a year is taken to begin within 12 hours of the others.
void ShareScale(StampOrder& order) {
  constexpr std::int64_t kDayNs = 86'400'000 * kNsPerMs;
  std::erase_if(order.clocks, [](const auto& one) { return !one.second.first.has_unit(); });
  if (order.clocks.empty()) return;
  const std::int64_t origin_ns = std::ranges::min_element(order.clocks, {}, [](const auto& one) {
                                   return one.second.first.clock;
                                 })->second.first_ns;
  for (auto& [path, clock] : order.clocks) {
    order.tick_ns = std::max(order.tick_ns, clock.first.tick_ns);
    if (clock.first.has_year()) continue;
    const std::int64_t lead_ns = (clock.first.value % kDayNs - origin_ns % kDayNs + kDayNs) % kDayNs;
    clock.first_ns = origin_ns + lead_ns - (lead_ns > kDayNs / 2 ? kDayNs : 0);
  }
}

}  // namespace

std::optional<StampOrder> FindStampOrder(const std::string& path, const ReaderOptions& options) {
  Result<Logs> logs = ListLogs(path, options);
  if (!logs.ok()) return std::nullopt;
  StampOrder order;
  for (const Log& log : logs->all) {
    if (IsReadOnce(log.path)) return std::nullopt;
    const LogSurvey survey = SurveyLog(log);
    if (survey.has_own_order) return std::nullopt;
    order.log_count += survey.has_lines ? 1 : 0;
    if (survey.stamps.empty()) continue;
    const TimeStamp first = FirstOfMainClock(survey.stamps);
    order.clocks.emplace(log.path, StampOrder::Clock{first, first.value});
  }
  if (order.log_count > 1) ShareScale(order);
  return order.clocks.empty() ? std::nullopt : std::optional(std::move(order));
}

LineStamps::LineStamps(const ReaderOptions& options, const std::string& path)
    : options_(options),
      order_(*options.stamp_order),
      is_file_order_(options.envelope && !options.envelope->is_causal),
      may_rename_(options.is_verbatim || !NamesField(options, "node")) {
  const auto clock = order_.clocks.find(path);
  if (clock == order_.clocks.end()) return;
  last_ = clock->second.first;
  last_ns_ = clock->second.first_ns;
}

void LineStamps::Apply(LocatedEvent& line, std::string_view text, bool is_numbered) {
  Event& event = line.event;
  std::optional<TimeStamp> stamp = finder_.Find(event, text);
  if (!stamp && line.time) stamp = {TimeStamp::Clock::kStated, *line.time};
  if (order_.survey) return stamp ? order_.survey(*stamp) : void();
  line.is_sorted_by_time = order_.sorts_lines;
  const bool names_node = !event.id.node.empty();
  if (!names_node) event.id.node = options_.log.name;
  if (!last_) {
    if (!order_.is_declared) return;
    LogLine log = event.log ? *event.log : LogLine();
    log.lack = "its file has no time stamps by which `clock_error` could order it";
    event.log = std::make_shared<const LogLine>(std::move(log));
    return;
  }
  if (stamp && stamp->clock == last_->clock) Advance(*stamp);
  std::int64_t time_ns = last_ns_ - (last_ns_ % order_.tick_ns + order_.tick_ns) % order_.tick_ns;
  if (!order_.sorts_lines || is_numbered) {
    std::int64_t& greatest_ns = greatest_ns_.try_emplace(is_file_order_ ? "" : event.id.node, time_ns).first->second;
    time_ns = greatest_ns = std::max(greatest_ns, time_ns);
  } else if (!names_node && may_rename_ && event.kind == EventKind::kStep) {
    if (const std::size_t lane = TakeLane(time_ns); lane > 0) event.id.node += "#" + std::to_string(lane + 1);
  }
  event.hybrid_ns = time_ns;
}

void LineStamps::Advance(const TimeStamp& stamp) {
  const std::int64_t from = std::exchange(last_, stamp).value_or(stamp).value;
  const std::int64_t step_ns = TimeBetween(from, stamp);
  std::int64_t sum_ns = 0;
  if ((step_ns >= 0 || !MayEndSummerTime(from, stamp)) && !__builtin_add_overflow(last_ns_, step_ns, &sum_ns))
    last_ns_ = sum_ns;
}

// Where time decreases, another thread or the next of several joined logs begins.
std::size_t LineStamps::TakeLane(std::int64_t time_ns) {
  constexpr std::size_t kLanesMax = 64;
  if (lane_ends_ns_.empty() || time_ns < lane_ends_ns_[lane_]) {
    const auto has_ended = [&](std::int64_t end_ns) {
      return TimeBetween(end_ns, {TimeStamp::Clock::kNumber, time_ns}) > order_.clock_error_ns;
    };
    const auto free = static_cast<std::size_t>(std::ranges::find_if(lane_ends_ns_, has_ended) - lane_ends_ns_.begin());
    lane_ = free < kLanesMax ? free : (lane_ + 1) % kLanesMax;
    lane_ends_ns_.resize(std::max(lane_ends_ns_.size(), lane_ + 1));
  }
  lane_ends_ns_[lane_] = time_ns;
  return lane_;
}

}  // namespace kelpie::trace::file
