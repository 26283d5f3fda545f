#include "impl/cluster/node_caller.h"

#include "impl/env/check.h"
#include "impl/service/call_service.h"
#include "impl/wire/envelope.h"

namespace kelpie::cluster {
namespace {

// It is later than the time of every simulated temporary client.
constexpr std::uint64_t kSimulatedWallMs = 1'000'000'000'000;

template <typename Body>
Body ThroughCodec(const Body& body) {
  auto envelope = wire::Decode(wire::Encode({.body = body}));
  IMPL_CHECK(envelope.has_value(), envelope.error());
  return std::get<Body>(std::move(envelope->body));
}

}  // namespace

void NodeCaller::Request(const std::string& node, const machines::ClientCall& call, Done done) {
  const bool uses_service = random_.Chance(500);
  ++open_count_;
  Attempt(std::make_shared<OpenRequest>(OpenRequest{node, call, std::move(done), recorder_.Send(call), uses_service,
                                                    uses_service || random_.Chance(400) ? 1 : random_.Between(2, 3)}));
}

// Patient clients hear what a node says after a pause.
void NodeCaller::Attempt(const std::shared_ptr<OpenRequest>& request) {
  if (!doors_.is_up(request->node)) {
    // A client of gRPC cannot tell whether its request has left.
    return EndAttempt(request, {request->uses_service ? service::Outcome::kUnknown : service::Outcome::kRefused});
  }
  const Done done = [this, request, has_ended = std::make_shared<bool>(false)](const service::Reply& reply) {
    if (!std::exchange(*has_ended, true)) EndAttempt(request, reply);
  };
  world_.Schedule(world_.now_ms() + (random_.Chance(600) ? 3 : 1) * ttl_ms_, [done] { done({}); });
  request->uses_service ? SendThroughService(*request, done) : SendThroughCodec(*request, done);
}

void NodeCaller::EndAttempt(const std::shared_ptr<OpenRequest>& request, service::Reply reply) {
  if (!request->uses_service) {
    if (request->retries.ShouldRepeat(std::move(reply)) && --request->attempts_left > 0) {
      return world_.Schedule(world_.now_ms() + random_.Between(1, ttl_ms_ / 4), [this, request] { Attempt(request); });
    }
    reply = request->retries.reply();
  }
  --open_count_;
  recorder_.Return(request->number, reply);
  request->done(reply);
}

void NodeCaller::SendThroughService(const OpenRequest& request, const Done& done) {
  service::ServeCall(
      service::EncodeRequest(request.call), actors::SampleTypes(), kSimulatedWallMs,
      [&](const machines::ClientCall& call, machines::CallDone answer) {
        Submit(request.node, call, std::move(answer));
      },
      [done](const service::Response& response) { done(service::DecodeResponse(response)); });
}

void NodeCaller::SendThroughCodec(const OpenRequest& request, const Done& done) {
  const machines::ClientCall call = ThroughCodec(request.call);
  if (!service::CheckClientCall(call, kSimulatedWallMs).empty()) return done({service::Outcome::kInvalid});
  Submit(request.node, call,
         [done](const machines::CallResult& result) { done(service::ReplyOf(ThroughCodec(result))); });
}

void NodeCaller::Submit(const std::string& node, const machines::ClientCall& call, machines::CallDone done) {
  doors_.submit(node, call, [this, call, done = std::move(done), sent_ms = world_.now_ms()](const auto& result) {
    history_.push_back({call, result, sent_ms, world_.now_ms()});
    done(result);
  });
}

}  // namespace kelpie::cluster
