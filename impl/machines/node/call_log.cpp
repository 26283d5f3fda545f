#include "impl/machines/node/call_log.h"

#include <algorithm>
#include <utility>

#include "impl/machines/node/node_rows.h"

namespace kelpie::machines {

void CallLog::Request(const env::Moment& now, const ClientCall& call, CallDone done) {
  const Operation operation = LogOperationOf(call);
  const bool is_full = machine_.CountBacklog() + appending_.size() + inputs_.size() >= options_.backlog_max;
  if (std::max(clients_.size(), inputs_.size()) >= options_.calls_max || (is_full && !machine_.Knows(operation))) {
    out_.results.emplace_back(std::move(done), CallResult{.is_refused = true});
    return;
  }
  if (options_.bug == Bug::accepted_when_queued) {
    out_.results.emplace_back(std::exchange(done, [](const CallResult&) {}), CallResult{CallOutcome::kAccepted, ""});
  }
  clients_[++last_client_] = {operation, now.reading_ms + options_.call_timeout_ms, std::move(done)};
  clients_of_.emplace(operation, last_client_);
  inputs_.emplace_back(RequestInput{operation});
}

void CallLog::TakeDisk(const env::Moment& now, const WalInput& result) {
  const std::vector<Operation> group = std::exchange(appending_, {});
  if (const auto* appended = std::get_if<AppendedInput>(&result)) {
    for (const LogEntry& entry : appended->entries) {
      const auto [first, last] = clients_of_.equal_range(entry.operation);
      for (auto client = first; client != last; ++client) clients_.at(client->second).may_be_logged = true;
    }
    for (std::size_t i = appended->entries.size(); i < group.size(); ++i) TurnDown(group[i], {.is_refused = true});
  }
  if (const auto* scanned = std::get_if<ScannedInput>(&result); scanned != nullptr && !scanned->ok) {
    out_.log_facts.push_back({.kind = scanned->is_damaged ? WalFactKind::kScanFindsDamage : WalFactKind::kScanFails});
  }
  Step(now, result);
}

void CallLog::Pursue(const env::Moment& now) {
  while (appending_.empty() && !inputs_.empty()) {
    const WalInput input = std::move(inputs_.front());
    inputs_.pop_front();
    // A request that no client waits for may have been turned down, and must then have no effect.
    const auto* request = std::get_if<RequestInput>(&input);
    const bool is_of_last_client = inputs_.empty() && clients_.contains(last_client_);  // usual, and cheap to test
    const bool is_abandoned = request != nullptr && !is_of_last_client && !clients_of_.contains(request->operation);
    if (!is_abandoned || options_.bug == Bug::refused_repeat_is_logged) Step(now, input);
  }
  if (decided_ >= options_.decided_max || now.reading_ms >= cleanup_ms_) {
    machine_.RequestCleanup();
    decided_ = 0;
    cleanup_ms_ = kNeverMs;
  }
  if (appending_.empty() && now.reading_ms >= wake_ms_) Step(now, WalWakeInput{});
  Route(now);
  while (!clients_.empty() && clients_.begin()->second.deadline_ms <= now.reading_ms) {
    auto client = clients_.extract(clients_.begin());
    clients_of_.erase(clients_of_.lower_bound(client.mapped().operation));  // the oldest one of its operation
    out_.results.emplace_back(std::move(client.mapped().done),
                              CallResult{.is_refused = options_.bug == Bug::timeout_is_refusal});
  }
}

std::int64_t CallLog::due_ms() const {
  return std::min(appending_.empty() ? wake_ms_ : kNeverMs,
                  clients_.empty() ? kNeverMs : clients_.begin()->second.deadline_ms);
}

void CallLog::Step(const env::Moment& now, const WalInput& input) {
  WalOutputs outputs = machine_.Step(now, input);
  // Other inputs must not put off a wake-up that is due for a cleanup or a reopening.
  wake_ms_ = std::holds_alternative<WalWakeInput>(input) ? outputs.wake_at_ms : std::min(wake_ms_, outputs.wake_at_ms);
  if (std::holds_alternative<AnswerInput>(input) && decided_++ == 0) {
    cleanup_ms_ = now.reading_ms + kDecidedTtlsMax * options_.ttl_ms;
  }
  if (out_.log_facts.empty()) out_.log_facts.swap(outputs.facts);  // the usual case needs no allocation
  std::move(outputs.facts.begin(), outputs.facts.end(), std::back_inserter(out_.log_facts));
  for (const WalReply& reply : outputs.replies) Reply(reply);
  for (const Operation& operation : outputs.submissions) {
    submitted_.insert(operation);
    Enqueue(operation.client);
  }
  for (DiskCommand& command : outputs.commands) {
    if (command.kind == DiskCommandKind::kAppend) appending_ = command.operations;
    out_.disk.push_back(std::move(command));
  }
}

// A verdict needs no reply: its client has had kAccepted.
void CallLog::Reply(const WalReply& reply) {
  if (reply.verdict == Verdict::kAccepted) AnswerClients(reply.operation, {CallOutcome::kAccepted, ""});
  if (reply.verdict == Verdict::kConflict) TurnDown(reply.operation, {CallOutcome::kConflict, ""});
}

void CallLog::TurnDown(const Operation& operation, const CallResult& result) {
  if (options_.bug != Bug::refused_repeat_is_logged) machine_.Withdraw(operation);
  AnswerClients(operation, result);
}

void CallLog::AnswerClients(const Operation& operation, const CallResult& result) {
  const auto [first, last] = clients_of_.equal_range(operation);
  for (auto entry = first; entry != last; ++entry) {
    counts_.accepted += result.outcome == CallOutcome::kAccepted ? 1 : 0;
    Client client = std::move(clients_.extract(entry->second).mapped());
    const bool is_true = result.outcome == CallOutcome::kAccepted || !client.may_be_logged;
    out_.results.emplace_back(std::move(client.done), is_true ? result : CallResult{});
  }
  clients_of_.erase(first, last);
}

void CallLog::Enqueue(const std::string& stream) {
  const auto first = submitted_.lower_bound({stream, 0, ""});
  if (first == submitted_.end() || first->client != stream || !busy_.insert(stream).second) return;
  const ClientCall call = LoggedCallOf({stream, 0, ""});
  backlogs_[call.actor].streams.emplace(TimeOfClient(call.client), ++arrivals_, stream);
  Schedule(call.actor);
}

void CallLog::Schedule(const std::string& actor) {
  Backlog& backlog = backlogs_.at(actor);
  if (backlog.streams.empty()) {
    if (backlog.routed == 0) backlogs_.erase(actor);
  } else if (backlog.routed < kRoutedOfActorMax && !std::exchange(backlog.is_ready, true)) {
    ready_.push_back(actor);
  }
}

// A full router would return each call at once.
void CallLog::Route(const env::Moment& now) {
  for (; !ready_.empty() && routed_ < options_.submissions_max && router_.size() < options_.calls_max; ++routed_) {
    const std::string actor = std::move(ready_.front());
    ready_.pop_front();
    Backlog& backlog = backlogs_.at(actor);
    backlog.is_ready = false;
    ++backlog.routed;
    const std::string stream = std::get<std::string>(backlog.streams.extract(backlog.streams.begin()).value());
    const Operation& operation = *submitted_.lower_bound({stream, 0, ""});
    router_.Start(now, LoggedCallOf(operation),
                  [this, operation](const CallResult& result) { Routed(operation, result); });
    Schedule(actor);
  }
}

void CallLog::Routed(const Operation& operation, const CallResult& result) {
  const ClientCall call = LoggedCallOf(operation);
  busy_.erase(operation.client);
  --routed_;
  --backlogs_.at(call.actor).routed;
  if (result.outcome != CallOutcome::kUnknown) {
    if (result.outcome != CallOutcome::kCommitted && !result.was_executed) {
      out_.dropped.push_back({call, result.outcome});
    }
    inputs_.emplace_back(AnswerInput{operation, VerdictOf(result.outcome)});
    submitted_.erase(operation);
  }
  Enqueue(operation.client);
  Schedule(call.actor);
}

}  // namespace kelpie::machines
