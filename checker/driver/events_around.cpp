#include "checker/driver/events_around.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "checker/driver/log/mapped_lines.h"
#include "trace/file/log/step_lines.h"

namespace kelpie::driver {

std::vector<refine::EventReference> OwedEvents(const SpecSide& side, const EventStream& trace) {
  std::set<std::uint64_t> wanted;
  for (const liveness::PropertyProgress& property : side.c.result.liveness) {
    for (const liveness::Obligation& owed : property.owed) wanted.insert(owed.since);
    if (property.status == liveness::LivenessStatus::kViolated) wanted.insert(property.at);
  }
  wanted.erase(0);  // the beginning
  std::vector<refine::EventReference> events;
  if (wanted.empty()) return events;
  EventStream stream = trace.Rewind();
  for (std::uint64_t at = 1; at <= *wanted.rbegin() && stream.NextAsWritten() != nullptr; ++at) {
    if (!wanted.contains(at)) continue;
    events.push_back(stream.where());
    side.checker->DescribeClaim(stream.written().event, events.back());
  }
  return events;
}

std::vector<report::StuckEvent> StuckEvents(const SpecSide& side, const EventStream& trace,
                                            const trace::file::ReaderOptions& reader) {
  constexpr std::size_t kShownMax = 8;
  const refine::CheckResult& r = side.c.result;
  const bool is_stuck = r.verdict == refine::Verdict::kViolates && r.orders && r.failed_at && !r.explanations.empty();
  if (!is_stuck || r.orders->is_canonical) return {};
  EventStream stream = trace.Rewind();
  std::vector<report::StuckEvent> stuck;
  std::set<std::string> nodes;
  const auto is_step = [&side](const trace::file::LocatedEvent& line) { return side.mapper->IsStep(line); };
  const auto& clock_error_ns = trace.merged().header().clock_error_ns;
  std::optional<std::int64_t> earliest_ns;  // of the events that are not explained; the stream is sorted by time
  while (stream.where().index < r.event_count + r.ignored_count && stuck.size() < kShownMax) {
    if (stream.NextAsWritten() == nullptr) break;
    const trace::Event& e = stream.written().event;
    if (!e.causes.empty() || !e.vclock.empty() || !e.versions.empty() || !e.operation.empty()) return {};
    const auto last = r.cut.find(e.id.node);
    const bool is_explained = last != r.cut.end() && !(last->second < std::pair(e.id.incarnation, e.id.seq));
    if (is_explained || nodes.contains(e.id.node)) continue;
    if (side.mapper && trace::file::IsIgnoredLine(stream.written(), is_step)) continue;
    nodes.insert(e.id.node);
    if (clock_error_ns && e.hybrid_ns) {
      earliest_ns = std::min(earliest_ns.value_or(INT64_MAX), *e.hybrid_ns + e.uncertainty_ns);
      if (std::cmp_greater(*e.hybrid_ns - *earliest_ns, *clock_error_ns)) continue;
    }
    if (e.id.node == r.failed_at->id.node) continue;
    report::StuckEvent& next = stuck.emplace_back();
    next.event = stream.where();
    if (side.mapping) {
      next.line_text = LineOf(next.event, reader);
    } else {
      side.checker->DescribeClaim(e, next.event);
    }
  }
  return stuck;
}

}  // namespace kelpie::driver
