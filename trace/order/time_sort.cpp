#include "trace/order/time_sort.h"

#include <algorithm>

#include "trace/order/lanes.h"

namespace kelpie::trace::order {

namespace {

bool HasReturn(const file::LocatedEvent& line) { return line.event.kind == EventKind::kCall && line.end_time; }

// A line without a time has no place in the order, and leaves as soon as it is read.
std::pair<std::int64_t, std::int64_t> IntervalOf(const file::LocatedEvent& line) {
  const std::int64_t start = line.event.hybrid_ns.value_or(INT64_MIN);
  return {start, HasReturn(line) ? line.end_time.value_or(start) : start};
}

}  // namespace

bool TimeSort::Window::Admit(std::optional<std::int64_t> start) {
  if (!start) return true;
  if (*start < floor_) return false;
  starts_.push(*start);
  if (starts_.size() > size_) {
    floor_ = starts_.top();
    starts_.pop();
  }
  return true;
}

TimeSort::TimeSort(std::vector<Opener> files, const Options& options)
    : options_(options), window_size_(options.window_lines / std::max<std::size_t>(files.size(), 1) + 1) {
  for (Opener& open : files) sources_.push_back({std::move(open), Window(window_size_)});
}

Status TimeSort::Note(std::size_t file, Line line) {
  Source& source = sources_[file];
  const std::uint64_t index = source.line_count++;
  if (index == 0) source.path = line->file;
  NoteInterval(*line);
  if (source.open && source.window.Admit(line->event.hybrid_ns)) return {};
  return Hold(file, index, std::move(line));
}

void TimeSort::NoteInterval(const file::LocatedEvent& line) {
  if (!line.event.hybrid_ns) return;
  Node& node = nodes_[line.event.id.node];
  const Interval interval = IntervalOf(line);
  const std::optional<Interval> last = std::exchange(node.last, interval);
  node.has_overlap = node.has_overlap || line.event.id.node.empty() ||
                     (last && std::max(*last, interval).first < std::min(*last, interval).second);
  node.is_out_of_order = node.is_out_of_order || (last && interval < *last);
}

Status TimeSort::Hold(std::size_t file, std::uint64_t index, Line line) {
  const std::size_t held = lines_.size() + returns_.size();
  if (held >= options_.held_lines_max) {
    return Error{.kind = ErrorKind::kTooManyBuffered,
                 .place = PlaceOf(*line),
                 .message = "more than " + std::to_string(options_.held_lines_max) +
                            " lines had to be held in memory to sort the log by `start`",
                 .hint = sources_[file].open ? "sort the lines by their start, or give each client a file of its own"
                                             : "write the log to a file first; a pipe is held whole"};
  }
  held_peak_ = std::max(held_peak_, held + 1);
  const LineKey key{IntervalOf(*line), file, index};
  lines_.emplace(key, std::move(line));
  return {};
}

void TimeSort::Rewind() {
  for (std::size_t file = 0; file < sources_.size(); ++file) {
    Source& source = sources_[file];
    source.window = Window(window_size_);
    source.read_count = 0;
    if (source.open && source.line_count > 0) unread_.emplace(INT64_MIN, file);
  }
}

Status TimeSort::Begin() {
  has_begun_ = true;
  const auto is_in_doubt = [](const auto& entry) { return entry.second.is_out_of_order && !entry.second.has_overlap; };
  Status found = std::ranges::any_of(nodes_, is_in_doubt) ? FindOverlaps() : Status();
  Rewind();
  return found;
}

// In sorted lines, some neighbors overlap if any two do. This takes one more reading.
Status TimeSort::FindOverlaps() {
  Lines late;
  for (const auto& [key, line] : lines_) late.emplace(key, std::make_unique<file::LocatedEvent>(*line));
  for (auto& [name, node] : nodes_) node.last.reset();
  Rewind();
  Status read = ReadAhead();
  for (; read.ok() && !lines_.empty(); read = ReadAhead()) NoteInterval(*lines_.extract(lines_.begin()).mapped());
  lines_ = std::move(late);
  return read;
}

Status TimeSort::ReadAhead() {
  const auto is_first_known = [this] {
    if (lines_.empty()) return false;
    const auto& [key, line] = *lines_.begin();
    return !line->event.hybrid_ns || std::get<Interval>(key).first < unread_.begin()->first;
  };
  while (!unread_.empty() && !is_first_known()) {
    auto entry = unread_.extract(unread_.begin());
    Source& source = sources_[entry.mapped()];
    Status read = ReadLine(entry.mapped());
    if (!read.ok()) return read;
    entry.key() = source.window.floor();
    if (source.read_count < source.line_count) {
      unread_.insert(std::move(entry));
    } else {
      source.reader.reset();
    }
  }
  return {};
}

Status TimeSort::ReadLine(std::size_t file) {
  Source& source = sources_[file];
  if (!source.reader) {
    Result<file::TraceReader> reader = source.open();
    if (!reader.ok()) return reader.TakeError();
    source.reader = std::move(*reader);
  }
  auto line = std::make_unique<file::LocatedEvent>();
  Result<bool> more = source.reader->Next(*line);
  if (!more.ok()) return more.TakeError();
  if (!*more) {
    return Error{.kind = ErrorKind::kCannotRead,
                 .place = {.file = source.path},
                 .message = "the log became shorter while it was read",
                 .hint = "check a copy of it"};
  }
  const std::uint64_t index = source.read_count++;
  return source.window.Admit(line->event.hybrid_ns) ? Hold(file, index, std::move(line)) : Status();
}

TimeSort::Line TimeSort::TakeFirstLine() {
  Line line = std::move(lines_.extract(lines_.begin()).mapped());
  if (!options_.has_intervals) return line;
  Event& event = line->event;
  if (event.kind == EventKind::kCall)
    event.operation = line->file + ":" + std::to_string(line->line) + "#" + std::to_string(++call_count_);
  if (HasReturn(*line)) {
    // Lines without a node may come from several clocks. A node's own clock has no error.
    const std::int64_t delay = event.id.node.empty() ? options_.clock_error : 0;
    const std::int64_t end = std::min(IntervalOf(*line).second, INT64_MAX - delay) + delay;
    Line result = std::make_unique<file::LocatedEvent>(*line);
    result->event.kind = EventKind::kReturn;
    result->event.hybrid_ns = end;
    ++return_count_;
    returns_.emplace(std::tuple(end, nodes_[event.id.node].has_overlap, call_count_), std::move(result));
  }
  event.outcome.reset();
  return line;
}

Result<TimeSort::Line> TimeSort::Next() {
  Status status = has_begun_ ? Status() : Begin();
  if (status.ok()) status = ReadAhead();
  if (!status.ok()) return status.TakeError();
  if (lines_.empty() && returns_.empty()) return Line();
  const bool is_return =
      lines_.empty() ||
      (!returns_.empty() && returns_.begin()->first < std::tuple(IntervalOf(*lines_.begin()->second).first, true, 0U));
  Line event = is_return ? std::move(returns_.extract(returns_.begin()).mapped()) : TakeFirstLine();
  event->event.id.seq = ++nodes_[event->event.id.node].event_count;
  return event;
}

}  // namespace kelpie::trace::order
