#include "trace/order/log_order.h"

#include <algorithm>
#include <memory>
#include <tuple>
#include <utility>

#include "trace/file/log/inner_lines.h"
#include "trace/file/unusable_return.h"
#include "trace/order/lanes.h"
#include "trace/order/plain_clocks.h"

namespace kelpie::trace::order {

namespace {

std::string LineName(const file::LocatedEvent& line) { return line.file + ":" + std::to_string(line.line); }

// A line with what sorts it among those of its node. It inherits what it lacks from the line before.
struct CountedLine {
  file::LocatedEvent* line = nullptr;
  std::uint64_t own = 0;  // the node's counter in its clock
  std::uint64_t sum = 0;  // of all counters in the clock
  std::int64_t counter = INT64_MIN;
  [[nodiscard]] std::tuple<std::uint64_t, std::uint64_t, std::int64_t> key() const { return {own, sum, counter}; }
};

void AppendCounted(file::LocatedEvent& line, std::vector<CountedLine>& of_node) {
  CountedLine counted = of_node.empty() ? CountedLine() : of_node.back();
  counted.line = &line;
  if (line.counter) counted.counter = *line.counter;
  if (line.has_plain_clock) counted.own = counted.sum = 0;
  for (const auto& [node, position] : line.event.vclock) {
    counted.sum += position.second;
    if (node == line.event.id.node) counted.own = position.second;
  }
  of_node.push_back(counted);
}

}  // namespace

Status SortByCounters(std::vector<file::LocatedEvent*>& lines, file::ReadWarnings& warnings) {
  std::map<std::string, std::vector<CountedLine>> nodes;
  for (file::LocatedEvent* line : lines) {
    Status checked = PlainClocks::CheckForm(*line);
    if (!checked.ok()) return checked;
    AppendCounted(*line, nodes[line->event.id.node]);
  }
  lines.clear();
  PlainClocks clocks;
  for (auto& [node, of_node] : nodes) {
    std::ranges::stable_sort(of_node, {}, &CountedLine::key);
    std::map<std::uint64_t, std::uint64_t> counts;  // by incarnation
    for (const CountedLine& counted : of_node) {
      file::LocatedEvent& line = *lines.emplace_back(counted.line);
      line.event.id.seq = ++counts[line.event.id.incarnation];
      Status added = clocks.Add(line);
      if (!added.ok()) return added;
    }
  }
  clocks.Complete();
  for (file::LocatedEvent* line : lines) {
    if (!line->has_plain_clock) continue;
    auto translated = clocks.Translate(*line, warnings);
    if (!translated.ok()) return translated.TakeError();
  }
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
  file::MarkUnusableReturn(file::EditLog(event), event.outcome, "its node has no open call");
  event.kind = EventKind::kStep;
  event.outcome.reset();
  return {};
}

}  // namespace kelpie::trace::order
