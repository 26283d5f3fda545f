#include "trace/order/plain_clocks.h"

#include <algorithm>

#include "trace/order/lanes.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::trace::order {

namespace {

constexpr std::size_t kSilentNodesMax = 20;  // that get a warning
constexpr std::uint64_t kDropInterval = 256;

using Clock = decltype(Event::vclock);

std::string ClockText(const Clock& clock) {
  const auto entry_text = [](const auto& entry) { return entry.first + ": " + std::to_string(entry.second.second); };
  return "{" + Joined(clock, ", ", entry_text) + "}";
}

}  // namespace

Status PlainClocks::CheckForm(const file::LocatedEvent& line) {
  const Event& event = line.event;
  if (!line.has_plain_clock && !event.vclock.empty()) {
    return Error{.kind = ErrorKind::kMixedForms,
                 .place = PlaceOf(line),
                 .message = "this vclock has pairs [incarnation, seq], and others of the run have plain counters",
                 .expected = "one form or the other"};
  }
  const auto has_ticked = [](const auto& entry) { return entry.second.second > 0; };
  if (event.vclock.contains(event.id.node) || std::ranges::none_of(event.vclock, has_ticked)) return {};
  return Error{.kind = ErrorKind::kMissingField,
               .place = PlaceOf(line),
               .message = "the vclock has no counter for the node of its line",
               .found = ClockText(event.vclock),
               .expected = event.id.node.empty() ? "a node" : "a counter for " + event.id.node,
               .hint = "the keys of a vclock are the values of `node`; the keys of an array count from 1"};
}

Error PlainClocks::Changed(const file::LocatedEvent& line, const std::string& node) {
  return {.kind = ErrorKind::kMissingCause,
          .place = PlaceOf(line),
          .message = "a long log with vector clocks is read twice, and this one changed in between",
          .found = "another number of lines of node " + node,
          .hint = "check a copy of the log"};
}

Status PlainClocks::Add(const file::LocatedEvent& line) {
  const std::size_t index = IndexOf(line.event.id.node);
  Node& node = nodes_[index];
  node.has_lines = true;
  if (line.counter) {
    if (node.counter && *line.counter <= node.counter->first) {
      return Error{.kind = ErrorKind::kSequenceRepeat,
                   .place = PlaceOf(line),
                   .message = "the seq of LogFields does not increase from " + NameOf(node.counter->second) +
                              " to this line of its node",
                   .found = std::to_string(*line.counter),
                   .expected = "more than " + std::to_string(node.counter->first),
                   .hint = "if the counter begins anew at a restart, write order |-> \"file\" in place of seq"};
    }
    node.counter = {*line.counter, SourceOf(line)};
  }
  if (!line.has_plain_clock) return {};
  if (is_rewound_ && node.dropped + node.stamps.size() == node.total) return Changed(line, node.name);
  Stamp stamp{.position = PositionOf(line.event.id), .source = SourceOf(line)};
  stamp.counts.reserve(line.event.vclock.size());
  for (const auto& [name, position] : line.event.vclock) {
    const auto [other, count] = stamp.counts.emplace_back(IndexOf(name), position.second);
    spread_[other] = count;
    stamp.sum += count;
  }
  stamp.own = spread_[index];
  const bool is_monotonic = node.stamps.empty() || IsCovered(node.stamps.back());
  for (const auto& [other, count] : stamp.counts) spread_[other] = 0;
  if (!is_monotonic) return Contradiction(line, node, node.stamps.back());
  node.stamps.push_back(std::move(stamp));
  return {};
}

Status PlainClocks::Survey(const file::LocatedEvent& line) {
  Status status = Add(line);
  Node& node = nodes_[IndexOf(line.event.id.node)];
  for (; node.stamps.size() > 1; ++node.dropped) node.stamps.pop_front();
  return status;
}

void PlainClocks::Complete() {
  for (Node& node : nodes_) {
    node.total = node.dropped + node.stamps.size();
    if (node.stamps.empty()) continue;
    for (const auto& [other, count] : node.stamps.back().counts) node.cursors[other].final_count = count;
  }
}

void PlainClocks::Rewind() {
  Complete();
  is_rewound_ = true;
  for (Node& node : nodes_) {
    node.stamps.clear();
    node.dropped = 0;
    node.counter.reset();
  }
}

Result<std::optional<PlainClocks::Awaited>> PlainClocks::Translate(file::LocatedEvent& line,
                                                                   file::ReadWarnings& warnings) {
  const std::size_t index = IndexOf(line.event.id.node);
  Node& node = nodes_[index];
  const Stamp& stamp = node.stamps[node.translated - node.dropped];
  for (const auto& [other, count] : stamp.counts) spread_[other] = count;
  Result<std::optional<Awaited>> awaited = AdvanceAll(line, index, stamp, warnings);
  for (const auto& [other, count] : stamp.counts) spread_[other] = 0;
  if (!awaited.ok() || *awaited) return awaited;

  auto entry = line.event.vclock.begin();
  for (const auto& [other, count] : stamp.counts) {
    const Cursor& cursor = node.cursors[other];
    entry->second = cursor.position;
    entry = cursor.passed == 0 ? line.event.vclock.erase(entry) : std::next(entry);
  }
  if (++node.translated % kDropInterval == 0) DropUnneeded(index);
  return awaited;
}

Result<std::optional<PlainClocks::Awaited>> PlainClocks::AdvanceAll(const file::LocatedEvent& line, std::size_t index,
                                                                    const Stamp& stamp, file::ReadWarnings& warnings) {
  for (const auto& [other_index, count] : stamp.counts) {
    Node& other = nodes_[other_index];
    if (other_index == index || count == 0) continue;
    if (!other.has_lines) {
      if (!std::exchange(other.is_reported_silent, true) && ++silent_count_ <= kSilentNodesMax) {
        warnings.push_back(
            {DoubtKind::kSilentNode, PlaceOf(line), "the vclock names the node " + other.name + ", which has no line"});
      }
      continue;
    }
    Cursor& cursor = nodes_[index].cursors[other_index];
    const Stamp* next = Advance(cursor, other, stamp.sum);
    if (cursor.passed < other.total && cursor.passed == other.dropped + other.stamps.size())
      return std::optional(Awaited{other.name, cursor.position});
    // Of several lines with the counter that this one knows, only the first has to precede it.
    if (cursor.own != count && next != nullptr && next->own <= count) return Contradiction(line, other, *next);
  }
  return std::optional<Awaited>();
}

const PlainClocks::Stamp* PlainClocks::Advance(Cursor& cursor, const Node& other, std::uint64_t sum) const {
  if (cursor.passed < other.dropped) return nullptr;  // no clock of the cursor's node reaches it
  for (; cursor.passed < other.dropped + other.stamps.size(); ++cursor.passed) {
    const Stamp& next = other.stamps[cursor.passed - other.dropped];
    if (!IsCovered(next) || next.sum == sum) return &next;
    cursor.own = next.own;
    cursor.position = next.position;
  }
  return nullptr;
}

void PlainClocks::DropUnneeded(std::size_t index) {
  Node& node = nodes_[index];
  std::uint64_t needed = node.translated - 1;  // Add compares the next clock with the last
  for (const Node& reader : nodes_) {
    const auto found = reader.cursors.find(index);
    if (&reader == &node || reader.translated == reader.total || found == reader.cursors.end()) continue;
    const Cursor& cursor = found->second;
    const bool is_held = cursor.passed >= node.dropped && cursor.passed < needed;
    if (is_held && node.stamps[cursor.passed - node.dropped].own <= cursor.final_count) needed = cursor.passed;
  }
  for (; node.dropped < needed; ++node.dropped) node.stamps.pop_front();
}

bool PlainClocks::IsCovered(const Stamp& stamp) const {
  return std::ranges::all_of(stamp.counts, [this](const auto& entry) { return entry.second <= spread_[entry.first]; });
}

std::size_t PlainClocks::IndexOf(const std::string& name) {
  const auto [entry, is_new] = index_by_name_.try_emplace(name, nodes_.size());
  if (is_new) {
    nodes_.emplace_back().name = name;
    spread_.push_back(0);
  }
  return entry->second;
}

PlainClocks::Source PlainClocks::SourceOf(const file::LocatedEvent& line) {
  const auto [entry, is_new] = index_by_file_.try_emplace(line.file, files_.size());
  if (is_new) files_.push_back(line.file);
  return {entry->second, line.line};
}

std::string PlainClocks::NameOf(const Source& source) const {
  return files_[source.file] + ":" + std::to_string(source.line);
}

Error PlainClocks::Contradiction(const file::LocatedEvent& line, const Node& node, const Stamp& earlier) const {
  Clock clock;
  for (const auto& [other, count] : earlier.counts) clock[nodes_[other].name].second = count;
  return {.kind = ErrorKind::kOrderCycle,
          .place = PlaceOf(line),
          .message = "by the counter of node " + node.name + " this line follows " + NameOf(earlier.source) +
                     ", but its vclock is not the larger one",
          .found = ClockText(line.event.vclock),
          .expected = "more than " + ClockText(clock),
          .hint = "a vector clock never decreases, and takes the maximum with every clock that it receives"};
}

}  // namespace kelpie::trace::order
