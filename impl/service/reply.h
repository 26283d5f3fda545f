// What a client is told of a call, and when it repeats the call.
//
//   CallRetries retries;
//   while (retries.ShouldRepeat(ReplyOf(Attempt(call))) && HasTime()) Pause();
//   Print(retries.reply());
//
// A reply never claims that a call had no effect if one of its attempts may have had one.
#pragma once

#include <string>

#include "impl/machines/node/node_types.h"
#include "impl/wire/client_fact.h"

namespace kelpie::service {

using Outcome = wire::ClientOutcome;

struct Reply {
  Outcome outcome = Outcome::kUnknown;
  std::string text = {};      // of kCommitted: the actor's reply; otherwise the reason, if there is one
  bool was_executed = false;  // of kExpired: the actor knows that it has executed a call with this id
};

[[nodiscard]] Reply ReplyOf(const machines::CallResult& result);

// The attempts of one call, all with the same id and message.
class CallRetries {
 public:
  // Takes the outcome of an attempt. True: another attempt may get a better one.
  [[nodiscard]] bool ShouldRepeat(Reply attempt);
  // Of all attempts so far. Requires: there was one.
  [[nodiscard]] const Reply& reply() const { return reply_; }

 private:
  Reply reply_;
  bool may_have_effect_ = false;
};

}  // namespace kelpie::service
