#include "trace/file/log/file_times.h"

#include <algorithm>
#include <utility>

#include "trace/file/log/ignored_lines.h"
#include "trace/file/run.h"
#include "trace/file/trace_reader.h"

namespace kelpie::trace::file {

namespace {

constexpr std::int64_t kTouchDivisor = 100;

}  // namespace

std::string_view TextOfLine(const Event& event) {
  if (!event.log || event.claims.size() != 1) return {};
  const std::vector<Value::Field>& fields = event.log->is_text ? event.claims[0].args.named : event.log->parts;
  const auto text = std::ranges::find(fields, "text", &Value::Field::first);
  return text == fields.end() ? std::string_view() : text->second.text();
}

std::vector<SpanJoint> JointsOf(const std::vector<TimeSpan>& spans) {
  std::vector<SpanJoint> joints;
  std::int64_t end = INT64_MIN;
  for (std::size_t i = 1; i < spans.size(); ++i) {
    end = std::max(end, spans[i - 1].end);
    const std::int64_t overlap = end - spans[i].begin;
    const std::int64_t lead = spans[i].begin - spans[i - 1].begin;
    const bool is_touching = overlap <= lead / kTouchDivisor && (lead > 0 || spans[i].end > end);
    joints.push_back(overlap < 0 ? SpanJoint::kGap : is_touching ? SpanJoint::kTouch : SpanJoint::kOverlap);
  }
  return joints;
}

FileTimes::FileTimes(ReaderOptions options, IgnoredLines* ignored)
    : options_(std::move(options)), ignored_(ignored), lines_max_(options_.log_limits.origin_lines_max) {
  constexpr std::size_t kBufferBytes = 16U << 10U;
  options_.is_verbatim = options_.allows_plain_clocks = true;
  options_.cache = nullptr;
  options_.envelope = nullptr;
  options_.own_fields = nullptr;
  options_.stamp_order = nullptr;
  options_.is_step = nullptr;
  options_.buffer_bytes = std::min(options_.buffer_bytes, kBufferBytes);
}

void FileTimes::Scan(const std::string& path, const std::function<bool(const std::optional<TimeStamp>&)>& visit) const {
  if (IsReadOnce(path)) return;
  Result<TraceReader> reader = TraceReader::Open(path, options_);
  StampFinder stamps(options_);
  for (LocatedEvent line; TryNext(reader, line);) {
    std::optional<TimeStamp> stamp = stamps.FindIn(path, line.event, TextOfLine(line.event));
    // A listing gets no other reading, so it must not rest on a guess.
    if (stamp && stamp->guess == TimeStamp::Guess::kDateOrder)
      stamp = TimeStamp{TimeStamp::Clock::kTimeOfDay, stamp->value % kNsPerDay, stamp->tick_ns};
    const bool counts = stamp && stamp->has_unit();
    if (counts && ignored_ != nullptr && ignored_->Contains(path, line.line)) continue;
    if (!visit(counts ? stamp : std::nullopt)) return;
  }
}

std::optional<TimeStamp> FileTimes::FirstOf(const Parts& parts) {
  for (const std::string& path : parts) {
    const auto [entry, is_new] = firsts_.try_emplace(path);
    std::optional<TimeStamp>& first = entry->second;
    std::uint64_t count = 0;
    if (is_new) {
      Scan(path, [&](const std::optional<TimeStamp>& stamp) {
        first = stamp;
        return !stamp && ++count < lines_max_;
      });
    }
    if (first) return first;
    if (count >= lines_max_) lines_max_ = std::min<std::uint64_t>(lines_max_, options_.log_limits.sample_lines_max);
  }
  return std::nullopt;
}

std::int64_t FileTimes::DurationOf(const Parts& parts, const TimeStamp& first, std::int64_t enough) const {
  std::optional<std::int64_t> greatest;
  for (auto path = parts.rbegin(); path != parts.rend() && !greatest; ++path) {
    std::int64_t last_stamp = first.value;
    std::int64_t time = 0;
    Scan(*path, [&](const std::optional<TimeStamp>& stamp) {
      if (!stamp || stamp->clock != first.clock) return true;
      time += TimeBetween(std::exchange(last_stamp, stamp->value), *stamp);
      greatest = std::max(greatest.value_or(0), time);
      return time <= enough;
    });
  }
  return greatest.value_or(0);
}

std::vector<TimeSpan> FileTimes::SpansOf(const std::vector<Parts>& logs) {
  std::vector<TimeSpan> spans;
  std::vector<TimeStamp> firsts(logs.size());
  for (std::size_t i = 0; i < logs.size(); ++i) {
    const std::optional<TimeStamp> first = FirstOf(logs[i]);
    if (!first) continue;
    firsts[i] = *first;
    const TimeStamp& origin = firsts[spans.empty() ? i : spans[0].index];
    if (first->clock == origin.clock) spans.push_back({i, TimeBetween(origin.value, *first)});
  }
  if (spans.size() < 2) return {};
  const auto [earliest, latest] = std::ranges::minmax(spans, {}, &TimeSpan::begin);
  const std::int64_t bound = latest.begin + (latest.begin - earliest.begin) / kTouchDivisor;
  for (TimeSpan& span : spans)
    span.end = span.begin + DurationOf(logs[span.index], firsts[span.index], bound - span.begin);
  std::ranges::stable_sort(spans, {}, [](const TimeSpan& span) { return std::pair(span.begin, span.end); });
  return spans;
}

}  // namespace kelpie::trace::file
