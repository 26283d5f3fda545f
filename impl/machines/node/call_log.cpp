#include "impl/machines/node/call_log.h"

#include <algorithm>
#include <utility>

#include "impl/machines/node/node_rows.h"

namespace kelpie::machines {

void CallLog::Request(const env::Moment& now, const ClientCall& call, CallDone done) {
  if (std::max(clients_.size(), inputs_.size()) >= options_.calls_max) {
    out_.results.emplace_back(std::move(done), CallResult{});
    return;
  }
  const Operation operation = LogOperationOf(call);
  clients_[++last_client_] = {operation, now.reading_ms + options_.call_timeout_ms, std::move(done)};
  clients_of_.emplace(operation, last_client_);
  inputs_.emplace_back(RequestInput{operation});
}

void CallLog::TakeDisk(const env::Moment& now, const WalInput& result) {
  is_appending_ = false;
  Step(now, result);
}

void CallLog::Pursue(const env::Moment& now) {
  while (!is_appending_ && !inputs_.empty()) {
    Step(now, inputs_.front());
    inputs_.pop_front();
  }
  if (!is_appending_ && now.reading_ms >= wake_ms_) Step(now, WalWakeInput{});
  for (const std::string& stream : std::exchange(ready_, {})) SubmitFirst(now, stream);
  while (!clients_.empty() && clients_.begin()->second.deadline_ms <= now.reading_ms) {
    auto client = clients_.extract(clients_.begin());
    clients_of_.erase(clients_of_.lower_bound(client.mapped().operation));  // the oldest one of its operation
    out_.results.emplace_back(std::move(client.mapped().done), CallResult{});
  }
}

std::int64_t CallLog::due_ms() const {
  return std::min(is_appending_ ? kNeverMs : wake_ms_,
                  clients_.empty() ? kNeverMs : clients_.begin()->second.deadline_ms);
}

void CallLog::Step(const env::Moment& now, const WalInput& input) {
  WalOutputs outputs = machine_.Step(now, input);
  // Other inputs must not put off a wake-up that is due for a resubmission.
  wake_ms_ = std::holds_alternative<WalWakeInput>(input) ? outputs.wake_at_ms : std::min(wake_ms_, outputs.wake_at_ms);
  std::move(outputs.facts.begin(), outputs.facts.end(), std::back_inserter(out_.log_facts));
  for (const WalReply& reply : outputs.replies) Reply(reply);
  for (const Operation& operation : outputs.submissions) {
    if (submitted_.insert(operation).second || !routed_.contains(operation.client)) ready_.push_back(operation.client);
  }
  for (DiskCommand& command : outputs.commands) {
    is_appending_ = is_appending_ || command.kind == DiskCommandKind::kAppend;
    out_.disk.push_back(std::move(command));
  }
}

// A verdict needs no reply: its client has had kAccepted.
void CallLog::Reply(const WalReply& reply) {
  if (reply.verdict != Verdict::kAccepted && reply.verdict != Verdict::kConflict) return;
  const bool is_accepted = reply.verdict == Verdict::kAccepted;
  const auto [first, last] = clients_of_.equal_range(reply.operation);
  for (auto entry = first; entry != last; ++entry) {
    counts_.accepted += is_accepted ? 1 : 0;
    out_.results.emplace_back(std::move(clients_.extract(entry->second).mapped().done),
                              CallResult{is_accepted ? CallOutcome::kAccepted : CallOutcome::kConflict, ""});
  }
  clients_of_.erase(first, last);
}

void CallLog::SubmitFirst(const env::Moment& now, const std::string& stream) {
  const auto first = submitted_.lower_bound({stream, 0, ""});
  if (first == submitted_.end() || first->client != stream || !routed_.insert(stream).second) return;
  router_.Start(now, LoggedCallOf(*first),
                [this, operation = *first](const CallResult& result) { Routed(operation, result.outcome); });
}

// Without a verdict the call is routed again when the machine next submits it.
void CallLog::Routed(const Operation& operation, CallOutcome outcome) {
  routed_.erase(operation.client);
  if (outcome == CallOutcome::kUnknown) return;
  const Verdict refusal = outcome == CallOutcome::kExpired ? Verdict::kExpired : Verdict::kMismatch;
  inputs_.emplace_back(AnswerInput{operation, outcome == CallOutcome::kCommitted ? Verdict::kCommitted : refusal});
  submitted_.erase(operation);
  ready_.push_back(operation.client);
}

}  // namespace kelpie::machines
