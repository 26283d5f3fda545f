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
  if (decided_ >= kDecidedMax || now.reading_ms >= cleanup_ms_) {
    machine_.RequestCleanup();
    decided_ = 0;
    cleanup_ms_ = kNeverMs;
  }
  if (!is_appending_ && now.reading_ms >= wake_ms_) Step(now, WalWakeInput{});
  for (const std::string& actor : std::exchange(ready_, {})) Route(now, actor);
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
  if (std::holds_alternative<AnswerInput>(input) && decided_++ == 0) {
    cleanup_ms_ = now.reading_ms + kDecidedTtlsMax * options_.ttl_ms;
  }
  std::move(outputs.facts.begin(), outputs.facts.end(), std::back_inserter(out_.log_facts));
  for (const WalReply& reply : outputs.replies) Reply(reply);
  for (const Operation& operation : outputs.submissions) {
    submitted_.insert(operation);
    Enqueue(operation.client);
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

void CallLog::Enqueue(const std::string& stream) {
  const auto first = submitted_.lower_bound({stream, 0, ""});
  if (first == submitted_.end() || first->client != stream || !busy_.insert(stream).second) return;
  const ClientCall call = LoggedCallOf({stream, 0, ""});
  backlogs_[call.actor].streams.emplace(TimeOfClient(call.client), ++arrivals_, stream);
  ready_.push_back(call.actor);
}

void CallLog::Route(const env::Moment& now, const std::string& actor) {
  Backlog& backlog = backlogs_[actor];
  for (; backlog.routed < kRoutedMax && !backlog.streams.empty(); ++backlog.routed) {
    const std::string stream = std::get<std::string>(backlog.streams.extract(backlog.streams.begin()).value());
    const Operation& operation = *submitted_.lower_bound({stream, 0, ""});
    router_.Start(now, LoggedCallOf(operation),
                  [this, operation](const CallResult& result) { Routed(operation, result); });
  }
  if (backlog.routed == 0) backlogs_.erase(actor);
}

// Without a verdict the call is routed again when the machine next submits it.
void CallLog::Routed(const Operation& operation, const CallResult& result) {
  ClientCall call = LoggedCallOf(operation);
  busy_.erase(operation.client);
  --backlogs_.at(call.actor).routed;
  ready_.push_back(call.actor);
  if (result.outcome == CallOutcome::kUnknown) return;
  if (result.outcome != CallOutcome::kCommitted && !result.was_executed) {
    out_.log_facts.push_back({.kind = WalFactKind::kDrop, .operation = operation});
    out_.dropped.push_back({std::move(call), result.outcome});
  }
  inputs_.emplace_back(AnswerInput{operation, VerdictOf(result.outcome)});
  submitted_.erase(operation);
  Enqueue(operation.client);
}

}  // namespace kelpie::machines
