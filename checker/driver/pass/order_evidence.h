// What the events of a trace have shown about its order, and so whether the canonical order alone decides a check.
//
//   evidence.Note(events.written());                  // each event that is checked
//   if (!evidence.IsOneOrder()) ... search the other orders ...
//
// Memory: the operations that are open.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "checker/driver/check_options.h"
#include "checker/driver/following.h"
#include "checker/driver/input/event_stream.h"

namespace kelpie::driver {

class OrderEvidence {
 public:
  // `events` is open and outlives the object.
  OrderEvidence(EventStream& events, const CheckOptions& options);

  void Note(const trace::file::LocatedEvent& located);
  // A later pass has read an event with causes, a vector clock or versions.
  void NoteLoggedOrder() { has_logged_order_ = true; }
  // The event after a rejected one may be concurrent with it, so only the rest of the trace shows whether the order is
  // total. Of a trace that is still being written it is enough that every node has logged a later event. Returns an
  // error only if it leaves the order unknown; other damage after a violation does not change that verdict.
  [[nodiscard]] std::optional<StreamError> ReadOnWhileTotal();

  [[nodiscard]] bool IsOneOrder() const;
  // After ReadOnWhileTotal: a signal ended the reading before every node had logged a later event or its end.
  [[nodiscard]] bool is_cut_short() const { return is_cut_short_; }
  // Events name causes, or have vector clocks or versions.
  [[nodiscard]] bool has_logged_order() const { return has_logged_order_; }
  // Events have hybrid times, and nothing else orders the nodes, but no clock error makes those times usable.
  [[nodiscard]] bool has_unused_clock() const { return has_idle_clock_ && !has_logged_order_; }
  // An event came before one of an earlier line.
  [[nodiscard]] bool has_reordered_lines() const { return has_reordered_lines_; }
  [[nodiscard]] bool has_operations() const { return has_operations_; }
  // The first event that nothing orders, in a run whose header says that clocks order it.
  [[nodiscard]] const std::optional<trace::Place>& untimed_event() const { return untimed_event_; }

 private:
  void NoteEffects(const trace::file::LocatedEvent& located);

  EventStream& events_;
  bool is_order_assumed_;
  bool has_clock_error_;
  bool has_header_;
  std::optional<Watermark> watermark_;  // of a trace that is still being written
  std::set<std::string> silent_calls_;  // open operations whose call claims nothing
  bool has_lost_events_ = false;        // their steps may belong elsewhere than the `lost` event
  bool has_late_claim_ = false;         // only the return of an operation claims its step
  bool is_cut_short_ = false;
  bool has_logged_order_ = false;
  bool has_idle_clock_ = false;
  bool has_reordered_lines_ = false;
  bool has_operations_ = false;
  bool names_nodes_ = false;
  std::optional<trace::Place> untimed_event_;
  std::uint64_t last_line_ = 0;
};

}  // namespace kelpie::driver
