// The events of a run by node: a lane holds one node's events by (incarnation, seq), however
// they are spread over files.
//
//   Result<Lanes> lanes = Lanes::Open({"run-7"}, {});
//   Status status = lanes->FillHeads();
//   if (const file::LocatedEvent* head = lanes->Head(0)) ...
//   file::LocatedEvent& event = lanes->Pop(0);
//
// Two kinds of files. A file whose header names its node belongs to one lane and is read when
// that lane needs an event. A shared file (no node in its header) feeds as many lanes as its
// events name, and is read front to back, so events of lanes that are not asked for pile up.
// Invariants: a lane's events come in strictly growing (incarnation, seq); memory is what is
// buffered; the lanes' numbers are stable, new ones are added at the end.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "trace/file/trace_reader.h"
#include "trace/order/node_cursor.h"
#include "trace/order/plain_clocks.h"
#include "trace/order/planted_fault.h"
#include "trace/order/time_sort.h"
#include "trace/value/event.h"
#include "trace/value/result.h"

namespace kelpie::trace::order {

class TimeWindow;

struct LaneOptions {
  file::ReaderOptions reader;
  // Events read ahead and not yet taken, of all lanes; more is kTooManyBuffered.
  std::size_t buffered_events_max = 200'000;
  bool is_strict = false;  // --strict, for file::ExitWithWarnings
  // Each event follows the one before it in its file. In a run of one file nothing else orders events.
  bool is_file_order = false;
  // Events of a run that has to be sorted, and is held whole; more is kTooManyBuffered.
  std::size_t sorted_events_max = 2'000'000;
  // A longer run with plain vector clocks or counters is read twice instead, if each node's lines are in order.
  std::size_t surveyed_after = 4'096;
  std::size_t time_window_lines = TimeSort::Options().window_lines;
  std::size_t cursor_after = 1'024;  // events of a node that SplitByNode holds, before it opens a cursor for the others
  PlantedFault fault = PlantedFault::kNone;
};

// What is known of one file of the run.
struct FileFacts {
  std::string path;
  Header header;
  bool has_header = false;
  bool is_read_to_end = false;
  bool torn_tail = false;
  std::uint64_t torn_offset = 0;
  std::uint64_t event_count = 0;  // read so far
  // With salvage: what was passed over, once read to its end.
  std::vector<file::Damage> damage;
  std::uint64_t damage_count = 0;
  std::uint64_t dropped_bytes = 0;
  file::ReadWarnings warnings;  // once read to its end
  file::InputCounts counts;     // likewise
};

// Copies into `facts` what a reader knows at the end of its file.
void NoteEnd(const file::TraceReader& reader, FileFacts& facts);

class Lanes {
 public:
  // Position in a lane; an event is at its (incarnation, seq).
  using Position = std::pair<std::uint64_t, std::uint64_t>;

  // Paths are files, directories (OpenRun) and "-". Reads headers only, and the first event
  // of files without one.
  [[nodiscard]] static Result<Lanes> Open(const std::vector<std::string>& paths, const LaneOptions& options);

  [[nodiscard]] std::size_t size() const { return lanes_.size(); }
  [[nodiscard]] const std::string& NodeOf(std::size_t lane) const { return lanes_[lane].node; }
  [[nodiscard]] std::optional<std::size_t> Find(const std::string& node) const;
  [[nodiscard]] const std::vector<FileFacts>& files() const { return facts_; }
  // Of the folders, and of the files as far as they were read.
  [[nodiscard]] file::ReadWarnings Warnings() const;

  // An event stays where it was read.
  struct Held {
    std::unique_ptr<file::LocatedEvent> located;
    std::size_t file = 0;  // that it came from
    bool has_plain_clock = false;
  };
  // nullptr: nothing is buffered.
  [[nodiscard]] const file::LocatedEvent* Head(std::size_t lane) const {
    return lanes_[lane].buffer.empty() ? nullptr : lanes_[lane].buffer.front().located.get();
  }
  [[nodiscard]] const std::deque<Held>& Buffered(std::size_t lane) const { return lanes_[lane].buffer; }
  // The caller's, to change or to move from, until the next event is read or popped. Requires: Head(lane) != nullptr.
  [[nodiscard]] file::LocatedEvent& Pop(std::size_t lane);
  // The last popped event; (0, 0) before.
  [[nodiscard]] Position Done(std::size_t lane) const { return lanes_[lane].done; }
  // Whether an event at that position was popped. Requires: position <= Done(lane).
  [[nodiscard]] bool WasPopped(std::size_t lane, Position position) const;

  // Whether the lane's own files have more than is buffered.
  [[nodiscard]] bool CanRead(std::size_t lane) const;
  // Buffers one more event of the lane's own files; false at their end.
  [[nodiscard]] Result<bool> Read(std::size_t lane);
  // Read() for every lane that has no head and can read.
  [[nodiscard]] Status FillHeads();

  // A node whose file is missing: of its events it is known that they were lost. Requires: it has no lane.
  [[nodiscard]] Status AddLostNode(const std::string& node, std::size_t listed_by);

  // Shared files that are not at their end, and how to read one event of one.
  [[nodiscard]] const std::vector<std::size_t>& unread_shared() const { return unread_shared_; }
  [[nodiscard]] Status ReadShared(std::size_t file);
  // Reads the shared files to their ends, or until needs_sorting(). The lanes of the busiest nodes then read their
  // events again as from files of their own, and all other events are buffered.
  [[nodiscard]] Status SplitByNode();
  // How many events of a shared file are buffered.
  [[nodiscard]] std::size_t BufferedOf(std::size_t file) const { return sources_[file].buffered; }
  // Whether its events name no node, so that its order is the file's own.
  [[nodiscard]] bool IsNodeless(std::size_t file) const { return sources_[file].is_nodeless.value_or(false); }
  // Whether its events so far are of one node.
  [[nodiscard]] bool HasOneNode(std::size_t file) const { return !sources_[file].has_several_nodes; }
  [[nodiscard]] std::uint64_t ReadCountOf(std::size_t file) const { return sources_[file].read_count; }
  // Objects that every event of that file named in its versions, so far.
  [[nodiscard]] const std::vector<std::string>& CommonObjects(std::size_t file) const { return sources_[file].common; }

  // The events that the files have given so far, and those that were made up: returns, and losses of whole nodes.
  [[nodiscard]] std::uint64_t CountEvents() const;

  // The lane of the event that was buffered last.
  [[nodiscard]] std::size_t last_lane() const { return last_lane_; }

  // An event was read whose place in its lane shows only among all events of the run.
  [[nodiscard]] bool needs_sorting() const { return unsorted_.has_value(); }
  // Buffers the whole run, as SortByCounters orders it, unless a first pass shows that it is in that order already.
  // Lines with a start come from a TimeSort instead, as if file 0 were shared and had them all.
  // Every buffered event is buffered anew. Fails if an event was popped. Requires: needs_sorting().
  [[nodiscard]] Status Sort(bool is_ordered_by_time);
  [[nodiscard]] bool is_sorted_by_time() const { return by_time_ != nullptr || window_ != nullptr; }
  // ReaderOptions::stamp_order sorts the lines, so nothing but their times orders them.
  [[nodiscard]] bool is_sorted_by_stamps() const { return is_sorted_by_time() && options_.reader.stamp_order; }
  // Whether the head's vector clock still holds plain counters. Requires: Head(lane) != nullptr.
  [[nodiscard]] bool HasPlainClock(std::size_t lane) const { return lanes_[lane].buffer.front().has_plain_clock; }
  // PlainClocks::Translate for that head.
  [[nodiscard]] Result<std::optional<PlainClocks::Awaited>> TranslateClock(std::size_t lane);

  // Called with each event and its lane as it is buffered.
  void set_on_read(std::function<void(std::size_t, const Event&)> on_read) { on_read_ = std::move(on_read); }

 private:
  struct Lane {
    Lane() = default;
    Lane(Lane&&) = default;  // else a vector tries to copy it, since moving a deque may throw

    std::string node;
    std::vector<std::size_t> own_files;  // by incarnation
    std::size_t own_index = 0;
    std::unique_ptr<NodeCursor> cursor;  // instead of own files
    std::size_t cursor_file = 0;
    std::deque<Held> buffer;
    Position done = {0, 0};
    std::map<std::uint64_t, std::pair<std::uint64_t, std::uint64_t>> popped;  // incarnation -> first, last seq
    // Of lines that their stamps have sorted:
    std::uint64_t sorted_count = 0;
    std::int64_t uncertainty_ns = 0;  // of the first
  };
  struct Source {
    std::optional<file::TraceReader> reader;  // closed until needed
    file::LogOptions log;
    bool is_shared = false;
    std::optional<bool> is_nodeless;
    std::size_t first_lane = 0;
    bool has_several_nodes = false;
    EventId previous;  // with is_file_order
    std::size_t buffered = 0;
    std::uint64_t read_count = 0;
    std::vector<std::string> common;
  };

  Lanes(std::vector<std::string> paths, const LaneOptions& options) : paths_(std::move(paths)), options_(options) {
    options_.reader.allows_plain_clocks = true;
    options_.reader.is_file_order = options.is_file_order;
  }
  // Of a run that is still written: files that have come since, of processes that were started again.
  [[nodiscard]] Status AddNewFiles();
  [[nodiscard]] Status AddFile(const std::string& path, const file::LogOptions& log = {});
  [[nodiscard]] Result<file::TraceReader> OpenReader(const std::string& path, const file::LogOptions& log) const;
  [[nodiscard]] Status SortOwnFiles();
  [[nodiscard]] Status SortByTime(std::vector<Held> first_lines);
  [[nodiscard]] Status OpenWindow(std::vector<Held> first_lines, bool can_read_again);
  [[nodiscard]] Status ReadByTime();
  // While splitting: whether the lane's cursor will read this event of a shared file again.
  [[nodiscard]] Result<bool> LeaveToCursor(std::size_t lane, std::size_t file, const EventId& id);
  std::size_t LaneOf(const std::string& node);
  // The next event of a file, with its facts kept up; false at its end.
  [[nodiscard]] Result<bool> NextOf(std::size_t file, file::LocatedEvent& out);
  // An event to read into, with memory that the last one left: mostly of the same node, and so of a like shape.
  [[nodiscard]] std::unique_ptr<file::LocatedEvent> TakeSpare();
  [[nodiscard]] Status Buffer(std::size_t lane, std::size_t file, std::unique_ptr<file::LocatedEvent> located);
  [[nodiscard]] Status CheckNodeForm(Source& source, const file::LocatedEvent& located) const;
  void FollowPrevious(Source& source, Event& event) const;
  void NarrowCommon(Source& source, const Event& event);
  // Reads until `all` has more than `count` events, or all files have ended.
  [[nodiscard]] Status ReadInto(std::vector<Held>& all, std::size_t count);
  // Reads the run once more from its start. Returns the nodes of each file, if each node is in one file and in order.
  [[nodiscard]] std::optional<std::vector<std::vector<std::string>>> Survey(PlainClocks& clocks) const;
  // Goes on without sorting if the survey allows it, and then takes the events that have been read.
  [[nodiscard]] Result<bool> TryStreaming(std::vector<Held>& read, bool is_ordered_by_time);

  std::vector<std::string> paths_;
  LaneOptions options_;
  std::vector<Lane> lanes_;
  std::map<std::string, std::size_t> lane_by_node_;
  std::vector<Source> sources_;
  std::vector<FileFacts> facts_;
  file::ReadWarnings unread_entries_;  // when the run was opened
  std::vector<std::size_t> unread_shared_;
  std::vector<std::unique_ptr<file::LocatedEvent>> spares_;
  std::size_t buffered_ = 0;
  std::size_t last_lane_ = 0;
  std::size_t lost_node_count_ = 0;
  std::size_t cursor_count_ = 0;
  bool is_splitting_ = false;
  std::optional<Place> unsorted_;  // the event that needs sorting
  std::unique_ptr<TimeSort> by_time_;
  std::shared_ptr<TimeWindow> window_;  // in its place; it refers to this object, which is not moved afterwards
  std::optional<PlainClocks> clocks_;  // of a run that turned out to need no sorting
  std::function<void(std::size_t, const Event&)> on_read_;
};

[[nodiscard]] inline Lanes::Position PositionOf(const EventId& id) { return {id.incarnation, id.seq}; }
[[nodiscard]] inline Place PlaceOf(const file::LocatedEvent& event) {
  return {.file = event.file, .line = event.line, .column = 0, .offset = event.offset};
}

}  // namespace kelpie::trace::order
