#include "impl/server/peer_links.h"

#include "impl/server/posix.h"
#include "impl/server/work_queue.h"
#include "impl/wire/schema.h"

namespace kelpie::server {
namespace {

constexpr std::int64_t kReconnectMs = 50;  // messages in this time after a break are lost

}  // namespace

bool IsOneWay(const wire::Body& body) {
  return std::holds_alternative<machines::MigrationOrder>(body) || std::holds_alternative<machines::PeerCall>(body) ||
         std::holds_alternative<machines::PeerAnswer>(body) || std::holds_alternative<machines::MoveInput>(body);
}

void PeerLinks::Send(const std::string& address, wire::Body body, std::uint64_t seen_commit_version) {
  if (!links_.contains(address)) {
    // Restarted peers may have new addresses.
    std::erase_if(links_, [](const auto& entry) { return entry.second.connection.id == 0; });
  }
  Link& link = links_[address];
  if (link.connection.id == 0) {
    if (NowMs() < link.retry_at_ms) return;
    const auto connection = transport_.Connect(address);
    if (!connection) return log_.Write("cannot_connect", {{"reason", connection.error()}});
    link.connection = *connection;
  }
  wire::Envelope envelope{cluster_, ++last_request_, std::move(body), seen_commit_version};
  transport_.Send(link.connection, wire::Encode(envelope));
  if (IsOneWay(envelope.body)) return;
  link.unanswered.emplace(envelope.request, std::move(envelope.body));
  if (link.unanswered.size() > kQueueItemsMax) link.unanswered.erase(link.unanswered.begin());
}

std::optional<wire::Body> PeerLinks::Accept(rpc::Connection connection,
                                            tl::expected<wire::Envelope, std::string> envelope) {
  const std::string address = AddressOf(connection);
  if (address.empty()) return std::nullopt;
  Link& link = links_.at(address);
  const auto fail = [&](const std::string& reason) {
    log_.Write("bad_reply", {{"address", address}, {"reason", reason}});
    transport_.Close(connection);
    return std::nullopt;
  };
  if (!envelope) return fail(envelope.error());
  if (const auto* rejection = std::get_if<wire::Rejection>(&envelope->body)) return fail(rejection->reason);
  if (envelope->cluster != cluster_) return fail("the reply is of another cluster");
  const auto request = link.unanswered.extract(envelope->request);
  if (request.empty()) return std::nullopt;
  if (const std::string problem = wire::CheckReply(request.mapped(), envelope->body); !problem.empty()) {
    return fail(problem);
  }
  if (!std::exchange(link.has_replied, true)) log_.Write("connected", {{"address", address}});
  return std::move(envelope->body);
}

std::string PeerLinks::Closed(rpc::Connection connection) {
  std::string address = AddressOf(connection);
  if (address.empty()) return address;
  Link& link = links_.at(address);
  if (link.has_replied) log_.Write("disconnected", {{"address", address}});
  link = {.retry_at_ms = NowMs() + kReconnectMs};
  return address;
}

std::string PeerLinks::AddressOf(rpc::Connection connection) const {
  for (const auto& [address, link] : links_) {
    if (link.connection == connection) return address;
  }
  return "";
}

}  // namespace kelpie::server
