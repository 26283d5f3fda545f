#include "impl/torture/workload.h"

#include <algorithm>
#include <utility>

#include "impl/server/client_names.h"
#include "impl/torture/tool_ledger.h"

namespace kelpie::torture {
namespace {

constexpr int kClientCount = 6;
// The pauses keep a trace small enough to check in a fraction of the run's time.
constexpr std::int64_t kThinkMsMax = 160;
constexpr std::int64_t kLoggingThinkMsMax = 600;
constexpr std::uint64_t kCallsPerTemporaryClient = 8;
constexpr std::int64_t kRetryMs = 25;
constexpr std::int64_t kReadPerThousand = 250;
constexpr std::int64_t kBurstPerThousand = 400;
constexpr std::int64_t kDuplicatePerThousand = 100;

std::string DrawMessage(const std::string& actor, bool is_read, sim::Random& random) {
  if (actors::TypeNameOf(actor) == "counter") return is_read ? "get" : "add";
  if (is_read) return "balance";
  const std::string operation = random.Chance(500) ? "deposit " : "withdraw ";
  return operation + std::to_string(random.Between(1, 100));
}

ClientCall BeginAttempt(const machines::ClientCall& call) {
  const std::string id = call.client.empty() ? "" : call.client + "/" + std::to_string(call.sequence);
  return {.actor = call.actor, .message = call.message, .id = id, .begin_ns = server::NowNs()};
}

}  // namespace

Workload::Workload(const LocalCluster& cluster, const sim::Random& random)
    : actors_(cluster.options().actors),
      quiet_{"nemesis", random, cluster.options().ttl_ms / 2, server::Client(cluster.client_tls())},
      unattended_(cluster) {
  for (const std::string& node : cluster.options().members) addresses_.push_back(cluster.ClientAddress(node));
  const std::int64_t ttl_ms = cluster.options().ttl_ms;
  const auto start = [&](void (Workload::*run)(Session&), const std::string& name, std::int64_t timeout_ms) {
    return std::thread([this, run, name, timeout_ms, own = random.Split("client/" + name), tls = cluster.client_tls()] {
      Session session{name, own, timeout_ms, server::Client(tls)};
      (this->*run)(session);
    });
  };
  for (int client = 0; client < kClientCount; ++client) {
    // Patient clients hear what a node says after a pause, and the others keep the cluster busy meanwhile.
    const std::int64_t timeout_ms = client % 3 == 0 ? 3 * ttl_ms : ttl_ms / 2;
    threads_.push_back(start(&Workload::RunClient, "c" + std::to_string(client + 1), timeout_ms));
  }
  threads_.push_back(start(&Workload::RunAgentClient, "user", ttl_ms));
  logging_thread_ = start(&Workload::RunLoggingClient, "logger", ttl_ms / 2);
  unattended_thread_ = start(&Workload::RunUnattendedClient, "mover", ttl_ms / 2);
}

void Workload::RunClient(Session& session) {
  std::map<std::string, std::uint64_t> sequences;
  const bool is_temporary = session.name == "c2";
  std::uint64_t count = 0;
  while (!is_stopping_) {
    server::SleepMs(session.random.Between(0, kThinkMsMax));
    const std::string& actor = actors_[session.random.Below(actors_.size())];
    if (actor == kAgent) continue;
    const bool is_read = actor == kLoggedAccount || session.random.Chance(kReadPerThousand);
    const std::string message = DrawMessage(actor, is_read, session.random);
    if (is_read) {
      Attempt(session, {actor, "", 0, message});
      continue;
    }
    if (is_temporary && count++ % kCallsPerTemporaryClient == 0) {
      session.name = server::NewClientName(true);
      sequences.clear();
    }
    const machines::ClientCall call{actor, session.name, ++sequences[actor], message};
    Complete(session, call, is_stopping_);
    if (session.random.Chance(kDuplicatePerThousand)) Attempt(session, call);
  }
}

void Workload::RunAgentClient(Session& session) {
  for (std::uint64_t task = 1; !is_stopping_; ++task) {
    Complete(session, {kAgent, session.name, task, TaskMessage(task)}, is_stopping_);
    for (bool is_idle = false; !is_idle && !is_stopping_;) {
      server::SleepMs(session.random.Between(kThinkMsMax, 2 * kThinkMsMax));
      is_idle = Attempt(session, {kAgent, "", 0, "status"}).value_or("").find(" idle") != std::string::npos;
    }
  }
}

void Workload::RunLoggingClient(Session& session) {
  // The first sequence of each lap is sent last. The client has at most three calls that are not accepted.
  const std::uint64_t lap = machines::NodeOptions().window + 4;
  const auto deposit = [&](std::uint64_t count) {
    const std::uint64_t sequence = count - count % lap + (count + 1) % lap + 1;
    return machines::ClientCall{kLoggedAccount, session.name, sequence, "deposit 1", true};
  };
  for (std::uint64_t count = 0; !is_logging_stopped_; count += 2) {
    // Two copies of the second call arrive while the log is busy with the first.
    if (session.random.Chance(kBurstPerThousand))
      Burst(session, {deposit(count), deposit(count + 1), deposit(count + 1)});
    Complete(session, deposit(count), is_logging_stopped_);
    Complete(session, deposit(count + 1), is_logging_stopped_);
    server::SleepMs(session.random.Between(0, kLoggingThinkMsMax));
  }
}

void Workload::RunUnattendedClient(Session& session) {
  for (std::uint64_t task = 1; !is_logging_stopped_; server::SleepMs(session.random.Between(0, kLoggingThinkMsMax))) {
    if (!unattended_.Move(session.random)) continue;
    Complete(session, {kUnattendedAgent, session.name, task, TaskMessage(task)}, is_logging_stopped_);
    ++task;
  }
}

void Workload::Burst(Session& session, const std::vector<machines::ClientCall>& calls) {
  const std::string& address = addresses_[session.random.Below(addresses_.size())];
  const std::lock_guard lock(mutex_);
  for (const machines::ClientCall& call : calls) {
    ClientCall attempt = BeginAttempt(call);
    if (session.client.Post(address, call)) history_.push_back(std::move(attempt));
  }
}

void Workload::Complete(Session& session, const machines::ClientCall& call, const std::atomic<bool>& is_stopping) {
  while (!is_stopping && !Attempt(session, call)) server::SleepMs(kRetryMs);
}

std::optional<std::string> Workload::AttemptAt(const std::string& address, Session& session,
                                               const machines::ClientCall& call) {
  ClientCall attempt = BeginAttempt(call);
  const auto result = session.client.Ask<machines::CallResult>(address, call, session.timeout_ms);
  const std::int64_t end_ns = server::NowNs();

  const std::lock_guard lock(mutex_);
  if (!result && result.error().kind != server::RequestError::kUnknown) {
    ++counts_.not_executed;
    return std::nullopt;
  }
  const machines::CallOutcome outcome = result ? result->outcome : machines::CallOutcome::kUnknown;
  if (outcome == machines::CallOutcome::kUnknown) {
    ++counts_.unknown;
  } else if (outcome == machines::CallOutcome::kAccepted) {
    ++counts_.accepted;
    ++accepted_at_[address];
    accepted_.push_back(history_.size());
    accepted_ns_ = attempt.begin_ns;
  } else {
    // These clients give no cause for any other outcome, so it counts as a reply that no actor gives.
    const bool is_committed = outcome == machines::CallOutcome::kCommitted;
    attempt.reply = is_committed ? result->reply : ToString(outcome);
    attempt.end_ns = end_ns;
    counts_.committed += is_committed ? 1 : 0;
    served_ns_[call.actor] = std::max(served_ns_[call.actor], attempt.begin_ns);
  }
  history_.push_back(std::move(attempt));
  return outcome == machines::CallOutcome::kUnknown ? std::nullopt : std::optional(result->reply);
}

bool Workload::HasServedAllSince(std::int64_t time_ns) const {
  const std::lock_guard lock(mutex_);
  const auto is_served = [&](const std::string& actor) {
    const auto served = served_ns_.find(actor);
    return served != served_ns_.end() && served->second > time_ns;
  };
  return (is_logging_stopped_ || accepted_ns_ > time_ns) && std::all_of(actors_.begin(), actors_.end(), is_served);
}

std::uint64_t Workload::AcceptedAt(const std::string& address) const {
  const std::lock_guard lock(mutex_);
  const auto found = accepted_at_.find(address);
  return found == accepted_at_.end() ? 0 : found->second;
}

bool Workload::WriteQuietCounter(const std::string& address) {
  const bool is_committed =
      AttemptAt(address, quiet_, {kQuietCounter, quiet_.name, quiet_writes_ + 1, "add"}).has_value();
  if (is_committed) ++quiet_writes_;
  return is_committed;
}

void Workload::ReadQuietCounter(const std::string& address) {
  AttemptAt(address, quiet_, {kQuietCounter, "", 0, "get"});
}

void Workload::StopLoggedCalls() {
  is_logging_stopped_ = true;
  if (logging_thread_.joinable()) logging_thread_.join();
  if (unattended_thread_.joinable()) unattended_thread_.join();
}

std::string Workload::AwaitUnattended(LocalCluster& cluster) {
  return unattended_.AwaitEnd(cluster, [this](std::int64_t time_ns) { return HasServedAllSince(time_ns); });
}

void Workload::NoteReplayed() {
  const std::lock_guard lock(mutex_);
  const std::int64_t now_ns = server::NowNs();
  for (const std::size_t index : accepted_) history_[index].end_ns = now_ns;
}

CallCounts Workload::counts() const {
  const std::lock_guard lock(mutex_);
  return counts_;
}

void Workload::Join() {
  is_stopping_ = true;
  StopLoggedCalls();
  for (std::thread& thread : std::exchange(threads_, {})) thread.join();
}

std::vector<ClientCall> Workload::Stop() {
  Join();
  return std::move(history_);
}

}  // namespace kelpie::torture
