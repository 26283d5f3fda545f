// What the state of an actor says of the messages that it was made of: how many they are, and of each client the last
// ones. However old an actor is, its row is as large as its clients are many.
//
//   HandledRow row = DecodeHandled(rows.at(HandledKey("a1")));
//   if (PositionOf(row, message) == 0 && !IsExpired(row, message)) TakeIn(row, message, 2);
//
// KelpieActorLifecycle: Handled, Expired.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

#include "impl/machines/dedup_window.h"
#include "impl/store/transaction.h"

namespace kelpie::machines {

// The client is the node where a call is made, whatever process it has: it alone repeats the call, under the same
// number, and goes on to the next one only when it has given this one up. Numbers rise.
struct MessageId {
  std::string client;
  std::uint64_t number = 0;
  friend auto operator<=>(const MessageId&, const MessageId&) = default;
};

struct HandledRow {
  using Window = DedupWindow<std::uint64_t>;  // a result is the place among all messages of the actor
  std::uint64_t count = 0;
  std::int64_t token = 0;                 // that it was written under
  std::map<std::string, Window> windows;  // by client
};

[[nodiscard]] store::Key HandledKey(const std::string& actor);  // handled/<actor>
[[nodiscard]] std::string Encode(const HandledRow& row);
// A row that was never written is empty.
[[nodiscard]] HandledRow DecodeHandled(const store::Row& row);

// 0: the state does not remember the message.
[[nodiscard]] std::uint64_t PositionOf(const HandledRow& row, const MessageId& message);
[[nodiscard]] bool IsExpired(const HandledRow& row, const MessageId& message);
// It was executed, or must not be any more.
[[nodiscard]] inline bool IsOver(const HandledRow& row, const MessageId& message) {
  return PositionOf(row, message) != 0 || IsExpired(row, message);
}
void TakeIn(HandledRow& row, const MessageId& message, std::size_t window_size);

}  // namespace kelpie::machines
