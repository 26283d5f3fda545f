#include "impl/torture/history.h"

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

namespace kelpie::torture {
namespace {

struct CounterHistory {
  std::multimap<std::uint64_t, const ClientCall*> committed;  // by count
  std::vector<std::int64_t> unknown_begins_ns;                // ascending
};

// Gives each increment the earliest time that is possible. A gap in the counts takes the earliest unknown calls.
std::string FindAnomalyOf(const CounterHistory& history) {
  std::uint64_t last_count = 0;
  std::int64_t earliest_ns = std::numeric_limits<std::int64_t>::min();
  std::size_t unknown_used = 0;
  for (const auto& [count, call] : history.committed) {
    const std::string name = "the count " + std::to_string(count);
    if (count == last_count) return count == 0 ? "a call returned the count 0" : "two calls returned " + name;
    if (std::max(earliest_ns, call->begin_ns) > call->end_ns) {
      return "a call returned " + name + " before a call with a lower count began";
    }
    const std::uint64_t gap = count - last_count - 1;
    if (gap > history.unknown_begins_ns.size() - unknown_used ||
        (gap > 0 && history.unknown_begins_ns[unknown_used + gap - 1] > call->end_ns)) {
      return "a call returned " + name + " before so many calls had been made";
    }
    unknown_used += gap;
    if (gap > 0) earliest_ns = std::max(earliest_ns, history.unknown_begins_ns[unknown_used - 1]);
    earliest_ns = std::max(earliest_ns, call->begin_ns);
    last_count = count;
  }
  return "";
}

}  // namespace

std::string FindAnomaly(std::vector<ClientCall> calls) {
  std::sort(calls.begin(), calls.end(),
            [](const ClientCall& a, const ClientCall& b) { return a.begin_ns < b.begin_ns; });
  std::map<std::string, CounterHistory> histories;
  for (const ClientCall& call : calls) {
    if (call.count) {
      histories[call.actor].committed.emplace(*call.count, &call);
    } else {
      histories[call.actor].unknown_begins_ns.push_back(call.begin_ns);
    }
  }
  for (const auto& [actor, history] : histories) {
    if (const std::string anomaly = FindAnomalyOf(history); !anomaly.empty()) return (actor + ": ").append(anomaly);
  }
  return "";
}

}  // namespace kelpie::torture
