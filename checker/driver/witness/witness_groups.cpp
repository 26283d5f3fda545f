// Events that are one step: what they say together, and where the step may stand among the others (docs/semantics.md,
// "Order").
#include <algorithm>

#include "checker/driver/witness/witness_trace.h"
#include "trace/order/precedence.h"
#include "trace/value/event_names.h"

namespace kelpie::driver {

namespace {

// Does any of these events come behind that one? Numbers in canonical order; direct predecessors, by event.
bool IsAnyBehind(std::vector<std::uint32_t> events, std::uint32_t first,
                 const std::vector<std::vector<std::uint32_t>>& before) {
  std::vector<bool> is_seen(before.size(), false);
  while (!events.empty()) {
    const std::uint32_t event = events.back();
    events.pop_back();
    if (event == first) return true;
    if (event < first || is_seen[event]) continue;
    is_seen[event] = true;
    events.insert(events.end(), before[event].begin(), before[event].end());
  }
  return false;
}

}  // namespace

void WitnessTrace::LinkGroups(const std::map<std::string, std::vector<std::uint32_t>>& groups) {
  if (groups.empty()) return;
  trace::order::Precedence precedence(header_.clock_error_ns);
  std::vector<std::vector<std::uint32_t>> before;
  before.reserve(order_.size());
  for (const trace::EventId& id : order_) before.push_back(precedence.Add(events_.at(id).event));
  for (const auto& [name, members] : groups) {
    Entry& step = events_.at(order_[members.back()]);
    for (const std::uint32_t member : members) {
      if (member == members.back()) continue;
      std::vector<std::uint32_t> others = members;
      std::erase(others, member);
      step.joined.push_back({&events_.at(order_[member]).event, !IsAnyBehind(std::move(others), member, before)});
    }
  }
}

// The step comes before all that knows of an event that could be the last of its group, and behind all that any of them
// knows of.
std::optional<std::string> WitnessTrace::KeepOrderOfGroup(const Entry& step) {
  for (const Joined& one : step.joined) {
    const trace::Event& event = *one.event;
    const Position here = {event.id.incarnation, event.id.seq};
    const auto last = last_.find(event.id.node);
    bool is_late = heard_[event.id.node] >= here || (last != last_.end() && last->second > here);
    for (const auto& [object, version] : event.versions) {
      const auto known = versions_.find(object);
      is_late = is_late || (known != versions_.end() && known->second > version);
    }
    if (is_late && one.could_be_last) return ToText(step.event.id) + " comes after an event that knew of its group";
  }
  for (const Joined& one : step.joined) {
    Position& last = last_[one.event->id.node];
    last = std::max(last, Position{one.event->id.incarnation, one.event->id.seq});
    Hear(*one.event);
  }
  return std::nullopt;
}

}  // namespace kelpie::driver
