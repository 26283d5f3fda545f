#include "checker/driver/events_around.h"

#include <set>

#include "checker/driver/mapped_lines.h"
#include "checker/driver/trace_check.h"
#include "trace/file/run.h"
#include "trace/order/merged_trace.h"

namespace kelpie::driver {

std::vector<report::PlacedEvent> EventsAround(const std::string& trace, std::uint64_t index,
                                              const trace::order::MergeOptions& reading, std::uint64_t before) {
  constexpr std::uint64_t kBehind = 20;
  std::vector<report::PlacedEvent> events;
  if (trace::file::IsReadOnce(trace) || index == 0) return events;
  auto merged = trace::order::MergedTrace::Open({trace}, reading);
  if (!merged.ok()) return events;
  trace::file::LocatedEvent located;
  for (std::uint64_t at = 1; at <= index + kBehind; ++at) {
    const auto more = merged->Next(located);
    if (!more.ok() || !*more) break;
    if (at + before >= index) events.push_back({at, located.event});
  }
  return events;
}

std::vector<refine::EventReference> OwedEvents(const report::CheckCase& c, const refine::Checker& checker,
                                               const trace::order::MergeOptions& reading) {
  std::set<std::uint64_t> wanted;
  for (const liveness::PropertyProgress& property : c.result.liveness) {
    for (const liveness::Obligation& owed : property.owed) wanted.insert(owed.since);
  }
  wanted.erase(0);  // the beginning
  std::vector<refine::EventReference> events;
  if (wanted.empty() || trace::file::IsReadOnce(c.trace)) return events;
  auto merged = trace::order::MergedTrace::Open({c.trace}, reading);
  if (!merged.ok()) return events;
  trace::file::LocatedEvent located;
  for (std::uint64_t at = 1; at <= *wanted.rbegin(); ++at) {
    const auto more = merged->Next(located);
    if (!more.ok() || !*more) break;
    if (!wanted.contains(at)) continue;
    refine::EventReference& event = events.emplace_back();
    event.id = located.event.id;
    event.index = at;
    checker.DescribeClaim(located.event, event);
  }
  return events;
}

std::vector<report::StuckEvent> StuckEvents(const report::CheckCase& c, const refine::Checker& checker, bool is_mapped,
                                            const trace::order::MergeOptions& reading) {
  constexpr std::size_t kShownMax = 8;
  const refine::CheckResult& r = c.result;
  const bool is_stuck = r.verdict == refine::Verdict::kViolates && r.orders && r.failed_at && !r.explanations.empty();
  if (!is_stuck || trace::file::IsReadOnce(c.trace)) return {};
  auto merged = trace::order::MergedTrace::Open({c.trace}, reading);
  if (!merged.ok() || merged->header().clock_error_ns) return {};
  std::vector<report::StuckEvent> stuck;
  std::set<std::string> nodes = {r.failed_at->id.node};
  trace::file::LocatedEvent located;
  for (std::uint64_t at = 1; at <= r.event_count + r.ignored_count && stuck.size() < kShownMax; ++at) {
    const auto more = merged->Next(located);
    if (!more.ok() || !*more) break;
    const trace::Event& e = located.event;
    if (!e.causes.empty() || !e.vclock.empty() || !e.versions.empty() || !e.operation.empty()) return {};
    const auto last = r.cut.find(e.id.node);
    const bool is_explained = last != r.cut.end() && !(last->second < std::pair(e.id.incarnation, e.id.seq));
    if (is_explained || !nodes.insert(e.id.node).second) continue;
    report::StuckEvent& next = stuck.emplace_back();
    Locate(located, at, next.event);
    if (is_mapped) {
      next.line_text = LineOf(next.event, reading.lanes.reader);
    } else {
      checker.DescribeClaim(e, next.event);
    }
  }
  return stuck;
}

}  // namespace kelpie::driver
