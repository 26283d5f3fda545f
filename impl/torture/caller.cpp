#include "impl/torture/caller.h"

#include <algorithm>
#include <sstream>
#include <utility>
#include <vector>

#include "impl/main/exit_codes.h"
#include "impl/server/actor_list.h"
#include "impl/server/data_directory.h"
#include "impl/server/verbs.h"
#include "impl/service/call_service.h"

namespace kelpie::torture {
namespace {

bool FitsCommandLine(const machines::ClientCall& call) {
  return !call.client.empty() &&
         std::ranges::all_of(call.message, [](char byte) { return byte >= ' ' && byte <= '~'; });
}

// Runs the whole verb, and takes its exit code as a script would. A call without a client gets its id from the verb.
// Requires: the call is not read-only.
service::Reply RunCallVerb(const std::vector<std::string>& addresses, const machines::ClientCall& call,
                           std::int64_t timeout_ms) {
  const std::string nodes = server::JoinNames(addresses);
  const std::string sequence = std::to_string(call.sequence);
  const std::string timeout = std::to_string(timeout_ms);
  std::vector<const char*> arguments = {"call",
                                        "--node",
                                        nodes.c_str(),
                                        "--timeout-ms",
                                        timeout.c_str(),
                                        "--wait",
                                        call.is_logged ? "accepted" : "committed"};
  if (!call.client.empty())
    arguments.insert(arguments.end(), {"--client", call.client.c_str(), "--sequence", sequence.c_str()});
  arguments.insert(arguments.end(), {"--", call.actor.c_str(), call.message.c_str()});
  std::ostringstream out;
  std::ostringstream err;
  const int exit = server::RunCall(static_cast<int>(arguments.size()), arguments.data(), out, err);
  if (exit == cluster::kExitBadInput) return {service::Outcome::kInvalid};
  // With a given id, the verb reports only a mismatch as not executed.
  if (exit == server::kExitFailed)
    return {call.client.empty() ? service::Outcome::kRefused : service::Outcome::kMismatch};
  if (exit != cluster::kExitOk) return {service::Outcome::kUnknown};
  if (call.is_logged) return {service::Outcome::kAccepted};
  const std::string line = out.str();
  return {service::Outcome::kCommitted, line.substr(0, line.find('\n'))};
}

}  // namespace

std::vector<std::string> Caller::AddressesFrom(const std::string& node) const {
  std::vector<std::string> addresses = {cluster_.ClientAddress(node)};
  for (const std::string& other : cluster_.options().members) {
    if (route_ == kFailover && other != node) addresses.push_back(cluster_.ClientAddress(other));
  }
  return addresses;
}

server::ClusterClient& Caller::CommandAt(const std::string& node) {
  return commands_.try_emplace(node, AddressesFrom(node), cluster_.client_tls()).first->second;
}

bool Caller::ReadFromStatus(const std::string& node, const std::string& counter) {
  const CallBook::Request request = book_.Send(ReadOf(counter));
  const std::int64_t deadline_ms = server::NowMs() + timeout_ms_;
  server::ClusterClient client(AddressesFrom(node), cluster_.client_tls());
  const auto status =
      client.Open(deadline_ms).and_then([&](const wire::Cluster&) { return server::StatusOfAll(client, deadline_ms); });
  service::Reply reply;
  if (status && !status->is_truncated) {
    const auto listed = std::ranges::find(status->actors, counter, &server::ActorStatus::name);
    reply = {service::Outcome::kCommitted,
             listed == status->actors.end() || listed->state.empty() ? "0" : listed->state};
  }
  book_.Return(request, reply);
  return reply.outcome == service::Outcome::kCommitted;
}

void Caller::CallWithoutId(const std::string& node, const machines::ClientCall& call) {
  const CallBook::Request request = book_.Send(call);
  book_.NeverRepeat(call);
  book_.Return(request,
               RunCallVerb(AddressesFrom(node), {call.actor, "", 0, call.message, call.is_logged}, timeout_ms_));
}

service::Reply Caller::Call(const std::string& node, const machines::ClientCall& call, bool is_regular) {
  const std::string address = cluster_.ClientAddress(node);
  const CallBook::Request request = book_.Send(call, is_regular);
  service::Reply reply;
  if (route_ == kService || (route_ == kAlternating && ++count_ % 2 == 0)) {
    const rpc::UnaryClient& client = services_.try_emplace(node, address, cluster_.client_tls()).first->second;
    rpc::UnaryResult result = client.CallForStatus(service::kCallMethod, service::EncodeRequest(call), timeout_ms_);
    reply = service::DecodeResponse({static_cast<std::uint8_t>(result.code), std::move(result.bytes)});
  } else if (!is_regular && !cluster_.client_tls() && FitsCommandLine(call)) {
    reply = RunCallVerb(AddressesFrom(node), call, timeout_ms_);
  } else {
    reply = CommandAt(node).Call(call, server::NowMs() + timeout_ms_);
  }
  book_.Return(request, reply);
  return reply;
}

}  // namespace kelpie::torture
