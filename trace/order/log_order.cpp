#include "trace/order/log_order.h"

#include <algorithm>
#include <memory>
#include <set>
#include <tuple>
#include <utility>

#include "trace/order/lanes.h"

namespace kelpie::trace::order {

namespace {

using Clock = decltype(Event::vclock);

std::uint64_t CountOf(const Clock& clock, const std::string& node) {
  const auto entry = clock.find(node);
  return entry == clock.end() ? 0 : entry->second.second;
}

bool IsAtMost(const Clock& a, const Clock& b) {
  return std::all_of(a.begin(), a.end(),
                     [&](const auto& entry) { return entry.second.second <= CountOf(b, entry.first); });
}

std::string ClockText(const Clock& clock) {
  std::string text;
  for (const auto& [node, position] : clock)
    text.append(text.empty() ? "" : ", ").append(node).append(": ").append(std::to_string(position.second));
  return "{" + text + "}";
}

std::string LineName(const file::LocatedEvent& line) { return line.file + ":" + std::to_string(line.line); }

Error ClockContradiction(const file::LocatedEvent& line, const file::LocatedEvent& earlier) {
  return {.kind = ErrorKind::kOrderCycle,
          .place = PlaceOf(line),
          .message = "by the counter of node " + earlier.event.id.node + " this line follows " + LineName(earlier) +
                     ", but its vclock is not the larger one",
          .found = ClockText(line.event.vclock),
          .expected = "more than " + ClockText(earlier.event.vclock),
          .hint = "a vector clock never decreases, and takes the maximum with every clock that it receives"};
}

class CounterSort {
 public:
  Status Add(file::LocatedEvent& line) {
    const Event& event = line.event;
    if (!line.has_plain_clock && !event.vclock.empty()) {
      return Error{.kind = ErrorKind::kMixedForms,
                   .place = PlaceOf(line),
                   .message = "this vclock has pairs [incarnation, seq], and others of the run have plain counters",
                   .expected = "one form or the other"};
    }
    std::vector<Entry>& entries = nodes_[event.id.node].entries;
    Entry entry = entries.empty() ? Entry() : entries.back();
    entry.line = &line;
    if (line.counter) entry.counter = *line.counter;
    if (line.has_plain_clock) {
      entry.own = CountOf(event.vclock, event.id.node);
      entry.sum = 0;
      for (const auto& [node, position] : event.vclock) entry.sum += position.second;
      if (entry.sum > 0 && !event.vclock.contains(event.id.node)) {
        return Error{.kind = ErrorKind::kMissingField,
                     .place = PlaceOf(line),
                     .message = "the vclock has no counter for the node of its line",
                     .found = ClockText(event.vclock),
                     .expected = event.id.node.empty() ? "a node" : "a counter for " + event.id.node,
                     .hint = "the keys of a vclock are the values of `node`; the keys of an array count from 1"};
      }
    }
    entries.push_back(entry);
    return {};
  }

  Status Sort(std::vector<file::LocatedEvent*>& lines) {
    lines.clear();
    for (auto& [name, node] : nodes_) {
      std::stable_sort(node.entries.begin(), node.entries.end(),
                       [](const Entry& a, const Entry& b) { return a.key() < b.key(); });
      std::map<std::uint64_t, std::uint64_t> counts;  // by incarnation
      const Entry* counted = nullptr;
      for (const Entry& entry : node.entries) {
        file::LocatedEvent& line = *lines.emplace_back(entry.line);
        line.event.id.seq = ++counts[line.event.id.incarnation];
        if (line.counter && counted != nullptr && entry.counter <= counted->counter)
          return RepeatedSeq(line, *counted->line);
        if (line.counter) counted = &entry;
        if (!line.has_plain_clock) continue;
        if (!node.clocked.empty() && !IsAtMost(node.clocked.back()->event.vclock, line.event.vclock))
          return ClockContradiction(line, *node.clocked.back());
        node.clocked.push_back(&line);
      }
    }
    return {};
  }

  Result<Clock> PredecessorsOf(const file::LocatedEvent& line, file::ReadWarnings& warnings) {
    const Clock& clock = line.event.vclock;
    Clock predecessors;
    for (const auto& [name, position] : clock) {
      if (name == line.event.id.node || position.second == 0) continue;
      const auto node = nodes_.find(name);
      if (node == nodes_.end()) {
        if (silent_.insert(name).second && silent_.size() <= kSilentNodesMax)
          warnings.push_back(
              {"silent-node", PlaceOf(line), "the vclock names the node " + name + ", which has no line"});
        continue;
      }
      const std::vector<const file::LocatedEvent*>& clocked = node->second.clocked;
      const auto next = std::partition_point(clocked.begin(), clocked.end(), [&](const file::LocatedEvent* other) {
        return IsAtMost(other->event.vclock, clock) && !IsAtMost(clock, other->event.vclock);
      });
      const Event* last = next == clocked.begin() ? nullptr : &(*std::prev(next))->event;
      // Of several lines with the counter that this one knows, only the first has to precede it.
      const bool is_known_found = last != nullptr && CountOf(last->vclock, name) == position.second;
      if (!is_known_found && next != clocked.end() && CountOf((*next)->event.vclock, name) <= position.second)
        return ClockContradiction(line, **next);
      if (last != nullptr) predecessors.emplace(name, PositionOf(last->id));
    }
    return predecessors;
  }

 private:
  static constexpr std::size_t kSilentNodesMax = 20;  // that get a warning
  struct Entry {
    file::LocatedEvent* line = nullptr;
    std::uint64_t own = 0;  // the node's counter in its clock
    std::uint64_t sum = 0;  // of all counters in the clock
    std::int64_t counter = INT64_MIN;
    [[nodiscard]] std::tuple<std::uint64_t, std::uint64_t, std::int64_t> key() const { return {own, sum, counter}; }
  };
  struct Node {
    std::vector<Entry> entries;
    std::vector<const file::LocatedEvent*> clocked;
  };

  static Error RepeatedSeq(const file::LocatedEvent& line, const file::LocatedEvent& earlier) {
    return {.kind = ErrorKind::kSequenceRepeat,
            .place = PlaceOf(line),
            .message = "the seq of LogFields does not increase from " + LineName(earlier) + " to this line of its node",
            .found = std::to_string(line.counter.value_or(0)),
            .expected = "more than " + std::to_string(earlier.counter.value_or(0))};
  }

  std::map<std::string, Node> nodes_;
  std::set<std::string> silent_;
};

// A line, and its return if the line has an end time.
struct TimedLine {
  std::int64_t start = 0;
  std::int64_t end = 0;
  file::LocatedEvent* line = nullptr;
  file::LocatedEvent* result = nullptr;
};

void NumberByTime(std::vector<TimedLine>& lines, std::int64_t clock_error) {
  std::ranges::stable_sort(lines, {}, [](const TimedLine& one) { return std::pair(one.start, one.end); });
  const auto overlap = [](const TimedLine& a, const TimedLine& b) { return b.start < a.end; };
  const bool is_sequential =
      !lines.front().line->event.id.node.empty() && std::ranges::adjacent_find(lines, overlap) == lines.end();
  std::vector<Event*> events;
  for (const TimedLine& one : lines) {
    events.push_back(&one.line->event);
    if (one.result != nullptr) events.push_back(&one.result->event);
  }
  // Lines without a node may come from several clocks. A node's own clock has no error.
  const std::int64_t delay = lines.front().line->event.id.node.empty() ? clock_error : 0;
  for (Event* event : events) {
    if (event->kind == EventKind::kReturn && event->hybrid_ns)
      event->hybrid_ns = *event->hybrid_ns > INT64_MAX - delay ? INT64_MAX : *event->hybrid_ns + delay;
  }
  if (!is_sequential) {
    std::ranges::stable_sort(
        events, {}, [](const Event* event) { return std::pair(event->hybrid_ns, event->kind == EventKind::kReturn); });
  }
  for (std::size_t i = 0; i < events.size(); ++i) events[i]->id.seq = i + 1;
}

}  // namespace

std::vector<std::unique_ptr<file::LocatedEvent>> SortByTimes(const std::vector<file::LocatedEvent*>& lines,
                                                             std::int64_t clock_error) {
  std::vector<std::unique_ptr<file::LocatedEvent>> returns(lines.size());
  std::map<std::string, std::vector<TimedLine>> nodes;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    file::LocatedEvent& line = *lines[i];
    if (line.event.kind == EventKind::kCall) line.event.operation = LineName(line) + "#" + std::to_string(i + 1);
    if (line.event.kind == EventKind::kCall && line.end_time) {
      returns[i] = std::make_unique<file::LocatedEvent>(line);
      returns[i]->event.kind = EventKind::kReturn;
      returns[i]->event.hybrid_ns = line.end_time;
    }
    line.event.outcome.reset();
    const std::int64_t start = line.event.hybrid_ns.value_or(INT64_MIN);
    nodes[line.event.id.node].push_back(
        {start, returns[i] ? line.end_time.value_or(0) : start, &line, returns[i].get()});
  }
  for (auto& [node, timed] : nodes) NumberByTime(timed, clock_error);
  return returns;
}

Status SortByCounters(std::vector<file::LocatedEvent*>& lines, file::ReadWarnings& warnings) {
  CounterSort sort;
  for (file::LocatedEvent* line : lines) {
    Status added = sort.Add(*line);
    if (!added.ok()) return added;
  }
  Status sorted = sort.Sort(lines);
  if (!sorted.ok()) return sorted;
  std::vector<Clock> clocks;
  clocks.reserve(lines.size());
  for (const file::LocatedEvent* line : lines) {
    Result<Clock> clock = sort.PredecessorsOf(*line, warnings);
    if (!clock.ok()) return clock.TakeError();
    clocks.push_back(std::move(*clock));
  }
  for (std::size_t i = 0; i < lines.size(); ++i) lines[i]->event.vclock = std::move(clocks[i]);
  return {};
}

Status OperationPairs::Pair(file::LocatedEvent& line) {
  Event& event = line.event;
  if ((event.kind != EventKind::kCall && event.kind != EventKind::kReturn) || !event.operation.empty()) return {};
  if (event.kind == EventKind::kCall) {
    const auto [open, is_new] = open_.try_emplace(event.id.node, LineName(line) + "#" + std::to_string(event.id.seq));
    event.operation = open->second;
    if (is_new) return {};
    return Error{
        .kind = ErrorKind::kRepeatedEvent,
        .place = PlaceOf(line),
        .message = "the node of this call has a call that has not returned, so a return could belong to either",
        .found = "the call at " + open->second.substr(0, open->second.rfind('#')),
        .expected = "one call of a node at a time",
        .hint = "give `node` or `operation` in LogFields"};
  }
  if (auto open = open_.extract(event.id.node)) {
    event.operation = std::move(open.mapped());
    return {};
  }
  LogLine log = event.log ? *event.log : LogLine();
  log.lack = "it is a return, and its node has no open call";
  event.log = std::make_shared<const LogLine>(std::move(log));
  event.kind = EventKind::kStep;
  event.outcome.reset();
  return {};
}

}  // namespace kelpie::trace::order
