#include "impl/torture/workload.h"

#include <algorithm>
#include <map>
#include <utility>

#include "impl/server/client_names.h"
#include "impl/torture/tool_ledger.h"

namespace kelpie::torture {
namespace {

using service::Outcome;

constexpr int kClientCount = 6;
// The pauses keep a trace small enough to check in a fraction of the run's time.
constexpr std::int64_t kThinkMsMax = 160;
constexpr std::int64_t kLoggingThinkMsMax = 600;
constexpr std::uint64_t kCallsPerTemporaryClient = 8;
constexpr std::int64_t kRetryMs = 25;
constexpr std::int64_t kReadPerThousand = 250;
constexpr std::int64_t kBurstPerThousand = 400;
constexpr std::int64_t kDuplicatePerThousand = 100;
constexpr std::int64_t kLateRepeatPerThousand = 60;
constexpr std::int64_t kNoisePerThousand = 40;
constexpr std::int64_t kGiveUpPerThousand = 400;
constexpr std::uint64_t kNoiseBytesMax = 300;
constexpr const char* kScriptCounter = "scripted";
constexpr const char* kTwinAccount = "account:twins";

// No sample actor takes a message with such a first byte.
std::string DrawNoise(sim::Random& random) {
  std::string bytes(1 + random.Below(kNoiseBytesMax), '\0');
  for (char& byte : bytes) byte = static_cast<char>(random.Bits());
  bytes.front() = static_cast<char>(random.Chance(250) ? 0 : 128 + random.Below(128));
  return bytes;
}

std::string DrawMessage(const std::string& actor, sim::Random& random) {
  if (random.Chance(kNoisePerThousand)) return DrawNoise(random);
  if (actors::TypeNameOf(actor) == "counter") return "add";
  const std::string operation = random.Chance(500) ? "deposit " : "withdraw ";
  return operation + std::to_string(random.Between(1, 100));
}

}  // namespace

Workload::Workload(const LocalCluster& cluster, CallBook& book, const sim::Random& random)
    : cluster_(cluster), book_(book), unattended_(cluster) {
  const std::int64_t ttl_ms = cluster.options().ttl_ms;
  const auto start = [&](void (Workload::*run)(Session&), const std::string& name, Caller::Route route,
                         std::int64_t timeout_ms) {
    return std::thread([this, run, name, route, timeout_ms, own = random.Split("client/" + name)] {
      Session session{name, own, Caller(cluster_, book_, route, timeout_ms)};
      (this->*run)(session);
    });
  };
  for (int client = 0; client < kClientCount; ++client) {
    // Patient clients hear what a node says after a pause, and the others keep the cluster busy meanwhile.
    const std::int64_t timeout_ms = client % 3 == 0 ? 3 * ttl_ms : ttl_ms / 2;
    const Caller::Route command = client == 1 ? Caller::kFailover : Caller::kCommand;
    const Caller::Route route = client % 2 == 0 ? Caller::kService : command;
    threads_.push_back(start(&Workload::RunClient, "c" + std::to_string(client + 1), route, timeout_ms));
  }
  logging_threads_.push_back(start(&Workload::RunAgentClient, "user", Caller::kService, ttl_ms));
  logging_threads_.push_back(start(&Workload::RunLoggingClient, "logger", Caller::kAlternating, ttl_ms / 2));
  logging_threads_.push_back(start(&Workload::RunTwinClient, "twin", Caller::kAlternating, ttl_ms / 2));
  if (!cluster.client_tls())
    logging_threads_.push_back(start(&Workload::RunScriptClient, "script", Caller::kCommand, ttl_ms / 4));
  logging_threads_.push_back(start(&Workload::RunUnattendedClient, "mover", Caller::kCommand, ttl_ms / 2));
}

void Workload::RunClient(Session& session) {
  const std::vector<std::string>& actors = cluster_.options().actors;
  sim::Random& random = session.random;
  std::map<std::string, std::uint64_t> sequences;
  std::vector<machines::ClientCall> earlier;
  const bool is_temporary = session.name == "c2";
  while (!is_stopping_) {
    server::SleepMs(random.Between(0, kThinkMsMax));
    const std::string& actor = actors[random.Below(actors.size())];
    if (actor == kAgent || actor == kLoggedAccount || random.Chance(kReadPerThousand)) {
      if (actor != kAgent || is_logging_stopped_) session.caller.Call(DrawNode(session), ReadOf(actor));
      continue;
    }
    if (is_temporary && earlier.size() % kCallsPerTemporaryClient == 0) {
      session.name = server::NewClientName(true);
      sequences.clear();
    }
    const machines::ClientCall call{actor, session.name, ++sequences[actor], DrawMessage(actor, random)};
    const bool has_reply = Complete(session, call, is_stopping_, random.Chance(kGiveUpPerThousand));
    if (has_reply && random.Chance(kDuplicatePerThousand)) session.caller.Call(DrawNode(session), call);
    earlier.push_back(call);
    if (random.Chance(kLateRepeatPerThousand)) {
      const machines::ClientCall& old = earlier[random.Below(earlier.size())];
      session.caller.Call(DrawNode(session), old, false);
    }
  }
}

void Workload::RunAgentClient(Session& session) {
  for (std::uint64_t task = 1; !is_logging_stopped_; ++task) {
    Complete(session, {kAgent, session.name, task, TaskMessage(task)}, is_logging_stopped_);
    for (bool is_idle = false; !is_idle && !is_logging_stopped_;) {
      server::SleepMs(session.random.Between(kThinkMsMax, 2 * kThinkMsMax));
      const service::Reply reply = session.caller.Call(DrawNode(session), ReadOf(kAgent));
      is_idle = reply.outcome == Outcome::kCommitted && reply.text.find(" idle") != std::string::npos;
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
  server::Client client(cluster_.client_tls());
  for (std::uint64_t count = 0; !is_logging_stopped_; count += 2) {
    // Two copies of the second call arrive while the log is busy with the first.
    if (session.random.Chance(kBurstPerThousand))
      Burst(client, DrawNode(session), {deposit(count), deposit(count + 1), deposit(count + 1)});
    Complete(session, deposit(count), is_logging_stopped_);
    Complete(session, deposit(count + 1), is_logging_stopped_);
    server::SleepMs(session.random.Between(0, kLoggingThinkMsMax));
  }
}

// The second message comes after the first one's reply, so it must never be executed. Some repeats have just expired.
void Workload::RunTwinClient(Session& session) {
  sim::Random& random = session.random;
  const auto message_of = [](std::uint64_t sequence) { return "deposit " + std::to_string(1 + sequence % 9); };
  const std::uint64_t window = machines::NodeOptions().window;
  for (std::uint64_t sequence = 1; !is_logging_stopped_; ++sequence) {
    const std::string& node = DrawNode(session);
    const std::string message = message_of(sequence);
    if (random.Chance(500)) session.caller.Call(node, {kTwinAccount, session.name, sequence, message, true});
    if (!Complete(session, {kTwinAccount, session.name, sequence, message}, is_logging_stopped_)) return;
    session.caller.Call(node, {kTwinAccount, session.name, sequence, message + "0", random.Chance(500)}, false);
    if (sequence > window && random.Chance(300)) {
      session.caller.Call(node, {kTwinAccount, session.name, sequence - window, message_of(sequence - window)}, false);
    }
    server::SleepMs(random.Between(0, 2 * kLoggingThinkMsMax));
  }
}

void Workload::RunScriptClient(Session& session) {
  Caller failover(cluster_, book_, Caller::kFailover, cluster_.options().ttl_ms / 2);
  for (std::uint64_t count = 1; !is_logging_stopped_; ++count) {
    const std::string name = session.name + std::to_string(count);
    Caller& caller = count % 2 == 0 ? failover : session.caller;
    caller.CallWithoutId(DrawNode(session), {kScriptCounter, name, 1, "add", session.random.Chance(300)});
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

const std::string& Workload::DrawNode(Session& session) const {
  const std::vector<std::string>& nodes = cluster_.options().members;
  return nodes[session.random.Below(nodes.size())];
}

bool Workload::Complete(Session& session, const machines::ClientCall& call, const std::atomic<bool>& is_stopping,
                        bool may_give_up) {
  for (; !is_stopping; server::SleepMs(kRetryMs)) {
    const Outcome outcome = session.caller.Call(DrawNode(session), call).outcome;
    if (outcome == Outcome::kUnknown) {
      // Each different message that stays open would double the orders that the check of the history has to try.
      may_give_up = may_give_up && call.message == "add";
    } else if (outcome != Outcome::kRefused && outcome != Outcome::kInvalid) {
      return true;
    }
    if (may_give_up) break;
  }
  return false;
}

void Workload::Burst(server::Client& client, const std::string& node, const std::vector<machines::ClientCall>& calls) {
  const std::string address = cluster_.ClientAddress(node);
  if (!client.Connect(address, kRetryMs)) return;
  std::vector<CallBook::Request> requests;
  requests.reserve(calls.size());
  for (const machines::ClientCall& call : calls) requests.push_back(book_.Send(call));
  for (const machines::ClientCall& call : calls) client.Post(address, call);
  for (const CallBook::Request& request : requests) book_.Return(request, {Outcome::kUnknown});
}

bool Workload::HasServedAllSince(std::int64_t time_ns) const {
  const std::vector<std::string>& actors = cluster_.options().actors;
  const auto is_served = [&](const std::string& actor) { return book_.CommittedNs(actor) > time_ns; };
  return (is_logging_stopped_ || book_.AcceptedNs() > time_ns) && std::all_of(actors.begin(), actors.end(), is_served);
}

void Workload::StopLoggedCalls() {
  is_logging_stopped_ = true;
  for (std::thread& thread : std::exchange(logging_threads_, {})) thread.join();
}

Unattended::End Workload::AwaitUnattended(LocalCluster& cluster) {
  return unattended_.AwaitEnd(cluster, book_.Actors(),
                              [this](std::int64_t time_ns) { return HasServedAllSince(time_ns); });
}

void Workload::Stop() {
  is_stopping_ = true;
  StopLoggedCalls();
  for (std::thread& thread : std::exchange(threads_, {})) thread.join();
}

}  // namespace kelpie::torture
