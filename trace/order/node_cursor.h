// Reads the events of one node from a file that has those of several nodes.
//
//   NodeCursor cursor(open, first.event.id, false);    // at the first event that the caller does not keep
//   cursor.Count();                                    // for that event, and each later one of the node
//   while (cursor.has_more()) status = cursor.Next(event);
//
// A node's events are in order wherever they stand in the file, so a merge of cursors needs no window. Each cursor
// parses the file up to its node's last event.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <utility>

#include "trace/file/trace_reader.h"

namespace kelpie::trace::order {

class NodeCursor {
 public:
  using Opener = std::function<Result<file::TraceReader>()>;

  // `is_file_order`: an event gets the one before it in the file as a cause.
  NodeCursor(Opener open, EventId first, bool is_file_order)
      : open_(std::move(open)), first_(std::move(first)), is_file_order_(is_file_order) {}

  void Count() { ++unread_count_; }
  [[nodiscard]] bool has_more() const { return unread_count_ > 0; }
  // Requires: has_more().
  [[nodiscard]] Status Next(file::LocatedEvent& out);

 private:
  Opener open_;
  EventId first_;
  bool is_file_order_;
  std::uint64_t unread_count_ = 0;
  std::optional<file::TraceReader> reader_;
  std::optional<EventId> previous_;  // in the file, of any node
};

}  // namespace kelpie::trace::order
