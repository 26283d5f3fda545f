#include "checker/driver/events_around.h"

#include <set>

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

}  // namespace kelpie::driver
