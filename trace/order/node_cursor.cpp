#include "trace/order/node_cursor.h"

namespace kelpie::trace::order {

Status NodeCursor::Next(file::LocatedEvent& out) {
  if (!reader_) {
    Result<file::TraceReader> reader = open_();
    if (!reader.ok()) return reader.TakeError();
    reader_ = std::move(*reader);
  }
  Event& event = out.event;
  do {
    Result<bool> more = reader_->Next(out);
    if (!more.ok()) return more.TakeError();
    if (!*more) {
      return Error{.kind = ErrorKind::kCannotRead,
                   .place = {.file = reader_->file()},
                   .message = "the file became shorter while it was read",
                   .hint = "check a copy of it"};
    }
    if (!is_file_order_) continue;
    const std::optional<EventId> before = std::exchange(previous_, event.id);
    if (before && before->node != event.id.node) event.causes.push_back(*before);
  } while (event.id.node != first_.node || event.id < first_);
  if (--unread_count_ == 0) reader_.reset();
  return {};
}

}  // namespace kelpie::trace::order
