#include "trace/order/lanes.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <span>
#include <utility>

#include "trace/file/follower.h"
#include "trace/file/log/log_folder.h"
#include "trace/file/log/related_logs.h"
#include "trace/file/run.h"
#include "trace/order/log_order.h"
#include "trace/order/time_window.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/event_names.h"

namespace kelpie::trace::order {

namespace {

std::string WhereIs(const file::LocatedEvent& event) {
  return event.file +
         (event.line != 0 ? " line " + std::to_string(event.line) : " byte " + std::to_string(event.offset));
}

}  // namespace

void NoteEnd(const file::TraceReader& reader, FileFacts& facts) {
  facts.is_read_to_end = true;
  facts.torn_tail = reader.torn_tail();
  facts.torn_offset = reader.torn_offset();
  facts.damage = reader.damage();
  facts.damage_count = reader.damage_count();
  facts.dropped_bytes = reader.dropped_bytes();
  facts.counts = reader.counts();
  facts.warnings = reader.Warnings();
}

file::ReadWarnings Lanes::Warnings() const {
  // The folder of a run that is still written changes while it is read.
  std::set<std::string> read = file::Follower::EarlierFiles(options_.reader.wait);
  for (const FileFacts& facts : facts_) read.insert(facts.path);
  file::ReadWarnings all = options_.reader.wait ? file::UnreadEntriesOnce(paths_, read, options_.reader) : unread_entries_;
  for (std::size_t i = 0; i < facts_.size(); ++i) {
    const file::ReadWarnings own = sources_[i].reader ? sources_[i].reader->Warnings() : facts_[i].warnings;
    all.insert(all.end(), own.begin(), own.end());
    const FileFacts& facts = facts_[i];
    // Without a time stamp, an empty file could not be joined with the parts that only their times have joined.
    const auto is_its_log = [&](const Source& other) {
      const std::vector<std::string>& parts = other.log.later_parts;
      return !parts.empty() && file::LogNameOf(parts.front()) != file::LogNameOf(facts_[&other - sources_.data()].path) &&
             file::AreNamedAlike(parts.front(), facts.path);
    };
    // A run without any event is refused, and a header says that its writer has begun.
    if (facts_.size() > 1 && facts.is_read_to_end && facts.counts.records == 0 && !facts.has_header &&
        std::ranges::none_of(sources_, is_its_log)) {
      all.push_back({DoubtKind::kEmptyLog,
                     {.file = facts.path},
                     "this log has no line, so what its writer did was not checked"});
    }
  }
  if (window_ && window_->doubt()) all.push_back(*window_->doubt());
  return all;
}

Result<Lanes> Lanes::Open(const std::vector<std::string>& paths, const LaneOptions& options) {
  Lanes lanes(paths, options);
  std::set<std::string> read;
  file::ReadWarnings of_parts;
  for (const std::string& path : paths) {
    Result<file::Logs> logs = file::ListLogs(path, lanes.options_.reader);
    if (!logs.ok()) return logs.TakeError();
    of_parts.insert(of_parts.end(), logs->warnings.begin(), logs->warnings.end());
    for (file::Log& log : logs->all) {
      std::vector<std::string>& later_parts = log.options.log.later_parts;
      if (std::ranges::count(options.reader.left_out, log.path) > 0) continue;
      if (options.fault == PlantedFault::kSwapsParts && !later_parts.empty()) std::swap(log.path, later_parts.back());
      Status added = lanes.AddFile(log.path, log.options.log);
      if (!added.ok()) return added.TakeError();
      read.insert(log.path);
      read.insert(log.options.log.later_parts.begin(), log.options.log.later_parts.end());
    }
  }
  if (lanes.sources_.empty()) {
    return Error{
        .kind = ErrorKind::kEmptyRun, .message = "no trace is named", .expected = "at least one file or directory"};
  }
  Status sorted = lanes.SortOwnFiles();
  if (!sorted.ok()) return sorted.TakeError();
  lanes.unread_entries_ = file::UnreadEntriesOnce(paths, read, options.reader);
  lanes.unread_entries_.insert(lanes.unread_entries_.end(), of_parts.begin(), of_parts.end());
  return lanes;
}

Result<file::TraceReader> Lanes::OpenReader(const std::string& path, const file::LogOptions& log) const {
  file::ReaderOptions options = options_.reader;
  options.log = log;
  return file::TraceReader::Open(path, options);
}

Status Lanes::AddFile(const std::string& path, const file::LogOptions& log) {
  Result<file::TraceReader> reader = OpenReader(path, log);
  if (!reader.ok()) return reader.TakeError();
  const std::size_t index = sources_.size();
  facts_.push_back({.path = path, .header = reader->header(), .has_header = reader->has_header()});
  Source& source = sources_.emplace_back();
  source.log = log;
  const std::string& node = facts_.back().header.node;
  source.is_shared = node.empty();
  if (source.is_shared) {
    source.reader = std::move(*reader);
    unread_shared_.push_back(index);
    return Status();
  }
  // The usual few files stay open. A run of very many incarnations would use up buffers and
  // descriptors, so the rest are opened again in their turn; a pipe cannot be.
  constexpr std::size_t kKeptOpen = 64;
  if (index < kKeptOpen || file::IsReadOnce(path)) source.reader = std::move(*reader);
  lanes_[LaneOf(node)].own_files.push_back(index);
  return Status();
}

Status Lanes::AddNewFiles() {
  for (const std::string& path : paths_) {
    Result<file::Logs> logs = file::ListLogs(path, options_.reader);
    if (!logs.ok()) return logs.TakeError();
    for (const file::Log& log : logs->all) {
      if (std::ranges::count(facts_, log.path, &FileFacts::path) > 0) continue;
      Status added = AddFile(log.path, log.options.log);
      if (!added.ok()) return added;
    }
  }
  return SortOwnFiles();
}

// Those that are still to be read.
Status Lanes::SortOwnFiles() {
  for (Lane& lane : lanes_) {
    const auto incarnation_of = [this](std::size_t file) { return facts_[file].header.incarnation; };
    std::ranges::stable_sort(std::span(lane.own_files).subspan(lane.own_index), {}, incarnation_of);
    const auto twice = std::ranges::adjacent_find(lane.own_files, {}, incarnation_of);
    if (twice == lane.own_files.end()) continue;
    return Error{.kind = ErrorKind::kRepeatedEvent,
                 .place = {.file = facts_[*(twice + 1)].path},
                 .message = "two files are of the same node and incarnation",
                 .found = lane.node + "/" + std::to_string(incarnation_of(*twice)) + ", also in " + facts_[*twice].path,
                 .expected = "one file for each node and incarnation"};
  }
  return Status();
}

std::size_t Lanes::LaneOf(const std::string& node) {
  const auto [entry, is_new] = lane_by_node_.try_emplace(node, lanes_.size());
  if (is_new) lanes_.emplace_back().node = node;
  return entry->second;
}

Status Lanes::AddLostNode(const std::string& node, std::size_t listed_by) {
  file::LocatedEvent lost{.file = facts_[listed_by].path};
  lost.event.id = {.node = node, .incarnation = 1, .seq = 1};
  lost.event.kind = EventKind::kLost;
  ++lost_node_count_;
  return Buffer(LaneOf(node), listed_by, std::make_unique<file::LocatedEvent>(std::move(lost)));
}

std::optional<std::size_t> Lanes::Find(const std::string& node) const {
  const auto entry = lane_by_node_.find(node);
  if (entry == lane_by_node_.end()) return std::nullopt;
  return entry->second;
}

std::unique_ptr<file::LocatedEvent> Lanes::TakeSpare() {
  if (spares_.empty()) return std::make_unique<file::LocatedEvent>();
  auto spare = std::move(spares_.back());
  spares_.pop_back();
  return spare;
}

file::LocatedEvent& Lanes::Pop(std::size_t lane_index) {
  constexpr std::size_t kSparesMax = 64;
  Lane& lane = lanes_[lane_index];
  if (spares_.size() == kSparesMax) spares_.pop_back();
  file::LocatedEvent& out = *spares_.emplace_back(std::move(lane.buffer.front().located));
  --sources_[lane.buffer.front().file].buffered;
  lane.buffer.pop_front();
  --buffered_;
  const EventId& id = out.event.id;
  if (lane.popped.empty() || lane.done.first != id.incarnation) {
    lane.popped[id.incarnation] = {id.seq, id.seq};
  } else {
    lane.popped.rbegin()->second.second = id.seq;
  }
  lane.done = PositionOf(id);
  return out;
}

bool Lanes::WasPopped(std::size_t lane, Position position) const {
  const auto entry = lanes_[lane].popped.find(position.first);
  if (entry == lanes_[lane].popped.end()) return false;
  return position.second >= entry->second.first && position.second <= entry->second.second;
}

bool Lanes::CanRead(std::size_t lane) const {
  return lanes_[lane].own_index < lanes_[lane].own_files.size() || lanes_[lane].cursor != nullptr;
}

std::uint64_t Lanes::CountEvents() const {
  std::uint64_t count = lost_node_count_ + (by_time_ ? by_time_->return_count() : 0);
  for (const FileFacts& facts : facts_) count += facts.event_count;
  return count;
}

Result<bool> Lanes::NextOf(std::size_t file, file::LocatedEvent& out) {
  Source& source = sources_[file];
  FileFacts& facts = facts_[file];
  if (!source.reader) {
    if (facts.is_read_to_end) return false;
    Result<file::TraceReader> reader = OpenReader(facts.path, source.log);
    if (!reader.ok()) return reader.TakeError();
    source.reader = std::move(*reader);
  }
  Result<bool> next = source.reader->Next(out);
  if (!next.ok()) return next;
  if (*next) {
    facts.event_count = source.reader->event_count();
    if (options_.fault == PlantedFault::kDropsRecords && facts.event_count % 5 == 0) return NextOf(file, out);
    if (out.has_plain_clock || out.counter || out.is_sorted_by_time) [[unlikely]] {
      const bool is_as_written = options_.is_file_order && (sources_.size() == 1 || !out.has_plain_clock);
      if (is_as_written) out.event.vclock.clear();
      if (!is_as_written && !unsorted_ && !clocks_ && !window_) unsorted_ = PlaceOf(out);
    }
    return next;
  }
  NoteEnd(*source.reader, facts);
  source.reader.reset();
  return next;
}

Result<bool> Lanes::Read(std::size_t lane) {
  if (std::unique_ptr<NodeCursor>& cursor = lanes_[lane].cursor) [[unlikely]] {
    auto event = TakeSpare();
    Status status = cursor->Next(*event);
    if (!cursor->has_more()) cursor.reset();
    if (status.ok()) status = Buffer(lane, lanes_[lane].cursor_file, std::move(event));
    return status.ok() ? Result<bool>(true) : status.TakeError();
  }
  while (CanRead(lane)) {
    const std::size_t file = lanes_[lane].own_files[lanes_[lane].own_index];
    auto event = TakeSpare();
    Result<bool> next = NextOf(file, *event);
    if (!next.ok()) return next;
    if (!*next) {
      ++lanes_[lane].own_index;
      if (!options_.reader.wait || CanRead(lane)) continue;
      Status added = AddNewFiles();
      if (!added.ok()) return added.TakeError();
      continue;
    }
    Status buffered = Buffer(lane, file, std::move(event));
    if (!buffered.ok()) return buffered.TakeError();
    return true;
  }
  return false;
}

Status Lanes::FillHeads() {
  for (std::size_t lane = 0; lane < lanes_.size(); ++lane) {
    if (!lanes_[lane].buffer.empty() || !CanRead(lane)) continue;
    Result<bool> read = Read(lane);
    if (!read.ok()) return read.TakeError();
  }
  return Status();
}

Status Lanes::ReadShared(std::size_t file) {
  if (is_sorted_by_time()) return ReadByTime();
  auto event = TakeSpare();
  Result<bool> next = NextOf(file, *event);
  if (!next.ok()) return next.TakeError();
  if (!*next) {
    unread_shared_.erase(std::find(unread_shared_.begin(), unread_shared_.end(), file));
    return Status();
  }
  const std::string& node = event->event.id.node;
  Source& source = sources_[file];
  if (!clocks_ && source.is_nodeless != node.empty()) {
    Status checked = CheckNodeForm(source, *event);
    if (!checked.ok()) return checked;
  }
  if (options_.is_file_order && !clocks_) FollowPrevious(source, event->event);
  NarrowCommon(source, event->event);
  last_lane_ = LaneOf(node);
  if (source.read_count++ == 0) source.first_lane = last_lane_;
  if (last_lane_ != source.first_lane) source.has_several_nodes = true;
  if (is_splitting_) [[unlikely]] {
    Result<bool> is_left = LeaveToCursor(last_lane_, file, event->event.id);
    if (!is_left.ok()) return is_left.TakeError();
    if (*is_left) return Status();
  }
  return Buffer(last_lane_, file, std::move(event));
}

Status Lanes::SplitByNode() {
  options_.buffered_events_max = std::max(options_.buffered_events_max, options_.sorted_events_max);
  is_splitting_ = true;
  Status status;
  while (status.ok() && !unread_shared_.empty() && !unsorted_ && !is_sorted_by_time() && !clocks_)
    status = ReadShared(unread_shared_.front());
  is_splitting_ = false;
  return status;
}

Result<bool> Lanes::LeaveToCursor(std::size_t lane, std::size_t file, const EventId& id) {
  constexpr std::size_t kCursorsMax = 64;  // each one parses its file once more
  Lane& own = lanes_[lane];
  if (own.cursor && own.cursor_file == file) {
    own.cursor->Count();
    return true;
  }
  // Only the buffer sorts the events of a node that is in several files.
  while (CanRead(lane)) {
    Result<bool> read = Read(lane);
    if (!read.ok()) return read;
  }
  if (own.buffer.size() < options_.cursor_after || cursor_count_ == kCursorsMax || unsorted_ ||
      id < own.buffer.back().located->event.id || file::IsReadOnce(facts_[file].path)) {
    return false;
  }
  file::ReaderOptions options = options_.reader;
  options.log = sources_[file].log;
  options.wait = file::Follower::WithoutWaiting(options.wait);
  const auto open = [path = facts_[file].path, options] { return file::TraceReader::Open(path, options); };
  own.cursor = std::make_unique<NodeCursor>(open, id, options_.is_file_order);
  own.cursor->Count();
  own.cursor_file = file;
  ++cursor_count_;
  return true;
}

Status Lanes::CheckNodeForm(Source& source, const file::LocatedEvent& located) const {
  const Event& event = located.event;
  if (options_.reader.is_verbatim || (event.log && event.log->is_text)) return Status();
  const bool is_nodeless = event.id.node.empty();
  if (!source.is_nodeless) source.is_nodeless = is_nodeless;
  if (source.is_nodeless == is_nodeless) return Status();
  return Error{.kind = ErrorKind::kMixedForms,
               .place = PlaceOf(located),
               .message = "of the events of one file, all name their node or none does",
               .found = is_nodeless ? "no node" : "node " + event.id.node,
               .expected = is_nodeless ? "a node, as in the events before" : "no node, as in the events before"};
}

// The order of the file becomes a cause, so that every user of the events sees it.
void Lanes::FollowPrevious(Source& source, Event& event) const {
  if (sources_.size() == 1) {
    event.causes.clear();
    event.vclock.clear();
  }
  const bool is_other = source.previous.node != event.id.node;
  if (source.read_count > 0 && is_other && !unsorted_) event.causes.push_back(source.previous);
  source.previous = event.id;
}

Status Lanes::ReadInto(std::vector<Held>& all, std::size_t count) {
  for (std::size_t file = 0; file < sources_.size(); ++file) {
    while (!facts_[file].is_read_to_end && all.size() <= count) {
      auto event = std::make_unique<file::LocatedEvent>();
      Result<bool> next = NextOf(file, *event);
      if (!next.ok()) return next.TakeError();
      if (*next) all.push_back({std::move(event), file});
    }
  }
  return Status();
}

// Any fault ends the survey. Sorting then meets the fault too, and reports it.
std::optional<std::vector<std::vector<std::string>>> Lanes::Survey(PlainClocks& clocks) const {
  std::vector<std::vector<std::string>> nodes(sources_.size());
  std::map<std::string, std::pair<std::size_t, Position>> last;  // by node: its file and its last line
  file::LocatedEvent line;
  for (std::size_t file = 0; file < sources_.size(); ++file) {
    Result<file::TraceReader> reader = OpenReader(facts_[file].path, sources_[file].log);
    if (!reader.ok()) return std::nullopt;
    while (true) {
      const Result<bool> next = reader->Next(line);
      if (!next.ok()) return std::nullopt;
      if (!*next) break;
      const EventId& id = line.event.id;
      const auto [entry, is_new] = last.try_emplace(id.node, file, Position(id.incarnation, 0));
      if (is_new) nodes[file].push_back(id.node);
      auto& [its_file, position] = entry->second;
      position = id.incarnation > position.first ? Position(id.incarnation, 1)
                                                 : Position(position.first, position.second + 1);
      if (its_file != file || position != PositionOf(id)) return std::nullopt;
      if (!PlainClocks::CheckForm(line).ok() || !clocks.Survey(line).ok()) return std::nullopt;
    }
  }
  return nodes;
}

Result<bool> Lanes::TryStreaming(std::vector<Held>& read, bool is_ordered_by_time) {
  if (std::ranges::any_of(facts_, file::IsReadOnce, &FileFacts::path)) return false;
  PlainClocks clocks;
  const auto nodes = Survey(clocks);
  // Only all lines of a file with several nodes show which one is the earliest.
  const auto has_several = [](const std::vector<std::string>& of_file) { return of_file.size() > 1; };
  if (!nodes || (is_ordered_by_time && std::ranges::any_of(*nodes, has_several))) return false;
  for (std::size_t file = 0; file < sources_.size(); ++file) {
    Source& source = sources_[file];
    source.has_several_nodes = has_several((*nodes)[file]);
    for (const std::string& node : (*nodes)[file]) {
      Lane& lane = lanes_[LaneOf(node)];
      if (!source.is_shared || source.has_several_nodes) continue;
      source.is_shared = false;
      std::erase(unread_shared_, file);
      lane.own_files.push_back(file);
    }
  }
  clocks.Rewind();
  clocks_ = std::move(clocks);
  unsorted_.reset();
  // A file may have one node after the other.
  options_.buffered_events_max = std::max(options_.buffered_events_max, options_.sorted_events_max);
  for (Held& held : read) {
    const std::size_t lane = LaneOf(held.located->event.id.node);
    Status buffered = Buffer(lane, held.file, std::move(held.located));
    if (!buffered.ok()) return buffered.TakeError();
  }
  return true;
}

Result<std::optional<PlainClocks::Awaited>> Lanes::TranslateClock(std::size_t lane) {
  Held& head = lanes_[lane].buffer.front();
  auto awaited = clocks_->Translate(*head.located, unread_entries_);
  if (awaited.ok() && !*awaited) head.has_plain_clock = false;
  return awaited;
}

Status Lanes::Sort(bool is_ordered_by_time) {
  const auto refuse = [this](ErrorKind kind, const std::string& why) {
    return Error{.kind = kind,
                 .place = unsorted_.value_or(Place()),
                 .message = "the lines have to be sorted by their vclock, seq or start, but " + why,
                 .hint = "--order file reads the lines of a file as they are written"};
  };
  if (options_.reader.wait && !options_.reader.stamp_order)
    return refuse(ErrorKind::kMixedForms, "the trace is still being written");
  std::vector<Held> all;
  for (Lane& lane : lanes_) {
    if (!lane.popped.empty() || lane.cursor) return refuse(ErrorKind::kMixedForms, "the earlier lines have neither");
    std::move(lane.buffer.begin(), lane.buffer.end(), std::back_inserter(all));
    lane.buffer.clear();
  }
  buffered_ = 0;
  for (Source& source : sources_) source.buffered = 0;
  if (!all.empty() && all.front().located->is_sorted_by_time) return SortByTime(std::move(all));
  Status status = ReadInto(all, options_.surveyed_after);
  if (!status.ok()) return status;
  if (all.size() > options_.surveyed_after) {
    Result<bool> is_streamed = TryStreaming(all, is_ordered_by_time);
    if (!is_streamed.ok()) return is_streamed.TakeError();
    if (*is_streamed) return status;
  }
  for (Lane& lane : lanes_) lane.own_index = lane.own_files.size();
  unread_shared_.clear();
  status = ReadInto(all, options_.sorted_events_max);
  if (!status.ok()) return status;
  if (all.size() > options_.sorted_events_max)
    return refuse(ErrorKind::kTooManyBuffered, "there are more than " + std::to_string(options_.sorted_events_max));
  std::vector<file::LocatedEvent*> lines;
  for (const Held& held : all) lines.push_back(held.located.get());
  status = SortByCounters(lines, unread_entries_);
  if (!status.ok()) return status;
  std::sort(all.begin(), all.end(),
            [](const Held& a, const Held& b) { return a.located->event.id < b.located->event.id; });
  options_.buffered_events_max = all.size();
  for (std::size_t i = 0; i < all.size() && status.ok(); ++i) {
    const std::size_t lane = LaneOf(all[i].located->event.id.node);
    status = Buffer(lane, all[i].file, std::move(all[i].located));
  }
  unsorted_.reset();
  return status;
}

Status Lanes::OpenWindow(std::vector<Held> first_lines, bool can_read_again) {
  const auto read = [this](std::size_t file) -> Result<TimeWindow::Line> {
    TimeWindow::Line line = TakeSpare();
    Result<bool> next = NextOf(file, *line);
    if (!next.ok()) return next.TakeError();
    return *next ? std::move(line) : nullptr;
  };
  const auto await = [this](std::size_t file) { return !sources_[file].reader || sources_[file].reader->AwaitLine(); };
  window_ = std::make_shared<TimeWindow>(sources_.size(), options_.reader,
                                         facts_.front().header.clock_error_ns.value_or(0),
                                         can_read_again ? options_.reader.late_lines.get() : nullptr, read, await);
  unsorted_.reset();
  unread_shared_ = {0};
  Status status;
  for (std::size_t i = 0; i < first_lines.size() && status.ok(); ++i)
    status = window_->Admit(first_lines[i].file, std::move(first_lines[i].located));
  return status;
}

Status Lanes::SortByTime(std::vector<Held> first_lines) {
  const file::ReaderOptions& reader = options_.reader;
  const bool can_read_again = !reader.wait && !file::IsReadOnce(facts_.front().path);
  const bool trusts_window = reader.late_lines && reader.late_lines->reach != file::LateLines::Reach::kAny;
  if (reader.stamp_order && (trusts_window || !can_read_again))
    return OpenWindow(std::move(first_lines), can_read_again);
  std::vector<TimeSort::Opener> openers(sources_.size());
  for (std::size_t file = 0; file < sources_.size(); ++file) {
    if (file::IsReadOnce(facts_[file].path)) continue;
    file::ReaderOptions options = options_.reader;
    options.log = sources_[file].log;
    openers[file] = [path = facts_[file].path, options] { return file::TraceReader::Open(path, options); };
  }
  by_time_ = std::make_unique<TimeSort>(
      std::move(openers), TimeSort::Options{.clock_error = facts_.front().header.clock_error_ns.value_or(0),
                                            .window_lines = options_.time_window_lines,
                                            .held_lines_max = options_.sorted_events_max,
                                            .has_intervals = !options_.reader.stamp_order});
  Status status;
  for (std::size_t i = 0; i < first_lines.size() && status.ok(); ++i)
    status = by_time_->Note(first_lines[i].file, std::move(first_lines[i].located));
  for (std::size_t file = 0; file < sources_.size(); ++file) {
    while (status.ok() && !facts_[file].is_read_to_end) {
      auto line = std::make_unique<file::LocatedEvent>();
      Result<bool> next = NextOf(file, *line);
      if (!next.ok()) return next.TakeError();
      if (*next) status = by_time_->Note(file, std::move(line));
    }
  }
  unsorted_.reset();
  unread_shared_ = {0};
  return status;
}

Status Lanes::ReadByTime() {
  Result<TimeSort::Line> event = window_ ? window_->Next() : by_time_->Next();
  if (!event.ok()) return event.TakeError();
  if (!*event) {
    unread_shared_.clear();
    return Status();
  }
  Event& line = (*event)->event;
  last_lane_ = LaneOf(line.id.node);
  if (options_.reader.stamp_order) {
    // Stamps of different precision do not give one order to the lines that a node has in two logs.
    if (const Lane& lane = lanes_[last_lane_]; lane.sorted_count > 0 && lane.uncertainty_ns != line.uncertainty_ns)
      last_lane_ = LaneOf(line.id.node += line.uncertainty_ns > lane.uncertainty_ns ? "@coarse" : "@fine");
    Lane& lane = lanes_[last_lane_];
    if (lane.sorted_count == 0) lane.uncertainty_ns = line.uncertainty_ns;
    line.id.seq = ++lane.sorted_count;
  }
  return Buffer(last_lane_, 0, std::move(*event));
}

void Lanes::NarrowCommon(Source& source, const Event& event) {
  if (source.read_count == 0) {
    for (const auto& [object, version] : event.versions) source.common.push_back(object);
    return;
  }
  if (source.common.empty()) return;
  std::erase_if(source.common, [&event](const std::string& object) { return !event.versions.contains(object); });
}

Status Lanes::Buffer(std::size_t lane_index, std::size_t file, std::unique_ptr<file::LocatedEvent> located) {
  const file::LocatedEvent& event = *located;
  Lane& lane = lanes_[lane_index];
  const Position position = PositionOf(event.event.id);
  // Nearly always the end; files of one lane that overlap in time meet in the middle.
  std::size_t at = lane.buffer.size();
  while (at > 0 && position <= PositionOf(lane.buffer[at - 1].located->event.id)) --at;
  const bool is_buffered = at < lane.buffer.size() && PositionOf(lane.buffer[at].located->event.id) == position;
  if (is_buffered || position <= lane.done) {
    return Error{
        .kind = ErrorKind::kRepeatedEvent,
        .place = PlaceOf(event),
        .message =
            is_buffered ? "an event is recorded twice" : "an event is recorded twice, or after a later one of its node",
        .found = ToText(event.event.id) + (is_buffered ? ", also at " + WhereIs(*lane.buffer[at].located) : ""),
        .expected = "each node's events once, by incarnation and seq",
        .hint = lane.node.empty() && facts_.size() > 1
                    ? "files of several nodes say whose they are: \"node\" in the header, or in each event"
                    : ""};
  }
  if (buffered_ >= options_.buffered_events_max) {
    return Error{.kind = ErrorKind::kTooManyBuffered,
                 .place = PlaceOf(event),
                 .message = "more than " + std::to_string(options_.buffered_events_max) +
                            " events had to be read ahead to order the trace, the limit buffered_events_max",
                 .expected = "causes and versions that follow the order of recording more closely",
                 .hint = "raise the limit, or merge the trace into one file first"};
  }
  if (clocks_) [[unlikely]] {
    Status added = clocks_->Add(event);
    if (!added.ok()) return added;
  }
  ++buffered_;
  ++sources_[file].buffered;
  if (on_read_) on_read_(lane_index, event.event);
  lane.buffer.push_back({std::move(located), file, clocks_ && event.has_plain_clock});
  for (std::size_t i = lane.buffer.size() - 1; i > at; --i) std::swap(lane.buffer[i], lane.buffer[i - 1]);
  return Status();
}

}  // namespace kelpie::trace::order
