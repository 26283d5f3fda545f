// The transactions of a process: what each compares is what it depends on.
#include <utility>

#include "impl/machines/agent/agent_host.h"

namespace kelpie::machines {

store::Transaction AgentHost::Begin(Context& c, std::uint64_t number, const AgentRequest& request) const {
  store::Transaction transaction;
  transaction.operation = Operation(number);
  transaction.label = ToString(request.action);
  c.out.facts.push_back({.kind = AgentFactKind::kRequest, .operation = transaction.operation, .request = request});
  return transaction;
}

void AgentHost::Submit(Context& c, Work& work, store::Transaction transaction) {
  work.phase = Phase::kCommitting;
  work.due_ms = c.now.reading_ms + options_.reply_timeout_ms;
  work.is_read = false;
  work.sent = transaction;
  c.out.transactions.push_back(std::move(transaction));
}

void AgentHost::Claim(Context& c, const std::string& agent, Work& work) {
  work.request = {.action = AgentAction::kStartAgent, .agent = agent};
  store::Transaction transaction = Begin(c, work.number = ++operations_, work.request);
  const store::Row& row = work.rows.at(LeaseKey(agent));
  const LeaseRow lease = DecodeLease(row).value_or(LeaseRow{});
  // Not the process: a claim that lands after its death leaves the agent to the next one, as a death behind it does.
  transaction.compares = {{LeaseKey(agent), row.version}};
  transaction.writes = {{LeaseKey(agent), Encode(LeaseRow{options_.node, process_.incarnation(), lease.token + 1})}};
  Submit(c, work, std::move(transaction));
}

void AgentHost::Accept(Context& c, const std::string& agent, Work& work) {
  work.request = {.action = AgentAction::kEnqueueMessage, .agent = agent};
  store::Transaction transaction = Begin(c, work.number = ++operations_, work.request);
  const store::Row& queue = work.rows.at(QueueKey(agent));
  work.posts.front() = {work.number, queue.version};
  transaction.compares = {{QueueKey(agent), queue.version}};
  transaction.writes = {{QueueKey(agent), Encode(CounterRow{DecodeCounter(queue).value_or(CounterRow{}).count + 1})}};
  Submit(c, work, std::move(transaction));
}

// The agent's row and what the iteration came to, under the lease.
void AgentHost::Checkpoint(Context& c, const std::string& agent, Work& work, AgentRequest request, AgentRow row,
                           const std::optional<TranscriptEntry>& entry) {
  work.request = std::move(request);
  store::Transaction transaction = Begin(c, work.number = ++operations_, work.request);
  const AgentAction action = work.request.action;
  const std::uint64_t version = work.rows.at(AgentKey(agent)).version;
  work.is_in_doubt = work.is_in_doubt || (action != AgentAction::kPauseAgent && action != AgentAction::kResumeAgent);
  work.unsettled = version;
  row.token = work.belief.token;
  transaction.compares = {process_.Identity(), {AgentKey(agent), version}};
  const bool is_fenced = action != AgentAction::kCommitAnswer || !Has(Bug::answer_under_old_token);
  if (is_fenced) transaction.compares.push_back({LeaseKey(agent), work.rows.at(LeaseKey(agent)).version});
  transaction.writes = {{AgentKey(agent), Encode(row)}};
  if (entry) {
    const std::uint64_t place = work.belief.row.calls + 1;
    transaction.writes.push_back({EntryKey(agent, entry->message, place), Encode(*entry)});
  }
  Submit(c, work, std::move(transaction));
}

}  // namespace kelpie::machines
