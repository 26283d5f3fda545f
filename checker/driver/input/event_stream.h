// The events of a trace in canonical order, numbered, and with the events of each group joined into one step.
//
//   EventStream events("run-7", reading);
//   while (trace::Event* event = events.Next()) side.Feed(*event, events.where());
//   if (events.error()) ...
//   EventStream again = events.Rewind();
//
// Every verb that reads a trace for a specification reads it through this class, and maps its events with an
// EventMapper. Memory: that of trace::order::MergedTrace, and a count for each group.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "checker/observe/group_joiner.h"
#include "checker/refine/run_end.h"
#include "checker/refine/verdict.h"
#include "trace/file/log/stamp_order.h"
#include "trace/order/merged_trace.h"

namespace kelpie::driver {

// Why a trace cannot be read, and where.
struct StreamError {
  observe::BadInput bad;
  refine::EventReference where;
  std::optional<trace::Error> cause = {};  // absent: a group cannot be joined
};

[[nodiscard]] StreamError ToStreamError(const trace::Error& error);

class EventStream {
 public:
  // If the trace cannot be opened, the stream has an error and no events.
  EventStream(std::string path, trace::order::MergeOptions reading);

  // Null at the end and after an error. The last event of a group has the claims of all of them, and the others have
  // none. The caller may change the event, which lives until the next call.
  [[nodiscard]] trace::Event* Next();
  // The next event as its file has it. It does not join groups, so Next() must not be called afterwards. It goes on
  // after a group that Next() could not join.
  [[nodiscard]] const trace::Event* NextAsWritten();
  // Reads to the end or to an error, so that the trace's warnings are complete.
  void SkipToEnd();
  // A second stream over the same trace, at its first event. Requires: can_rewind().
  [[nodiscard]] EventStream Rewind() const;
  // Only the end of a trace shows which event of a group is its last. With this, a stream that cannot rewind reads
  // ahead to its end at the first group; without it, that group is an error.
  void AllowReadingAhead() { may_read_ahead_ = true; }
  // Call it before the first event, for end(). A line of a log for which `is_step` is false opens no node; that
  // function lives as long as this stream and its rewound copies are read.
  void TrackEnd(trace::file::IsStep is_step = nullptr);

  // The event that was returned last, as its file has it unless the caller changed it, and its place.
  [[nodiscard]] const trace::file::LocatedEvent& written() const { return *written_; }
  [[nodiscard]] const refine::EventReference& where() const { return where_; }
  [[nodiscard]] const std::optional<StreamError>& error() const { return error_; }
  [[nodiscard]] bool is_open() const { return merged_.has_value(); }
  [[nodiscard]] bool can_rewind() const;
  // Other events stand between those of a group of several nodes, so one order says too little about its step.
  [[nodiscard]] bool has_scattered_group() const { return groups_ && groups_->is_any_apart(); }
  // The first event so far that stands for lost ones.
  [[nodiscard]] const std::optional<trace::Place>& first_loss() const { return first_loss_; }
  [[nodiscard]] const std::optional<refine::RunEnd>& end() const { return end_; }
  // The nodes that a header lists and that have no event so far, each with that header's file.
  [[nodiscard]] const std::map<std::string, std::string>& silent_nodes() const { return silent_nodes_; }
  [[nodiscard]] bool has_end_event() const { return has_end_event_; }
  // An event that was read names causes, or has a vector clock or versions.
  [[nodiscard]] bool has_logged_order() const { return has_logged_order_; }
  // The first 100 names of specifications in claims that the header does not list, each with its first place.
  [[nodiscard]] const std::map<std::string, trace::Place>& unlisted_specs() const { return unlisted_specs_; }
  // The merged header, without the nodes that only the names of logs suggest. Requires: is_open().
  [[nodiscard]] trace::Header CheckedHeader() const;
  // The header, the files, the warnings and the order of the events so far. Requires: is_open().
  [[nodiscard]] const trace::order::MergedTrace& merged() const;

 private:
  // Null at the end and at an error of the files.
  trace::file::LocatedEvent* Read();
  void NoteForEnd(const trace::file::LocatedEvent& located);
  void NoteSpec(const std::string& spec, const trace::file::LocatedEvent& located);
  [[nodiscard]] trace::Event* Join(const trace::Event& member);
  [[nodiscard]] observe::GroupSizes CountGroups();
  void DisownGroupField(const trace::Event& member) const;

  std::string path_;
  trace::order::MergeOptions reading_;
  std::optional<trace::order::MergedTrace> merged_;
  trace::file::LocatedEvent* written_ = nullptr;
  refine::EventReference where_;
  std::optional<StreamError> error_;
  std::optional<trace::Place> first_loss_;
  std::optional<observe::GroupJoiner> groups_;  // from the first group on
  std::optional<refine::RunEnd> end_;
  trace::file::IsStep is_step_;
  std::set<std::string> stepping_nodes_;  // since the last end; their further lines need not be classified
  std::map<std::string, std::string> silent_nodes_;
  std::map<std::string, trace::Place> unlisted_specs_;
  bool has_end_event_ = false;
  bool has_logged_order_ = false;
  trace::Event joined_;
  bool may_read_ahead_ = false;
  std::deque<trace::file::LocatedEvent> ahead_;  // if it is not empty, its front is written()
};

}  // namespace kelpie::driver
