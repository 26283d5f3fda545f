#include "impl/torture/caller.h"

#include <utility>

#include "impl/service/call_service.h"

namespace kelpie::torture {

machines::ClientCall ReadOf(const std::string& actor) {
  const std::string_view type = actors::TypeNameOf(actor);
  return {.actor = actor, .message = type == "counter" ? "get" : type == "account" ? "balance" : "status"};
}

service::Reply Caller::Call(const std::string& node, const machines::ClientCall& call, bool is_regular) {
  const std::string address = cluster_.ClientAddress(node);
  const CallBook::Request request = book_.Send(call, is_regular);
  service::Reply reply;
  if (route_ == kService || (route_ == kAlternating && ++count_ % 2 == 0)) {
    const rpc::UnaryClient& client = services_.try_emplace(node, address, cluster_.client_tls()).first->second;
    rpc::UnaryResult result = client.CallForStatus(service::kCallMethod, service::EncodeRequest(call), timeout_ms_);
    reply = service::DecodeResponse({static_cast<std::uint8_t>(result.code), std::move(result.bytes)});
  } else {
    server::ClusterClient& client = commands_.try_emplace(node, address, cluster_.client_tls()).first->second;
    reply = client.Call(call, server::NowMs() + timeout_ms_);
  }
  book_.Return(request, reply);
  return reply;
}

}  // namespace kelpie::torture
