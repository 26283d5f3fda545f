#include "impl/service/reply.h"

#include <utility>

#include "impl/actors/execute.h"

namespace kelpie::service {

Reply ReplyOf(const machines::CallResult& result) {
  if (result.is_refused) {
    return {Outcome::kRefused, "the node's write-ahead log takes no more calls now; try again, or at another node"};
  }
  switch (result.outcome) {
    case machines::CallOutcome::kCommitted:
      if (!result.reply.starts_with(actors::kErrorPrefix)) return {Outcome::kCommitted, result.reply};
      return {Outcome::kRejected, result.reply.substr(actors::kErrorPrefix.size())};
    case machines::CallOutcome::kAccepted: return {Outcome::kAccepted};
    case machines::CallOutcome::kExpired: return {Outcome::kExpired, "", result.was_executed};
    case machines::CallOutcome::kMismatch: return {Outcome::kMismatch};
    case machines::CallOutcome::kConflict:
      return {Outcome::kConflict, "the node has accepted another message under this client and sequence"};
    case machines::CallOutcome::kRejected:
      return {Outcome::kInvalid, "a message that is not read-only needs a client and a sequence from 1"};
    case machines::CallOutcome::kUnknown: break;
  }
  return {};
}

bool CallRetries::ShouldRepeat(Reply attempt) {
  const Outcome outcome = attempt.outcome;
  may_have_effect_ = may_have_effect_ || outcome == Outcome::kUnknown;
  reply_ = std::move(attempt);
  // These outcomes are about one attempt, and the others are about the call.
  const bool had_no_effect =
      outcome == Outcome::kRefused || outcome == Outcome::kInvalid || outcome == Outcome::kConflict;
  if (had_no_effect && may_have_effect_) reply_.outcome = Outcome::kUnknown;
  return outcome == Outcome::kUnknown || outcome == Outcome::kRefused;
}

}  // namespace kelpie::service
