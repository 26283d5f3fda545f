#include "impl/service/call_service.h"

#include <utility>

#include "impl/machines/node/call_results.h"
#include "impl/service/quiet_parse.h"
#include "impl/wire/schema.h"
#include "node_service.pb.h"

namespace kelpie::service {
namespace {

namespace api = node::v1;

// Returns what is wrong with the request, or an empty string.
std::string ParseRequest(const std::string& bytes, machines::ClientCall& call) {
  api::CallRequest request;
  if (!ParseQuietly(bytes, request)) return "the request is not a CallRequest";
  if (!api::Wait_IsValid(request.wait())) return "there is no Wait with the number " + std::to_string(request.wait());
  call = {request.actor(), request.client(), request.sequence(), request.message(),
          request.wait() == api::WAIT_ACCEPTED};
  return "";
}

Response ResponseOf(const Reply& reply) {
  api::CallReply out;
  switch (reply.outcome) {
    case Outcome::kRefused: return {Response::kResourceExhausted, reply.text};
    case Outcome::kInvalid: return {Response::kInvalidArgument, reply.text};
    case Outcome::kCommitted:
      out.set_outcome(api::OUTCOME_COMMITTED);
      out.set_reply(reply.text);
      break;
    case Outcome::kRejected:
      out.set_outcome(api::OUTCOME_REJECTED);
      out.set_reason(reply.text);
      break;
    case Outcome::kAccepted: out.set_outcome(api::OUTCOME_ACCEPTED); break;
    case Outcome::kExpired: out.set_outcome(api::OUTCOME_EXPIRED); break;
    case Outcome::kMismatch: out.set_outcome(api::OUTCOME_NOT_EXECUTED); break;
    case Outcome::kConflict: out.set_outcome(api::OUTCOME_CONFLICT); break;
    case Outcome::kUnknown: break;
  }
  return {Response::kOk, out.SerializeAsString()};
}

}  // namespace

std::string CheckClientCall(const machines::ClientCall& call, std::uint64_t wall_ms) {
  if (std::string problem = wire::CheckCall(call); !problem.empty()) return problem;
  const std::uint64_t created_ms = machines::TimeOfClient(call.client);
  if (created_ms == 0 || created_ms <= wall_ms + kClientAheadMsMax) return "";
  return "the time of the client " + call.client + " is more than a minute ahead of the node's clock, which reads " +
         std::to_string(wall_ms) + "; set the clocks, or name a client without a time";
}

void ServeCall(const std::string& request, const actors::Registry& types, std::uint64_t wall_ms, const Submit& submit,
               std::function<void(Response response)> answer) {
  machines::ClientCall call;
  std::string problem = ParseRequest(request, call);
  if (problem.empty()) problem = CheckClientCall(call, wall_ms);
  if (problem.empty() && types.TypeOf(call.actor) == nullptr) problem = actors::CheckType(call.actor, types.names());
  if (!problem.empty()) return answer({Response::kInvalidArgument, std::move(problem)});
  submit(std::move(call),
         [answer = std::move(answer)](const machines::CallResult& result) { answer(ResponseOf(ReplyOf(result))); });
}

std::string EncodeRequest(const machines::ClientCall& call) {
  api::CallRequest request;
  request.set_actor(call.actor);
  request.set_message(call.message);
  request.set_client(call.client);
  request.set_sequence(call.sequence);
  request.set_wait(call.is_logged ? api::WAIT_ACCEPTED : api::WAIT_COMMITTED);
  return request.SerializeAsString();
}

Reply DecodeResponse(const Response& response) {
  if (response.code == Response::kInvalidArgument) return {Outcome::kInvalid, response.bytes};
  if (response.code == Response::kResourceExhausted) return {Outcome::kRefused, response.bytes};
  api::CallReply reply;
  if (response.code != Response::kOk || !reply.ParseFromString(response.bytes)) return {};
  switch (reply.outcome()) {
    case api::OUTCOME_COMMITTED: return {Outcome::kCommitted, reply.reply()};
    case api::OUTCOME_REJECTED: return {Outcome::kRejected, reply.reason()};
    case api::OUTCOME_ACCEPTED: return {Outcome::kAccepted};
    case api::OUTCOME_EXPIRED: return {Outcome::kExpired};
    case api::OUTCOME_NOT_EXECUTED: return {Outcome::kMismatch};
    case api::OUTCOME_CONFLICT: return {Outcome::kConflict};
    default: return {};
  }
}

}  // namespace kelpie::service
