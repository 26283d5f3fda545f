#include "trace/file/log/stamp_order.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <memory>
#include <utility>

#include "trace/file/log/field_use.h"
#include "trace/file/log/inner_lines.h"
#include "trace/file/log/log_folder.h"
#include "trace/file/log/step_lines.h"
#include "trace/file/run.h"
#include "trace/file/trace_reader.h"
#include "trace/value/audit_cap.h"
#include "trace/value/log_lanes.h"
#include "trace/value/lookup.h"

namespace kelpie::trace::file {

namespace {

constexpr std::size_t kSurveyedStampsMax = 64;
constexpr std::size_t kSurveyedStepsMax = 1'024;
constexpr AuditCap kProcessesCap{64, "processes in one log", "the lines of further ones kept the order of the file",
                                 DoubtKind::kOrderingCap};
constexpr AuditCap kLanesCap{64, "overlapping runs of late lines",
                             "some lines within the clock error kept the order of their stamps",
                             DoubtKind::kOrderingCap};

// A clock that is set back at the end of summer time has lost an hour.
std::int64_t TimeAfter(std::int64_t time_ns, std::int64_t from, const TimeStamp& to) {
  std::int64_t step_ns = TimeBetween(from, to);
  if (step_ns < 0 && MayEndSummerTime(from, to)) step_ns += kNsPerHour;
  std::int64_t sum_ns = 0;
  return __builtin_add_overflow(time_ns, step_ns, &sum_ns) ? time_ns : sum_ns;
}

// The stamps of one clock up to its first step.
struct Prelude {
  TimeStamp first;
  std::int64_t last = first.value;
  std::int64_t duration_ns = 0;
  bool has_step = false;

  void Add(const TimeStamp& stamp, bool is_step) {
    if (std::exchange(has_step, has_step || is_step)) return;
    duration_ns = TimeAfter(duration_ns, std::exchange(last, stamp.value), stamp);
  }

  [[nodiscard]] std::int64_t lap_ns() const { return has_step ? TimeAfter(duration_ns, last, first) : 0; }
};

struct LogSurvey {
  bool has_lines = false;
  bool has_own_order = false;
  std::size_t step_count = 0;
  std::vector<TimeStamp> step_stamps;
  std::vector<TimeStamp> other_stamps;
  std::map<TimeStamp::Clock, Prelude> preludes;  // of the clocks without years
  // One value among the first steps says nothing, because they may all come from the buffer of one process.
  std::string process_field;
};

// Nothing if the line has no such field.
std::optional<std::string> TextOfArgument(const Event& event, std::string_view name) {
  const Value* const value = event.claims.size() == 1 ? FieldNamed(event.claims[0].args.named, name) : nullptr;
  if (value == nullptr) return std::nullopt;
  return value->kind() == ValueKind::kInt ? std::to_string(value->as_int()) : value->text();
}

void NoteProcess(const Event& event, LogSurvey& survey) {
  for (const char* name : {"pid", "process", "process_id"}) {
    if (survey.process_field.empty() && TextOfArgument(event, name)) survey.process_field = name;
  }
}

void ForbidAsStep(Event& event, std::string reason) {
  LogLine& log = EditLog(event);
  if (log.lack.empty()) log.lack = std::move(reason);
}

// A file that cannot be read has no stamps; the check reports why.
LogSurvey SurveyLog(const Log& log, const IsStep& is_step) {
  LogSurvey survey;
  std::optional<TimeStamp> stamp;
  const ReaderOptions options = SurveyOptions(log.options, [&stamp](const TimeStamp& found) { stamp = found; });
  Result<TraceReader> reader = TraceReader::Open(log.path, options);
  if (!reader.ok()) return survey;
  survey.has_own_order = reader->has_header();
  LocatedEvent line;
  while ((survey.step_count < kSurveyedStepsMax || survey.step_stamps.empty()) &&
         survey.step_stamps.size() < kSurveyedStampsMax) {
    stamp.reset();
    if (survey.has_own_order || !TryNext(reader, line)) break;
    const Event& event = line.event;
    survey.has_lines = true;
    survey.has_own_order = HasLoggedOrder(line) || (event.hybrid_ns && !options.stamp_order->stated_clock) ||
                           event.id.incarnation != 0 || line.counter || line.is_sorted_by_time;
    if (survey.step_count >= kSurveyedStepsMax && !stamp) continue;
    const bool is_taken = is_step(line);
    std::vector<TimeStamp>& stamps = is_taken ? survey.step_stamps : survey.other_stamps;
    if (stamp && stamps.size() < kSurveyedStampsMax) stamps.push_back(*stamp);
    if (stamp && stamp->is_cyclic())
      survey.preludes.try_emplace(stamp->clock, Prelude{*stamp}).first->second.Add(*stamp, is_taken);
    survey.step_count += is_taken ? 1 : 0;
    // The first step may be the banner of a single process.
    if (is_taken && survey.step_count > 1 && (event.id.node.empty() || event.id.node == options.log.name))
      NoteProcess(event, survey);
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

// The date of a stamp without a year, in the year that brings it nearest to `origin_ns`.
std::int64_t InNearestYear(std::int64_t yearless_ns, std::int64_t origin_ns) {
  using Time = std::chrono::sys_time<std::chrono::nanoseconds>;
  const auto day_of = [](std::int64_t ns) { return std::chrono::floor<std::chrono::days>(Time(Time::duration(ns))); };
  const std::chrono::year_month_day date(day_of(yearless_ns));
  const auto in_year = [&](int later) {
    const std::chrono::year year = std::chrono::year_month_day(day_of(origin_ns)).year() + std::chrono::years(later);
    return yearless_ns +
           Time::duration(std::chrono::sys_days(year / date.month() / date.day()) - day_of(yearless_ns)).count();
  };
  const auto distance = [&](std::int64_t time_ns) { return std::abs(time_ns - origin_ns); };
  return std::ranges::min(std::array{in_year(-1), in_year(0), in_year(1)}, {}, distance);
}

std::int64_t RoundedDown(std::int64_t time_ns, std::int64_t tick_ns) {
  return time_ns - (time_ns % tick_ns + tick_ns) % tick_ns;
}

std::int64_t DistanceOf(std::int64_t from_ns, std::int64_t to_ns) {
  return TimeBetween(from_ns, {TimeStamp::Clock::kNumber, to_ns});
}

bool MayBeInRepeatedHour(const TimeStamp& stamp) {
  if (stamp.zone_minutes || !stamp.has_unit()) return false;
  const std::int64_t hour_ns = RoundedDown(stamp.value, kNsPerHour);
  return MayEndSummerTime(hour_ns + kNsPerHour - 1, {stamp.clock, hour_ns});
}

}  // namespace

ReaderOptions SurveyOptions(ReaderOptions options, std::function<void(const TimeStamp&)> survey) {
  options.own_fields = nullptr;
  options.late_lines = nullptr;
  options.allows_plain_clocks = options.keeps_stamps = true;
  options.stamp_order = std::make_shared<const StampOrder>(
      StampOrder{.survey = std::move(survey),
                 .stated_clock = options.stamp_order ? options.stamp_order->stated_clock : std::nullopt});
  return options;
}

std::optional<TimeStamp::Clock> ShareScale(StampOrder& order) {
  std::erase_if(order.clocks, [](const auto& one) { return !one.second.first.has_unit(); });
  if (order.clocks.empty()) return std::nullopt;
  const StampOrder::Clock origin = std::ranges::min_element(order.clocks, {}, [](const auto& one) {
                                     return std::pair(!one.second.has_steps, one.second.first.clock);
                                   })->second;
  std::int64_t zone_ns = 0;
  for (const auto& [path, clock] : order.clocks) {
    if (zone_ns == 0 && clock.has_steps) zone_ns = kNsPerMinute * clock.first.named_zone_minutes;
  }
  const std::int64_t origin_ns = origin.first_ns - (origin.first.clock == TimeStamp::Clock::kLocal ? zone_ns : 0);
  order.finest_tick_ns = origin.first.tick_ns;
  for (auto& [path, clock] : order.clocks) {
    if (clock.has_steps || !origin.has_steps) {
      order.tick_ns = std::max(order.tick_ns, clock.first.tick_ns);
      order.finest_tick_ns = std::min(order.finest_tick_ns, clock.first.tick_ns);
    }
    if (clock.first.clock == TimeStamp::Clock::kLocal) clock.first_ns -= zone_ns;
    if (clock.first.has_year()) continue;
    const std::int64_t lead_ns = ((clock.first.value - zone_ns - origin_ns) % kNsPerDay + kNsPerDay) % kNsPerDay;
    clock.first_ns = origin_ns + lead_ns - (lead_ns > kNsPerDay / 2 ? kNsPerDay : 0);
    if (clock.first.clock != TimeStamp::Clock::kYearless || origin.first.clock == TimeStamp::Clock::kTimeOfDay)
      continue;
    clock.first_ns = InNearestYear(clock.first.local_value(), origin_ns) -
                     (clock.first.zone_minutes ? clock.first.local_value() - clock.first.value : zone_ns);
    // Two such logs may begin on both sides of a leap day that their year does not have.
    const bool is_later = clock.first_ns > origin_ns;
    if (!origin.first.has_year() && !clock.first.has_leap_day &&
        (is_later ? SpansLeapDay(origin.first.value, clock.first) : SpansLeapDay(clock.first.value, origin.first)))
      clock.first_ns += is_later ? -kNsPerDay : kNsPerDay;
  }
  return origin.has_steps ? std::optional(origin.first.clock) : std::nullopt;
}

StampSpan FindSpan(const Log& log, const StampOrder::Clock& clock) {
  StampSpan span{clock.first_ns, clock.first_ns};
  const auto extend = [&, last = clock.first.value,
                       time_ns = clock.first_ns - clock.lap_ns](const TimeStamp& stamp) mutable {
    if (stamp.clock != clock.first.clock) return;
    time_ns = TimeAfter(time_ns, std::exchange(last, stamp.value), stamp);
    span.Add({time_ns, time_ns});
  };
  Result<TraceReader> reader = TraceReader::Open(log.path, SurveyOptions(log.options, extend));
  for (LocatedEvent line; TryNext(reader, line);) continue;
  return span;
}

std::optional<StampOrder> FindStampOrder(const std::string& path, const ReaderOptions& options, const IsStep& is_step) {
  Result<Logs> logs = ListLogs(path, options);
  if (!logs.ok()) return std::nullopt;
  StampOrder order;
  if (options.stamp_order) order.stated_clock = options.stamp_order->stated_clock;
  std::ptrdiff_t step_log_count = 0;
  std::optional<std::int64_t> common_lap_ns;
  for (const Log& log : logs->all) {
    if (IsReadOnce(log.path)) return std::nullopt;
    const LogSurvey survey = SurveyLog(log, is_step);
    if (survey.has_own_order) return std::nullopt;
    order.log_count += survey.has_lines ? 1 : 0;
    step_log_count += survey.step_count > 0 ? 1 : 0;
    if (!survey.process_field.empty()) order.process_field = survey.process_field;
    const std::vector<TimeStamp>& stamps = survey.step_stamps.empty() ? survey.other_stamps : survey.step_stamps;
    if (stamps.empty()) continue;
    const TimeStamp first = FirstOfMainClock(stamps);
    const auto prelude = survey.preludes.find(first.clock);
    const std::int64_t lap_ns = prelude == survey.preludes.end() ? 0 : prelude->second.lap_ns();
    if (survey.step_count > 0) common_lap_ns = std::min(common_lap_ns.value_or(lap_ns), lap_ns);
    order.clocks.emplace(
        log.path, StampOrder::Clock{first, first.value, survey.step_count > 0, !survey.step_stamps.empty(), lap_ns});
  }
  if (order.log_count > 1) ShareScale(order);
  // What all logs gain changes no order, and stored checkpoints have it in their times.
  for (auto& [file, clock] : order.clocks) clock.first_ns += std::max<std::int64_t>(common_lap_ns.value_or(0), 0);
  if (order.log_count == 1 && !order.clocks.empty()) order.finest_tick_ns = order.clocks.begin()->second.first.tick_ns;
  order.orders_all_steps =
      std::ranges::count_if(order.clocks, [](const auto& one) { return one.second.has_steps; }) == step_log_count;
  return order.clocks.empty() ? std::nullopt : std::optional(std::move(order));
}

std::vector<std::vector<std::int64_t>> TimesOnOneScale(const std::vector<std::vector<std::optional<TimeStamp>>>& logs) {
  StampOrder order;
  for (std::size_t i = 0; i < logs.size(); ++i) {
    std::vector<TimeStamp> stamps;
    for (std::size_t line = 0; line < logs[i].size() && stamps.size() < kSurveyedStampsMax; ++line) {
      if (const std::optional<TimeStamp>& stamp = logs[i][line]) stamps.push_back(*stamp);
    }
    if (stamps.empty()) return {};
    const TimeStamp first = FirstOfMainClock(stamps);
    order.clocks.emplace(std::to_string(i), StampOrder::Clock{first, first.value});
  }
  ShareScale(order);
  if (order.clocks.size() < logs.size()) return {};
  std::vector<std::vector<std::int64_t>> times(logs.size());
  for (std::size_t i = 0; i < logs.size(); ++i) {
    const StampOrder::Clock& clock = order.clocks.at(std::to_string(i));
    std::int64_t last = clock.first.value;
    std::int64_t time_ns = clock.first_ns;
    for (const std::optional<TimeStamp>& stamp : logs[i]) {
      if (stamp && stamp->clock == clock.first.clock)
        time_ns = TimeAfter(time_ns, std::exchange(last, stamp->value), *stamp);
      times[i].push_back(RoundedDown(time_ns, order.tick_ns));
    }
  }
  return times;
}

LineStamps::LineStamps(const ReaderOptions& options, const std::string& path)
    : options_(options),
      order_(*options.stamp_order),
      path_(path),
      is_file_order_(options.envelope && !options.envelope->is_causal),
      may_rename_(options.is_verbatim || !NamesField(options, "node")),
      has_released_lanes_(options.late_lines && options.late_lines->has_released_lanes) {
  constexpr int kLearnedStampsMax = 16;  // a stamp may lack its trailing zeros
  const auto clock = order_.clocks.find(path);
  if (clock != order_.clocks.end()) {
    last_ = clock->second.first;
    last_ns_ = clock->second.first_ns - clock->second.lap_ns;
    tick_ns_ = clock->second.has_steps ? last_->tick_ns : 1;
  } else if (order_.learns_clocks) {
    learned_count_max_ = options.wait ? 1 : kLearnedStampsMax;
  }
}

std::optional<TimeStamp> LineStamps::Find(const LocatedEvent& line, std::string_view text) {
  if (order_.stated_clock && options_.envelope->last_stamp != nullptr) return *options_.envelope->last_stamp;
  const std::optional<TimeStamp> stamp = order_.stated_clock ? std::nullopt : finder_.FindIn(path_, line.event, text);
  if (stamp || !line.time) return stamp;
  return TimeStamp{order_.stated_clock.value_or(TimeStamp::Clock::kStated), *line.time};
}

// Only a survey of all logs can put a stamp without a year on their common scale.
void LineStamps::Learn(const TimeStamp& stamp) {
  if (!stamp.has_unit() || (stamp.is_cyclic() && !options_.log.name.empty())) return;
  tick_ns_ = last_ ? std::min(tick_ns_, stamp.tick_ns) : stamp.tick_ns;
  if (!last_) last_ns_ = last_.emplace(stamp).value;
  --learned_count_max_;
}

std::int64_t LineStamps::finest_tick_ns() const { return options_.log.name.empty() ? tick_ns_ : order_.finest_tick_ns; }

std::int64_t LineStamps::clock_error_ns() const {
  const bool is_stated = order_.clock_error_ns == INT64_MAX && order_.stated_clock;
  const std::int64_t error_ns = is_stated ? options_.envelope->clock_error_ns.value_or(0) : order_.clock_error_ns;
  return has_released_lanes_ ? error_ns : InWholeTicks(error_ns, finest_tick_ns());
}

std::int64_t LineStamps::Advance(const std::optional<TimeStamp>& stamp, LocatedEvent& line) {
  // The declared times of one log share a scale, on which a date without a zone counts as UTC.
  if (stamp && (stamp->clock == last_->clock || (order_.stated_clock && stamp->has_year() && last_->has_year()))) {
    // Before the first line, `last_` is the stamp of the first step.
    const bool repeats_hour = stamp->value < last_->value && used_ && MayEndSummerTime(last_->value, *stamp);
    if (repeats_hour && options_.late_lines) options_.late_lines->has_repeated_hour = true;
    const bool goes_back = order_.blurs_repeated_hours && repeats_hour;
    last_ns_ = goes_back ? last_ns_ + TimeBetween(last_->value, *stamp) : TimeAfter(last_ns_, last_->value, *stamp);
    last_ = used_ = stamp;
  } else if (stamp) {
    ForbidAsStep(line.event, "its time stamp has another form than those of the first steps of its file");
  }
  if (has_released_lanes_) return RoundedDown(last_ns_, order_.tick_ns);
  line.event.uncertainty_ns = std::max<std::int64_t>(tick_ns_ - finest_tick_ns(), 0);
  if (!options_.late_lines || !MayBeInRepeatedHour(*last_)) return last_ns_;
  if (std::optional<Place>& first = options_.late_lines->in_repeated_hour; !first)
    first = {.file = line.file.empty() ? path_ : line.file, .line = line.line};
  return last_ns_ - (order_.blurs_repeated_hours ? last_->value % kNsPerHour : 0);
}

void LineStamps::Apply(LocatedEvent& line, std::string_view text, bool is_numbered, bool is_ignored) {
  line.is_ignored = is_ignored;
  Event& event = line.event;
  const std::optional<TimeStamp> stamp = Find(line, text);
  if (order_.survey) return stamp ? order_.survey(*stamp) : void();
  line.is_sorted_by_time = order_.sorts_lines;
  const bool names_node = !event.id.node.empty();
  if (!names_node) event.id.node = options_.log.name;
  if (is_learning() && stamp && !line.is_ignored) Learn(*stamp);
  if (!last_) {
    if (stamp ? order_.is_declared || stamp->has_unit() : order_.is_declared && !is_learning())
      ForbidAsStep(event, "the first steps of its file have no time stamps by which they could be ordered");
    return;
  }
  std::int64_t time_ns = Advance(stamp, line);
  if (!line.is_ignored) {
    if (!stamp) time_ns = std::max(time_ns, last_step_ns_);
    if (last_step_ns_ != INT64_MIN && time_ns != last_step_ns_) ++(time_ns < last_step_ns_ ? fall_count_ : rise_count_);
    last_step_ns_ = time_ns;
    greatest_step_ns_ = std::max(greatest_step_ns_, time_ns);
    if (order_.is_declared && time_ns < greatest_step_ns_) line.is_late = true;
    if (LateLines* const late = options_.late_lines.get())
      late->lateness_ns = std::max(late->lateness_ns, DistanceOf(time_ns, greatest_step_ns_));
  }
  order_.sorts_lines && !is_numbered ? Sort(line, time_ns, names_node) : KeepPlace(line, time_ns);
  if (event.hybrid_ns == INT64_MIN) event.hybrid_ns.reset();
}

// A late step begins when the latest one above it does. Under a declared clock it still ends with its own tick.
void LineStamps::KeepPlace(LocatedEvent& line, std::int64_t time_ns) {
  Event& event = line.event;
  std::int64_t& greatest_ns = greatest_ns_.try_emplace(is_file_order_ ? "" : event.id.node, INT64_MIN).first->second;
  if (!line.is_ignored) greatest_ns = std::max(greatest_ns, time_ns);
  event.hybrid_ns = greatest_ns;
  if (line.is_ignored || !order_.is_declared || order_.sorts_lines || has_released_lanes_) return;
  const std::int64_t end_ns = event.uncertainty_ns - DistanceOf(time_ns, greatest_ns);
  event.uncertainty_ns = std::max(end_ns, -clock_error_ns());
  if (event.uncertainty_ns == end_ns || !contradictions_.empty()) return;
  contradictions_.emplace_back(DoubtKind::kTimeGoesBack, Place{.file = line.file, .line = line.line},
                               "the time stamp of this step is more than `clock_error` before that of a step above it");
  contradictions_.back().cure = "raise `clock_error`, or remove `order` from LogFields so that the lines are sorted";
}

void LineStamps::Sort(LocatedEvent& line, std::int64_t time_ns, bool names_node) {
  Event& event = line.event;
  Lanes& lanes = LanesOf(event, names_node);
  const bool has_lanes = may_rename_ && !(names_node && has_released_lanes_);
  if (line.is_ignored) {
    // It would move the window of a followed log, which takes its time only once the log has no more steps.
    if (options_.wait) line.settled_ns = time_ns;
    event.hybrid_ns = std::max({last_step_ns_, lanes.last_ns, options_.late_lines->is_followed ? INT64_MIN : time_ns});
  } else {
    if (names_node && (event.kind == EventKind::kCall || event.kind == EventKind::kReturn))
      lanes = {.suffix = lanes.suffix, .has_operations = true};
    event.hybrid_ns = SortedTimeOf(event, lanes, time_ns);
    if (!has_lanes || lanes.has_operations) return;
    if (event.kind == EventKind::kEnd) EndLanes(lanes, names_node, event);
    if (event.kind != EventKind::kStep) return;
    const std::int64_t above_ns = std::exchange(lanes.last_ns, std::max(last_ns_, time_ns));
    TakeLane(lanes, event, lanes.last_ns < above_ns || order_.unordered_ties.contains(path_));
  }
  if (has_lanes && (lanes.current > 0 || (!names_node && !lanes.suffix.empty())))
    event.id.node += lanes.suffix + LaneSuffix(lanes.current);
}

// An end stays behind the lines that other threads stamped a moment later but wrote before it. A return stays behind
// its call, and a named node has one operation at a time.
std::int64_t LineStamps::SortedTimeOf(const Event& event, const Lanes& lanes, std::int64_t time_ns) {
  std::int64_t& greatest_ns = greatest_ns_.try_emplace(event.id.node, INT64_MIN).first->second;
  greatest_ns = std::max(greatest_ns, time_ns);
  const std::int64_t lag_ns = DistanceOf(time_ns, greatest_ns);
  if (event.kind == EventKind::kEnd && lag_ns / kNsPerMs <= options_.log_limits.late_ms_max) return greatest_ns;
  const bool follows_call = !has_released_lanes_ && (lanes.has_operations || event.kind == EventKind::kReturn);
  return follows_call && lag_ns <= clock_error_ns() ? greatest_ns : time_ns;
}

void LineStamps::End() const {
  constexpr std::uint64_t kChanceFallsMax = 3;  // late lines may outnumber the others in a short log
  if (options_.late_lines && fall_count_ > (rise_count_ == 0 ? 0 : rise_count_ + kChanceFallsMax))
    options_.late_lines->newest_first.insert(path_);
}

void LineStamps::EndLanes(const Lanes& lanes, bool names_node, Event& end) const {
  if (end.id.node.empty()) return;  // it ends all nodes anyway
  LogLine& log = EditLog(end);
  NoteEndOfLanes(end.id.node + lanes.suffix, log);
  for (const auto& [process, of_process] : process_lanes_) {
    if (!names_node) NoteEndOfLanes(end.id.node + of_process.suffix, log);
  }
  // The next line continues this lane, so it follows the end even if their stamps are equal.
  if (!names_node && !lanes.ends_ns.empty() && lanes.ends_ns[lanes.current] <= end.hybrid_ns)
    end.id.node += LaneSuffix(lanes.current);
}

Doubts LineStamps::Warnings() const {
  Doubts caps;
  if (kProcessesCap.IsReached(process_lanes_.size())) caps.push_back(kProcessesCap.DoubtAt({.file = path_}));
  const auto is_full = [](const Lanes& lanes) { return kLanesCap.IsReached(lanes.ends_ns.size()); };
  const auto has_full = [&](const auto& all) {
    return std::ranges::any_of(all, [&](const auto& one) { return is_full(one.second); });
  };
  if (is_full(lanes_) || has_full(process_lanes_) || has_full(node_lanes_))
    caps.push_back(kLanesCap.DoubtAt({.file = path_}));
  caps.insert(caps.end(), contradictions_.begin(), contradictions_.end());
  return caps;
}

// Further processes keep the order of the file among themselves.
LineStamps::Lanes& LineStamps::LanesOf(const Event& event, bool names_node) {
  if (names_node) {
    const auto [lanes, is_new] = node_lanes_.try_emplace(event.id.node);
    if (is_new) lanes->second.suffix = kLateLanes;
    return lanes->second;
  }
  const bool separates = order_.separates_processes && event.kind == EventKind::kStep;
  const std::optional<std::string> process = separates ? TextOfArgument(event, order_.process_field) : std::nullopt;
  if (!process || (kProcessesCap.IsReached(process_lanes_.size()) && !process_lanes_.contains(*process))) return lanes_;
  return process_lanes_.try_emplace(*process, Lanes{.suffix = "@" + *process}).first->second;
}

// Where time decreases, another thread or the next of several joined logs begins.
void LineStamps::TakeLane(Lanes& lanes, const Event& step, bool is_late) const {
  std::vector<std::int64_t>& ends_ns = lanes.ends_ns;
  const std::int64_t time_ns = step.hybrid_ns.value_or(0);
  if (ends_ns.empty() || is_late || time_ns < ends_ns[lanes.current]) {
    const auto has_ended = [&](std::int64_t end_ns) {
      return DistanceOf(end_ns, time_ns - step.uncertainty_ns) > clock_error_ns();
    };
    const auto free = static_cast<std::size_t>(std::ranges::find_if(ends_ns, has_ended) - ends_ns.begin());
    lanes.current = kLanesCap.IsReached(free) ? (lanes.current + 1) % kLanesCap.max : free;
    ends_ns.resize(std::max(ends_ns.size(), lanes.current + 1));
  }
  ends_ns[lanes.current] = time_ns;
}

}  // namespace kelpie::trace::file
