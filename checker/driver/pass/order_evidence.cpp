#include "checker/driver/pass/order_evidence.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "trace/file/log/stamp_order.h"

namespace kelpie::driver {

namespace {

bool LeavesOrderUnknown(trace::ErrorKind kind) {
  using trace::ErrorKind;
  return kind == ErrorKind::kMissingCause || kind == ErrorKind::kTimeOrder || kind == ErrorKind::kSequenceRepeat;
}

}  // namespace

OrderEvidence::OrderEvidence(EventStream& events, const CheckOptions& options)
    : events_(events),
      is_order_assumed_(options.assume_order),
      has_clock_error_(events.merged().header().clock_error_ns.has_value()),
      has_header_(std::ranges::any_of(events.merged().files(), &trace::order::FileFacts::has_header)) {
  if (options.follow) watermark_.emplace(events.merged());
}

void OrderEvidence::Note(const trace::file::LocatedEvent& located) {
  const trace::Event& event = located.event;
  NoteEffects(located);
  has_reordered_lines_ |= located.line < std::exchange(last_line_, located.line);
  has_idle_clock_ |= event.hybrid_ns && !has_clock_error_ && !event.id.node.empty();
  has_logged_order_ |= trace::file::HasLoggedOrder(located);
  has_operations_ |= event.kind == trace::EventKind::kCall;
  names_nodes_ |= !event.id.node.empty();
  if (has_clock_error_ && !event.hybrid_ns && !untimed_event_ && !event.claims.empty() && !event.log &&
      event.kind != trace::EventKind::kInit && has_header_) [[unlikely]]
    untimed_event_ = {.file = located.file, .line = located.line};
}

void OrderEvidence::NoteEffects(const trace::file::LocatedEvent& located) {
  const trace::Event& event = located.event;
  if (watermark_) watermark_->Note(located);
  has_lost_events_ |= event.kind == trace::EventKind::kLost;
  if (event.kind == trace::EventKind::kCall && event.claims.empty()) silent_calls_.insert(event.operation);
  if (event.kind == trace::EventKind::kReturn && silent_calls_.erase(event.operation) > 0)
    has_late_claim_ |= !event.claims.empty();
}

std::optional<StreamError> OrderEvidence::ReadOnWhileTotal() {
  const trace::order::MergedTrace& trace = events_.merged();
  if (watermark_ && trace.is_as_written()) return std::nullopt;
  if (watermark_) watermark_->Begin();
  // The next event of these nodes may be concurrent with the rejected one.
  std::set<std::string> unread_nodes;
  for (const trace::order::FileFacts& file : trace.files()) {
    if (trace.files().size() > 1 && !file.header.node.empty()) unread_nodes.insert(file.header.node);
  }
  while ((trace.is_total() || IsOneOrder()) && !(watermark_ && watermark_->is_passed())) {
    unread_nodes.erase(events_.where().id.node);
    if (events_.NextAsWritten() == nullptr) {
      is_cut_short_ = watermark_ && os::Interrupt::is_met() && !watermark_->has_all_nodes();
      const std::optional<StreamError>& error = events_.error();
      // The unread lines of a file of several nodes may be of another node, and concurrent with the rejected event.
      const auto is_shared = [](const trace::order::FileFacts& file) { return file.header.node.empty(); };
      const bool may_hide_node = names_nodes_ && !is_order_assumed_ && !trace.is_as_written() &&
                                 (!unread_nodes.empty() || std::ranges::any_of(trace.files(), is_shared));
      return error && error->cause && (may_hide_node || LeavesOrderUnknown(error->cause->kind)) ? error : std::nullopt;
    }
    NoteEffects(events_.written());
  }
  return std::nullopt;
}

// What one node lost may have happened before events of others that an assumed order has in front of the loss.
bool OrderEvidence::IsOneOrder() const {
  const trace::order::MergedTrace& trace = events_.merged();
  return (trace.is_total() || (is_order_assumed_ && !has_lost_events_)) && !has_late_claim_ &&
         trace.missing_causes() == 0;
}

}  // namespace kelpie::driver
