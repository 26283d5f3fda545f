#include "impl/machines/agent/agent_host.h"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

#include "impl/env/check.h"

namespace kelpie::machines {

const char* ToString(ToolStatus status) {
  constexpr std::array<const char*, 4> kNames = {"sent", "asked", "done", "absent"};
  return kNames.at(static_cast<std::size_t>(status));
}

const char* ToString(AgentAction action) {
  constexpr std::array<const char*, 9> kNames = {"NodeCrash",    "EnqueueMessage", "StartAgent",
                                                 "CommitIntent", "CommitAnswer",   "AdoptIntent",
                                                 "CommitResult", "PauseAgent",     "ResumeAgent"};
  return kNames.at(static_cast<std::size_t>(action));
}

namespace {

// So that a read stays within what a store takes (store::Limits::operations_max).
constexpr std::size_t kAnswersPerLookMax = 8;

}  // namespace

AgentHost::AgentHost(AgentOptions options)
    : options_(std::move(options)),
      process_({.node = options_.node,
                .address = options_.address,
                .process = options_.process,
                .reply_timeout_ms = options_.reply_timeout_ms}) {
  for (const std::string& agent : options_.agents) works_[agent];
}

AgentOutputs AgentHost::Step(const env::Moment& now, const AgentHostInput& input) {
  Context c{now, {}};
  if (!is_superseded_) std::visit([&](const auto& one) { Take(c, one); }, input);
  const std::int64_t due_ms = IsOpening() ? opening_due_ms_ : book_.NextDue();
  c.out.wake_at_ms = is_superseded_ ? std::numeric_limits<std::int64_t>::max() : std::max(due_ms, now.reading_ms + 1);
  return std::move(c.out);
}

// Once the process has opened, no checkpoint of its predecessor commits. KelpieAgentActor calls that step NodeCrash.
void AgentHost::StepProcess(Context& c, const ProcessKeeperInput& input) {
  MigrationOutputs out = process_.Step(c.now, input);
  opening_due_ms_ = out.wake_at_ms;
  for (const MigrationFact& fact : out.facts) {
    if (fact.kind != MigrationFactKind::kReturn) continue;
    c.out.facts.push_back({.kind = AgentFactKind::kReturn, .operation = fact.operation, .outcome = fact.outcome});
  }
  for (store::ReadRequest& read : out.reads) {
    operations_ = read.operation.number;
    c.out.reads.push_back(std::move(read));
  }
  for (store::Transaction& opening : out.transactions) {
    operations_ = opening.operation.number;
    opening.label = Begin(c, operations_, {.action = AgentAction::kNodeCrash}).label;
    c.out.transactions.push_back(std::move(opening));
  }
  if (IsOpening()) return;
  for (auto& [agent, work] : works_) {
    Look(c, agent, work);
    Note(agent, work);
  }
}

void AgentHost::Take(Context& c, const AgentOpenInput&) { StepProcess(c, OpenInput{}); }

void AgentHost::Take(Context& c, const AgentLookInput&) {
  if (IsOpening()) return StepProcess(c, LookInput{});
  for (const std::string& agent : book_.Due(c.now.reading_ms)) {
    Work& work = works_.at(agent);
    if (work.phase == Phase::kCommitting) {
      c.out.facts.push_back({.kind = AgentFactKind::kReturn, .operation = Operation(work.number)});
    }
    // Whoever waits for a tool need not read to go on.
    if (work.phase == Phase::kIdle && work.is_read && work.is_running && work.belief.row.intent.call != 0) {
      Decide(c, agent, work);
    } else {
      Look(c, agent, work);
    }
    Note(agent, work);
  }
}

// Wishes are fulfilled at the next look at the agent, which is now if nothing else is under way.

void AgentHost::Take(Context& c, const AgentStartInput& input) {
  works_.at(input.agent).is_wanted = true;
  LookSoon(c, input.agent);
}

void AgentHost::Take(Context& c, const AgentPauseInput& input) {
  Work& work = works_.at(input.agent);
  if (!work.is_running) return;
  work.pause = input.is_paused;
  LookSoon(c, input.agent);
}

void AgentHost::Take(Context& c, const AgentPostInput& input) {
  works_.at(input.agent).posts.emplace_back();
  LookSoon(c, input.agent);
}

void AgentHost::Take(Context& c, const AgentAskInput& input) {
  Work& work = works_.at(input.agent);
  if (!work.is_running) return;
  work.asked.insert(input.message);
  LookSoon(c, input.agent);
}

void AgentHost::LookSoon(Context& c, const std::string& agent) {
  Work& work = works_.at(agent);
  if (IsOpening() || work.phase != Phase::kIdle) return;
  Look(c, agent, work);
  Note(agent, work);
}

void AgentHost::Look(Context& c, const std::string& agent, Work& work) {
  work.phase = Phase::kReading;
  work.number = ++operations_;
  work.due_ms = c.now.reading_ms + options_.reply_timeout_ms;
  store::ReadRequest read{Operation(work.number), {LeaseKey(agent), AgentKey(agent), QueueKey(agent)}};
  if (KeepsCopy()) read.keys.push_back(CopyKey(agent));
  std::size_t left = kAnswersPerLookMax;
  for (const std::uint64_t message : work.asked) {
    if (left-- == 0) break;
    for (std::uint64_t place = 1; place <= kCallsPerMessageMax + 1; ++place) {
      read.keys.push_back(EntryKey(agent, message, place));
    }
  }
  c.out.reads.push_back(std::move(read));
}

void AgentHost::Rest(Context& c, Work& work, std::int64_t pause_ms) {
  work.phase = Phase::kIdle;
  work.due_ms = c.now.reading_ms + std::max<std::int64_t>(1, pause_ms);
}

std::pair<const std::string, AgentHost::Work>* AgentHost::WorkOf(std::uint64_t number, Phase phase) {
  const std::string* agent = book_.ActorOf(number);
  if (agent == nullptr) return nullptr;
  const auto found = works_.find(*agent);
  return found->second.phase == phase ? &*found : nullptr;
}

void AgentHost::Take(Context& c, const store::ReadReply& reply) {
  if (reply.outcome != store::Outcome::kOk) return;
  if (IsOpening()) return StepProcess(c, reply);
  auto* found = WorkOf(reply.operation.number, Phase::kReading);
  if (found == nullptr) return;
  auto& [agent, work] = *found;
  // Otherwise the two processes would take the agent from each other for ever.
  const LeaseRow lease = DecodeLease(reply.rows.at(LeaseKey(agent))).value_or(LeaseRow{});
  is_superseded_ = lease.holder == options_.node && lease.incarnation > process_.incarnation();
  if (is_superseded_) return;
  work.rows = reply.rows;
  Learn(c, agent, work);
  Decide(c, agent, work);
  Note(agent, work);
}

void AgentHost::Take(Context& c, const store::TransactionReply& reply) {
  if (IsOpening()) return StepProcess(c, reply);
  auto* found = WorkOf(reply.operation.number, Phase::kCommitting);
  if (found == nullptr) return;
  auto& [agent, work] = *found;
  c.out.facts.push_back({.kind = AgentFactKind::kReturn, .operation = reply.operation, .outcome = reply.outcome});
  if (reply.outcome != store::Outcome::kOk) {
    Rest(c, work, options_.retry_ms);
  } else if (work.request.action == AgentAction::kStartAgent) {
    Look(c, agent, work);  // the agent may have changed until the claim, and not since
  } else {
    for (const store::Write& write : work.sent.writes) {
      work.rows[write.key] = {reply.versions.at(write.key), write.value, reply.operation};
    }
    Learn(c, agent, work);
    if (work.request.action == AgentAction::kCommitAnswer) work.asked.insert(work.belief.row.message_index);
    Decide(c, agent, work);
  }
  Note(agent, work);
}

// What the rows say of transactions whose outcome was unknown, and of who runs the agent.
void AgentHost::Learn(Context& c, const std::string& agent, Work& work) {
  work.is_read = true;
  LearnPost(c, agent, work);
  const LeaseRow lease = DecodeLease(work.rows.at(LeaseKey(agent))).value_or(LeaseRow{});
  if (work.is_running && (!IsMine(lease) || lease.token != work.belief.token)) {
    work.is_running = false;
    work.belief = {};
    work.asked.clear();
    c.out.facts.push_back({.kind = AgentFactKind::kFenced, .agent = agent});
  }
  if (!IsMine(lease)) return;
  const store::Row& stored = work.rows.at(AgentKey(agent));
  AgentRow row = DecodeAgent(stored);
  const bool is_new = !std::exchange(work.is_running, true);
  // As long as its row is as it was, a checkpoint may still land.
  if (is_new || stored.version != work.unsettled) {
    work.unsettled.reset();
    work.is_in_doubt = false;
  }
  if (is_new) {
    if (KeepsCopy()) {
      const store::Row& copy = work.rows.at(CopyKey(agent));
      row = DecodeAgent(copy.value ? copy : stored);
    }
    work.is_wanted = false;
    work.belief = {.token = lease.token, .row = std::move(row)};
  } else if (row.intent == work.belief.row.intent) {
    work.belief.row = std::move(row);  // what is known of the call stays known
  } else {
    work.belief = {.token = lease.token, .row = std::move(row)};
  }
  if (work.unsettled) return;
  c.out.facts.push_back(
      {.kind = is_new ? AgentFactKind::kStarted : AgentFactKind::kHolds, .agent = agent, .belief = work.belief});
}

// Whether a user's message was accepted can be told as long as no other one was accepted behind it. Who cannot be told
// hears nothing: accepting it again might make two of it.
void AgentHost::LearnPost(Context& c, const std::string& agent, Work& work) {
  if (work.posts.empty() || work.posts.front().number == 0) return;
  const store::Row& queue = work.rows.at(QueueKey(agent));
  if (queue.version == work.posts.front().version) return;
  if (queue.writer == Operation(work.posts.front().number)) {
    c.out.accepted.push_back({agent, static_cast<std::uint64_t>(DecodeCounter(queue)->count)});
  }
  work.posts.pop_front();
}

void AgentHost::Decide(Context& c, const std::string& agent, Work& work) {
  IMPL_CHECK(work.is_read, "decides by rows of before the last transaction");
  Rest(c, work, work.is_running ? options_.poll_ms : options_.rest_ms);
  if (!work.posts.empty()) return Accept(c, agent, work);
  if (!work.is_running) {
    const LeaseRow lease = DecodeLease(work.rows.at(LeaseKey(agent))).value_or(LeaseRow{});
    // What the process before this one ran is this one's to go on with.
    if (work.is_wanted || lease.holder == options_.node) Claim(c, agent, work);
    return;
  }
  const AgentRow& row = work.belief.row;
  if (!AnswerUsers(c, agent, work)) return Look(c, agent, work);
  if (const std::optional<bool> pause = std::exchange(work.pause, std::nullopt); pause && *pause != row.is_paused) {
    return Pause(c, agent, work, *pause);
  }
  if (row.intent.call != 0) return Pursue(c, agent, work);
  const auto queue = DecodeCounter(work.rows.at(QueueKey(agent)));
  const bool has_work = queue && row.message_index < static_cast<std::uint64_t>(queue->count);
  if (has_work) Think(c, agent, work);
}

}  // namespace kelpie::machines
