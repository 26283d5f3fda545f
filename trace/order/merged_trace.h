// The events of a run, of however many files, in canonical order.
//
//   Result<MergedTrace> trace = MergedTrace::Open({"run-7"});
//   Result<std::optional<file::LocatedEvent>> next = trace->Next();   // nullopt at the end
//   if (!trace->is_total()) ... concurrent events were put in canonical order ...
//
// Causal order (docs/semantics.md): same node by (incarnation, seq); causes; vector clocks;
// versions of one object; hybrid time beyond the header's clock_error_ns. Canonical order is
// the causal order, ties by (hybrid time, node, incarnation, seq); no hybrid time comes first.
// A lone file without nodes is in file order. Under EntityTick, stamps break the ties of events without a hybrid time.
//
// Invariants: every event comes after all that precede it causally, or there is an error that
// names the events in conflict; the same files give the same order. Memory: one event a node
// while each node's next event decides (versions that all name, causes, clocks), else as far
// ahead as must be read, at most buffered_events_max. Cost: O(nodes) an event.
//
// Two conventions that make this possible while reading once: the versions of an object
// count up by one from 0 or 1, or else all files are read ahead as far as its next naming
// (beyond undecided_window events only when no event is ready); and a file that names no node in
// its header is read ahead by shared_window events, or by versioned_after when all of those name
// one object's versions, or one node among several files. So in a longer file an event without any
// order may be placed later than its time and node would have it, never against a cause. An OrderAudit
// rejects an event that the window has missed, and the run is then merged node by node (`is_scattered`).
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "trace/file/trace_reader.h"
#include "trace/order/lanes.h"
#include "trace/value/event.h"
#include "trace/value/result.h"

namespace kelpie::trace::order {

class ReadAhead;
struct MergeCounts;

struct MergeOptions {
  LaneOptions lanes;
  std::size_t shared_window = 16'384;  // see above
  std::size_t versioned_after = 1'024;
  std::size_t undecided_window = 16'384;
  // A cause, or an entry of a vector clock, that no file holds: counted in missing_causes()
  // instead of kMissingCause. docs/semantics.md: such an event was lost by its node. Reading with salvage
  // implies it.
  bool allow_missing_causes = false;
  // Of nodes without a file (MissingNodes) there is an event that says that theirs were lost.
  bool adds_lost_nodes = false;
  // The same where a file holds other events of its node. Of a node without any, a file is missing.
  bool allow_lost_causes = false;
  // After so many events a second thread reads and merges, if the files are finished, are no pipes, and are read
  // without a mapping. It changes no result. 0: never.
  std::uint64_t thread_after = 0;
  // Whether a file of several nodes needs more than a window, as `cat a.jsonl b.jsonl` does. A merge that finds so sets
  // it and fails, and a merge that is opened afterwards reads the files node by node. Null: the caller cannot start
  // over, so a long file that time orders is merged twice, the first time only to find that out.
  std::shared_ptr<std::atomic<bool>> is_scattered;
  bool is_audited = true;  // false only in tests of the audits
};

class MergedTrace {
 public:
  // Paths are files, directories of per-node files, and "-". kDifferentRuns when two headers
  // contradict each other in run, specs or constants.
  [[nodiscard]] static Result<MergedTrace> Open(const std::vector<std::string>& paths,
                                                const MergeOptions& options = {});
  MergedTrace(MergedTrace&&) noexcept;
  MergedTrace& operator=(MergedTrace&&) noexcept;
  ~MergedTrace();

  // nullopt at the end. After an error, the same error again.
  [[nodiscard]] Result<std::optional<file::LocatedEvent>> Next();
  // The same into an event that is there already, whose memory is used again; false at the end.
  [[nodiscard]] Result<bool> Next(file::LocatedEvent& out);
  // The same where it was read, which is fastest: the caller's until the next call. Null at the end.
  [[nodiscard]] Result<file::LocatedEvent*> NextInPlace();

  // What the headers say together: run, all nodes, specs, constants, the largest clock error.
  // `node` is empty unless one file states it alone.
  [[nodiscard]] const Header& header() const;
  // Each file with its own header and, once read to its end, whether it was torn. While a second thread reads,
  // they stay as they were when it began.
  [[nodiscard]] const std::vector<FileFacts>& files() const;
  // What the folders, and the files as far as they were read, hold and no event carries.
  [[nodiscard]] file::ReadWarnings Warnings() const;

  // Nodes that a header of a directory's files lists and no file is of, each with the number of the file that lists it.
  // None where a file is of several nodes, which may be any. Requires: no second thread reads.
  [[nodiscard]] std::vector<std::pair<std::string, std::size_t>> MissingNodes() const;

  // Of the events so far: neighbours that no causal relation orders. None: the order so far is
  // total, the only one the trace allows.
  [[nodiscard]] std::uint64_t unordered_pairs() const;
  [[nodiscard]] bool is_total() const { return unordered_pairs() == 0; }
  // The events of one file come in its order, because LaneOptions::is_file_order asks for that.
  [[nodiscard]] bool is_as_written() const;
  // Only the end of the files shows that no unread event precedes those that were given out.
  [[nodiscard]] bool may_have_late_events() const;
  [[nodiscard]] std::uint64_t event_count() const;
  [[nodiscard]] std::uint64_t missing_causes() const;
  // Most events that were buffered at a time.
  [[nodiscard]] std::size_t buffered_peak() const;

 private:
  class Impl;
  explicit MergedTrace(std::unique_ptr<Impl> impl);
  void StartThread();
  [[nodiscard]] bool FindScattered() const;
  [[nodiscard]] MergeCounts counts() const;

  std::unique_ptr<Impl> impl_;
  std::unique_ptr<ReadAhead> ahead_;  // null: no second thread reads
};

}  // namespace kelpie::trace::order
