#include "impl/cluster/node_workload.h"

#include <algorithm>
#include <memory>

#include "impl/machines/node/node_rows.h"

namespace kelpie::cluster {

void NodeClients::Start() {
  for (std::size_t i = 1; i <= options_.clients; ++i) CallAgainAndAgain("c" + std::to_string(i));
  MoveAgainAndAgain();
}

void NodeClients::CallAgainAndAgain(const std::string& client) {
  world_.Schedule(world_.now_ms() + random_.Between(1, options_.ttl_ms / 2), [this, client] {
    if (is_finished_) return;
    Send(NextCall(client), kAttemptsMax);
    CallAgainAndAgain(client);
  });
}

void NodeClients::MoveAgainAndAgain() {
  world_.Schedule(world_.now_ms() + random_.Between(1, options_.ttl_ms / 2), [this] {
    if (is_finished_) return;
    const std::string& node = Any(options_.nodes);
    const std::string& actor = Any(options_.actors);
    doors_.move(node, actor, Any(options_.nodes));
    MoveAgainAndAgain();
  });
}

std::string NodeClients::MessageFor(const std::string& actor) {
  const std::string_view type = actors::TypeNameOf(actor);
  if (type == "counter") return random_.Chance(500) ? "add" : "";
  if (type == "account") return "deposit " + std::to_string(random_.Between(1, 99));
  return "run " + Any({"search=a", "order=b", "email=c", "email=c search=a"});
}

machines::ClientCall NodeClients::NextCall(const std::string& client) {
  machines::ClientCall call{.actor = Any(options_.actors), .client = client};
  const std::string_view type = actors::TypeNameOf(call.actor);
  if (random_.Chance(type == "agent" ? 500 : 300)) {
    call.message = type == "counter" ? "get" : type == "account" ? "balance" : "status";
    return call;
  }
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

void NodeClients::Send(const machines::ClientCall& call, int attempts) {
  const auto has_ended = std::make_shared<bool>(false);
  const machines::CallDone done = [this, call, has_ended, sent_ms = world_.now_ms()](const auto& result) {
    history_.push_back({call, result, sent_ms, world_.now_ms()});
    *has_ended = *has_ended || result.outcome != machines::CallOutcome::kUnknown;
  };
  const std::string& node = Any(options_.nodes);
  for (int copies = random_.Chance(150) ? 3 : 1; copies > 0; --copies) doors_.call(node, call, done);
  if (attempts == 1 || call.sequence == 0) return;
  world_.Schedule(world_.now_ms() + random_.Between(options_.ttl_ms / 4, options_.ttl_ms), [=, this] {
    if (!*has_ended && !is_finished_) Send(call, attempts - 1);
  });
}

std::int64_t NodeTools::DrawArrivalMs() {
  return world_.now_ms() + random_.Between(1, random_.Chance(120) ? ttl_ms_ : std::max<std::int64_t>(1, ttl_ms_ / 40));
}

void NodeTools::Request(const machines::ToolRequest& request, const Reply& reply) {
  if (random_.Chance(120)) return;
  world_.Schedule(DrawArrivalMs(), [this, request, reply] { Execute(request, reply); });
}

void NodeTools::Execute(const machines::ToolRequest& request, const Reply& reply) {
  world_.CountStep();
  Runs& runs = runs_[{request.actor, request.call}];
  runs = {request.tool, runs.count + (request.is_query ? 0 : 1)};
  const machines::ToolReply answer{request.actor, request.call, request.token, request.attempt, runs.count == 0, "ok"};
  const std::int64_t lot = random_.Between(1, 100);
  for (int replies = lot <= 12 ? 0 : lot <= 24 ? 2 : 1; replies > 0; --replies) {
    world_.Schedule(DrawArrivalMs(), [reply, answer] { reply(answer); });
  }
}

}  // namespace kelpie::cluster
