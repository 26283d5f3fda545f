// Traces that are still written (`check --follow`): waits at their ends, and knows when a verdict can be told.
//
//   auto following = std::make_shared<Following>();                 // SIGINT and SIGTERM end the waiting
//   if (!following->WaitForStart("run")) ...
//   options.lanes.reader.wait = following->NewFollower("run");
//
// A file ends when it says so (`end`, the trailer of a .ktrace file), when a process was started in the place of the
// one that wrote it, or with a signal: then what is there is read, and judged.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/os/interrupt.h"
#include "trace/file/follower.h"
#include "trace/order/merged_trace.h"

namespace kelpie::driver {

class Following {
 public:
  Following() : interrupt_(std::in_place) {}
  // For a file that this process writes: `wait` returns when the file has grown. No signal is handled.
  explicit Following(std::function<void()> wait) : wait_(std::move(wait)) {}

  // Until there is a trace at that path, with a file of every node that its headers list; false: a signal came first.
  // `reads_logs`, here and below: a mapping reads the trace, so the *.log files of a folder count too.
  [[nodiscard]] bool WaitForStart(const std::string& path, bool reads_logs = false) const;
  // Has the run files more than those? What was said of it without them is not sure.
  [[nodiscard]] static bool HasNewFiles(const std::string& path, const std::vector<trace::order::FileFacts>& known,
                                        const trace::file::Follower::Wait& wait = nullptr);
  // For all readers of the trace at that path. The object outlives their waiting.
  [[nodiscard]] trace::file::Follower NewFollower(const std::string& path, bool reads_logs = false);
  // Blocks for a moment at the end of a file. True: there may be more.
  [[nodiscard]] bool Wait(const std::string& file);
  // `idle` is called on the reader's thread before each pause.
  void set_idle(std::function<void()> idle) { idle_ = std::move(idle); }

 private:
  std::optional<os::Interrupt> interrupt_;
  std::function<void()> wait_;
  std::function<void()> idle_;
  std::set<std::string> replaced_;  // files whose successor was seen
};

// How far the window of followed logs has passed. Sorted lines may open a new lane at any time, so only this shows that
// no further line is concurrent with an earlier one.
class SettledTime {
 public:
  explicit SettledTime(const trace::order::MergedTrace& trace) : error_ns_(trace.header().clock_error_ns.value_or(0)) {}

  void Note(const trace::file::LocatedEvent& located) {
    settled_ns_ = located.settled_ns;
    end_ns_ = std::max(end_ns_, located.event.hybrid_ns.value_or(INT64_MIN) + located.event.uncertainty_ns);
  }
  [[nodiscard]] bool is_sorted() const { return settled_ns_.has_value(); }
  // Whether each line that is still to come follows all that `earlier` has noted.
  [[nodiscard]] bool Covers(const SettledTime& earlier) const {
    std::int64_t distance_ns = 0;
    return settled_ns_ > earlier.end_ns_ &&
           (settled_ns_ == INT64_MAX || __builtin_sub_overflow(settled_ns_.value_or(0), earlier.end_ns_, &distance_ns) ||
            distance_ns > error_ns_);
  }

 private:
  std::int64_t error_ns_;
  std::optional<std::int64_t> settled_ns_;
  std::int64_t end_ns_ = INT64_MIN;
};

// Whether every node of a run has spoken since a certain event. While the order is total, nothing that is still to be
// written can then have come before that event.
class Watermark {
 public:
  explicit Watermark(const trace::order::MergedTrace& trace);

  void Note(const trace::file::LocatedEvent& located);
  // From the event that was noted last on. Its own node's later events come later anyway.
  void Begin();
  [[nodiscard]] bool is_passed() const { return settled_.is_sorted() ? settled_.Covers(begin_) : has_all_nodes(); }
  [[nodiscard]] bool has_all_nodes() const { return awaited_.empty() && silent_files_.empty(); }

 private:
  std::map<std::string, bool> is_open_;               // by node; false: its last process said `end`
  std::map<std::string, std::uint64_t> incarnation_;  // of the last process that has a file, by node
  std::string last_;                                  // node of the event that was noted last
  std::set<std::string> awaited_;
  SettledTime settled_;
  SettledTime begin_ = settled_;
  std::set<std::string> silent_files_;  // whose node nobody knows yet: no header names it, and no event was noted
};

}  // namespace kelpie::driver
