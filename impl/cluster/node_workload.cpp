#include "impl/cluster/node_workload.h"

#include <algorithm>
#include <iterator>
#include <memory>

#include "impl/actors/execute.h"
#include "impl/machines/node/node_rows.h"

namespace kelpie::cluster {
namespace {

using service::ReadOf;

// Any bytes but blanks. Those that escapes and encodings treat specially are frequent.
std::string DrawWord(sim::Random& random, std::int64_t size) {
  constexpr std::string_view kSpecial(
      "%%:/=@\\\"\n\r\t\0\x7f\x80\xff"
      "0419af",
      21);
  std::string word;
  for (; size > 0; --size) {
    const char byte = random.Chance(600) ? kSpecial[random.Below(kSpecial.size())] : static_cast<char>(random.Bits());
    word += byte == ' ' ? '_' : byte;
  }
  return word;
}

// No sample type takes it. An account repeats the second word in its reply.
std::string DrawInvalidMessage(sim::Random& random) {
  constexpr std::string_view kStart = "deposit ?";
  constexpr auto kSizeMax = static_cast<std::int64_t>(actors::kMessageBytesMax - kStart.size());
  std::int64_t size = random.Between(0, random.Chance(400) ? 5000 : 24);
  if (random.Chance(100)) size = random.Between(kSizeMax - 1, kSizeMax + 1);
  return std::string(kStart) + DrawWord(random, size);
}

// Every node must turn it down.
machines::ClientCall DrawInvalidCall(sim::Random& random, const std::string& actor, std::string message) {
  machines::ClientCall call{actor, "wrong", 1, std::move(message), random.Chance(500)};
  switch (random.Below(5)) {
    case 0: call.actor = "ghost:1"; break;
    case 1: call.client.clear(); break;
    case 2: call.client = "wrong/name"; break;
    case 3: call.client = "wrong@999999999999999"; break;
    default: call.sequence = 0;
  }
  return call;
}

bool IsVerdict(service::Outcome outcome) {
  using service::Outcome;
  return outcome != Outcome::kUnknown && outcome != Outcome::kAccepted && outcome != Outcome::kRefused &&
         outcome != Outcome::kConflict;
}

}  // namespace

void NodeClients::Start() {
  if (options_.actors.size() > 2 && options_.nodes.size() > 1) {
    RaceForNewActor(options_.actors.back(), 20);
    options_.actors.pop_back();
  }
  for (std::size_t i = 1; i <= options_.clients; ++i) CallAgainAndAgain("c" + std::to_string(i));
  MoveAgainAndAgain();
}

void NodeClients::CallAgainAndAgain(const std::string& client) {
  world_.Schedule(world_.now_ms() + random_.Between(1, options_.ttl_ms / 2), [this, client] {
    if (is_finished_) return;
    if (random_.Chance(25)) CallInBurst();
    if (random_.Chance(30)) {
      OvertakeOwnCall(client);
    } else {
      // NextCall draws too, and compilers evaluate arguments in different orders.
      const auto attempts = random_.Chance(200) ? 1 : kAttemptsMax;
      Send(NextCall(client), attempts);
    }
    CallAgainAndAgain(client);
  });
}

std::vector<std::string> NodeClients::ServingNodes() const {
  std::vector<std::string> serving;
  std::ranges::copy_if(options_.nodes, std::back_inserter(serving), doors_.is_serving);
  return serving;
}

// It waits for two nodes that serve. The stall is just shorter than a node waits for a reply.
void NodeClients::RaceForNewActor(const std::string& actor, int tries) {
  world_.Schedule(world_.now_ms() + options_.ttl_ms / 10 + 1, [this, actor, tries] {
    if (is_finished_) return;
    const std::vector<std::string> serving = ServingNodes();
    if (serving.size() < 2 && tries > 1) return RaceForNewActor(actor, tries - 1);
    options_.actors.push_back(actor);
    if (serving.size() < 2) return;
    const std::int64_t stall_ms = options_.ttl_ms / 6;
    doors_.stall(serving.front(), stall_ms);
    for (const std::int64_t after_ms : {std::int64_t{0}, stall_ms - 1}) {
      world_.Schedule(world_.now_ms() + std::max<std::int64_t>(after_ms, 0),
                      [this, actor, node = serving.front()] { SendTo(node, ReadOf(actor, "c1"), 1); });
    }
    std::vector<machines::ClientCall>& sent = sent_[machines::StreamOf({actor, "c1"})];
    SendTo(serving.back(), sent.emplace_back(machines::ClientCall{actor, "c1", 1, MessageFor(actor)}), kAttemptsMax);
  });
}

void NodeClients::OvertakeOwnCall(const std::string& client) {
  const std::string& actor = options_.actors.front();
  const bool is_temporary = random_.Chance(300);
  const bool is_sparse = !is_temporary && random_.Chance(200);
  std::size_t count = options_.window + 2;
  if (is_temporary) count += machines::SharedClientsMax(options_.window);
  if (is_sparse) count += machines::GapsMax(options_.window);
  std::vector<machines::ClientCall>& sent = sent_[machines::StreamOf({actor, client})];
  for (std::size_t i = 0; i < count; ++i) {
    machines::ClientCall call{actor, client, sent.size() + 1, MessageFor(actor), i == 0};
    if (is_temporary) {
      call.client = NewTemporaryClient();
    } else {
      sent.push_back(call);
    }
    if (is_sparse) sent.push_back({actor, client, sent.size() + 1, MessageFor(actor)});
    const auto at_ms = static_cast<std::int64_t>(i == 0 ? options_.ttl_ms / 2 : i / options_.window);
    world_.Schedule(world_.now_ms() + at_ms, [this, call] { Send(call, kAttemptsMax); });
  }
}

void NodeClients::CallInBurst() {
  const std::string& actor = Any(options_.actors);
  const std::string& node = Any(options_.nodes);
  const bool is_logged = random_.Chance(600);
  for (std::int64_t left = random_.Between(2, 6); left > 0; --left) {
    const machines::ClientCall call{actor, "b" + std::to_string(++burst_clients_), 1, MessageFor(actor), is_logged};
    world_.Schedule(world_.now_ms() + random_.Between(0, 4), [this, node, call] {
      SendTo(node, call, 1);
      if (call.is_logged) SendTo(node, call, 1);  // it waits behind the append of the first
    });
  }
}

std::string NodeClients::NewTemporaryClient() {
  for (;;) {
    std::string name = "t@" + std::to_string(++temporary_clients_);
    if (machines::ResultsKey({"", name}) == machines::ResultsKey({"", "t@1"})) return name;
  }
}

void NodeClients::MoveAgainAndAgain() {
  world_.Schedule(world_.now_ms() + random_.Between(1, options_.ttl_ms / 4), [this] {
    if (is_finished_) return;
    const std::string& node = Any(options_.nodes);
    const std::string& actor = Any(options_.actors);
    doors_.move(node, actor, Any(options_.nodes));
    MoveAgainAndAgain();
  });
}

std::string NodeClients::MessageFor(const std::string& actor) {
  const std::string_view type = actors::TypeNameOf(actor);
  if (random_.Chance(70)) return DrawInvalidMessage(random_);
  if (type == "counter") return random_.Chance(500) ? "add" : "";
  if (type == "account") {
    const std::string operation = random_.Chance(300) ? "withdraw " : "deposit ";
    return operation + std::to_string(random_.Between(0, operation == "deposit " ? 99 : 199));
  }
  // Most arguments are unique, so that a run of a tool shows its task.
  std::string message = "run";
  for (std::int64_t steps = random_.Chance(550) ? 1 : random_.Between(2, 3); steps > 0; --steps) {
    message += Any({" search=", " order=", " email=", " email="});
    if (random_.Chance(900)) message += std::to_string(++argument_count_);
    message += DrawWord(random_, random_.Between(0, 4));
  }
  return message;
}

machines::ClientCall NodeClients::NextCall(const std::string& client) {
  machines::ClientCall call{.actor = Any(options_.actors), .client = client};
  if (random_.Chance(actors::TypeNameOf(call.actor) == "agent" ? 500 : 300)) {
    call = ReadOf(call.actor, client);
    call.places_actor = random_.Chance(100);
    return call;
  }
  if (random_.Chance(20)) return DrawInvalidCall(random_, call.actor, MessageFor(call.actor));
  std::vector<machines::ClientCall>& sent = sent_[machines::StreamOf(call)];
  if (!sent.empty() && random_.Chance(200)) {
    call = sent[random_.Chance(500) ? sent.size() - 1 : random_.Below(sent.size())];
    if (random_.Chance(400)) call.message = MessageFor(call.actor);
    return call;
  }
  call.sequence = sent.size() + 1;
  call.message = MessageFor(call.actor);
  call.is_logged = random_.Chance(500);
  return sent.emplace_back(std::move(call));
}

// The new process opens its session late, so that migrations begin while the store still has the old one as their
// source.
void NodeClients::MoveFromPredecessor(const std::string& node) {
  const std::vector<std::string> serving = ServingNodes();
  if (serving.empty()) return;
  doors_.stall(node, options_.ttl_ms / 6);
  for (int moves = 0; moves < 4; ++moves) {
    const std::string& target = Any(serving);
    doors_.move(target, Any(options_.actors), target);
  }
}

void NodeClients::Restarted(const std::string& node) {
  if (is_finished_) return;
  if (random_.Chance(500)) MoveFromPredecessor(node);
  for (int reads = 0; reads < 3; ++reads) SendTo(node, ReadOf(Any(options_.actors), "c1"), 1);
  const auto last = last_accepted_.find(node);
  if (last == last_accepted_.end()) return;
  for (const std::int64_t after_ms : {8, 16, 24}) {
    world_.Schedule(world_.now_ms() + after_ms, [this, node, call = last->second] { SendTo(node, call, 1); });
  }
}

void NodeClients::LogFailed(const std::string& node, machines::ClientCall call) {
  constexpr std::int64_t kClosedMs = machines::WalOptions{}.reopen_ms;
  constexpr int kDisplacementsMax = 8;
  call.is_logged = true;
  if (random_.Chance(500))
    world_.Schedule(world_.now_ms() + random_.Between(1, kClosedMs), [=, this] { SendTo(node, call, 1); });
  world_.Schedule(world_.now_ms() + 4 * kClosedMs, [=, this] { DisplaceAndRepeat(node, call, kDisplacementsMax); });
}

// A conflict makes the log drop the call once it is decided. The node then turns the repeat down, although the first
// request has had an effect.
void NodeClients::DisplaceAndRepeat(const std::string& node, const machines::ClientCall& call, int tries) {
  if (is_finished_ || tries == 0) return;
  const machines::ClientCall rival{call.actor, call.client, call.sequence, "deposit ?rival", true};
  caller_.Request(node, rival, [=, this](const service::Reply& reply) {
    if (reply.outcome == service::Outcome::kConflict) {
      world_.Schedule(world_.now_ms() + options_.ttl_ms / 30, [=, this] { DisplaceAndRepeat(node, call, tries - 1); });
    } else if (reply.outcome != service::Outcome::kUnknown) {
      world_.Schedule(world_.now_ms(), [=, this] { SendTo(node, call, 1); });
      RepeatAfterRead(call);
    }
  });
}

void NodeClients::SendTo(const std::string& node, const machines::ClientCall& call, int attempts) {
  if (is_finished_) return;
  const auto is_same = [call](const machines::ClientCall& other) {
    return other.sequence == call.sequence && other.client == call.client && other.actor == call.actor;
  };
  if (call.sequence != 0 && std::ranges::none_of(without_verdict_, is_same)) without_verdict_.push_back(call);
  if (without_verdict_.size() > kRepeatsAtEndMax) without_verdict_.erase(without_verdict_.begin());
  const auto has_ended = std::make_shared<bool>(false);
  const NodeCaller::Done done = [this, node, call, has_ended, is_same](const service::Reply& reply) {
    if (reply.outcome == service::Outcome::kAccepted) last_accepted_[node] = call;
    if (IsVerdict(reply.outcome)) std::erase_if(without_verdict_, is_same);
    const bool is_first_refusal = reply.outcome == service::Outcome::kRefused && !*has_ended;
    if (is_first_refusal && random_.Chance(700)) RepeatAfterRead(call);
    *has_ended = *has_ended || reply.outcome != service::Outcome::kUnknown;
  };
  for (std::int64_t copies = random_.Chance(200) ? random_.Between(2, 3) : 1; copies > 0; --copies)
    caller_.Request(node, call, done);
  if (attempts == 1 || call.sequence == 0) return;
  world_.Schedule(world_.now_ms() + random_.Between(options_.ttl_ms / 4, options_.ttl_ms), [=, this] {
    if (!*has_ended) Send(call, attempts - 1);
  });
}

// If the refused request had an effect after all, the read shows it, and the reply to the repeat is older than the
// read.
void NodeClients::RepeatAfterRead(const machines::ClientCall& refused) {
  if (refused.sequence == 0) return;
  world_.Schedule(world_.now_ms() + random_.Between(options_.ttl_ms / 4, options_.ttl_ms), [this, call = refused] {
    if (is_finished_) return;
    caller_.Request(Any(options_.nodes), ReadOf(call.actor, "c1"), [this, call](const service::Reply&) {
      Send({call.actor, call.client, call.sequence, call.message}, 2);
    });
  });
}

void NodeClients::ReadAtEnd(const std::string& actor, int tries, std::function<void(service::Outcome outcome)> done) {
  caller_.Request(
      Any(options_.nodes), ReadOf(actor, "c1"), [=, this, done = std::move(done)](const service::Reply& reply) {
        if (reply.outcome == service::Outcome::kCommitted || tries == 1) return done(reply.outcome);
        world_.Schedule(world_.now_ms() + options_.ttl_ms / 4, [=, this] { ReadAtEnd(actor, tries - 1, done); });
      });
}

void NodeClients::RepeatOpenCalls() {
  for (machines::ClientCall& call : std::exchange(without_verdict_, {})) {
    call.is_logged = false;
    caller_.Request(Any(options_.nodes), call, [](const service::Reply&) {});
  }
}

std::int64_t NodeTools::DrawArrivalMs() {
  return world_.now_ms() +
         random_.Between(1, random_.Chance(120) ? 2 * ttl_ms_ : std::max<std::int64_t>(1, ttl_ms_ / 40));
}

void NodeTools::Request(const machines::ToolRequest& request, const Reply& reply) {
  if (random_.Chance(120)) return;
  world_.Schedule(DrawArrivalMs(), [this, request, reply] { Execute(request, reply); });
}

void NodeTools::Execute(const machines::ToolRequest& request, const Reply& reply) {
  world_.CountStep();
  Runs& runs = runs_[{request.actor, request.call}];
  const bool fails = random_.Chance(100);
  if (!request.is_query && (!fails || random_.Chance(500))) ++runs.counts[request.tool + "=" + request.argument];
  const bool is_absent = !fails && runs.counts.empty();
  runs.absence_count += is_absent ? 1 : 0;
  const machines::ToolReply answer{request.actor, request.call,
                                   request.token, request.attempt,
                                   is_absent,     fails ? "" : "ok" + std::to_string(request.call),
                                   fails};
  const std::int64_t lot = random_.Between(1, 100);
  for (int replies = lot <= 12 ? 0 : lot <= 24 ? 2 : 1; replies > 0; --replies) {
    world_.Schedule(DrawArrivalMs(), [reply, answer] { reply(answer); });
  }
}

}  // namespace kelpie::cluster
