#include "impl/server/client.h"

#include "impl/server/posix.h"
#include "impl/wire/schema.h"

namespace kelpie::server {
namespace {

auto RequestFailure(RequestError::Kind kind, std::string message) {
  return tl::make_unexpected(RequestError{kind, std::move(message)});
}

}  // namespace

Client::Client(const std::optional<rpc::Tls>& tls)
    : transport_({.on_message =
                      [this](rpc::Connection from, std::string message) {
                        const std::size_t size_bytes = message.size();
                        (void)arrivals_.Push({from, std::move(message)}, size_bytes);
                      },
                  .on_closed =
                      [this](rpc::Connection connection) {
                        arrivals_.PushAlways({connection, std::nullopt});
                      },
                  .on_refused =
                      [this](rpc::Connection connection, const std::string& reason) {
                        arrivals_.PushAlways({connection, std::nullopt, reason});
                      }},
                 tls) {}

RequestResult<wire::Description> Client::Connect(const std::string& address, std::int64_t timeout_ms) {
  while (Receive(0)) continue;
  if (const auto known = peers_.find(address); known != peers_.end()) return known->second.description;
  const auto connection = transport_.Connect(address);
  if (!connection) return RequestFailure(RequestError::kRejected, connection.error());
  const auto reply = Exchange(address, *connection, wire::DescribeRequest{}, NowMs() + timeout_ms);
  if (!reply && (reply.error().kind == RequestError::kRejected || reply.error().is_certificate_refused)) {
    return tl::make_unexpected(reply.error());
  }
  if (!reply) return RequestFailure(RequestError::kNotSent, "no node answers at " + address);
  const auto* description = std::get_if<wire::Description>(&*reply);
  if (description == nullptr || !wire::CheckCluster(description->cluster).empty() ||
      (!cluster_.empty() && description->cluster.id != cluster_)) {
    transport_.Close(*connection);
    return RequestFailure(RequestError::kRejected, "the server at " + address + " is not a node of this cluster");
  }
  cluster_ = description->cluster.id;
  peers_[address] = {*connection, *description};
  return *description;
}

RequestResult<wire::Body> Client::Request(const std::string& address, const wire::Body& request,
                                          std::int64_t timeout_ms) {
  const std::int64_t deadline_ms = NowMs() + timeout_ms;
  if (const auto connected = Connect(address, timeout_ms); !connected) return tl::make_unexpected(connected.error());
  return Exchange(address, peers_.at(address).connection, request, deadline_ms);
}

bool Client::Post(const std::string& address, const wire::Body& request) {
  const auto peer = peers_.find(address);
  if (peer == peers_.end()) return false;
  transport_.Send(peer->second.connection, wire::Encode({cluster_, ++last_request_, request}));
  return true;
}

RequestResult<store::Rows> Client::Read(const std::string& address, std::vector<store::Key> keys,
                                        std::int64_t timeout_ms) {
  const wire::Body request = store::ReadRequest{{}, std::move(keys)};
  auto reply = Request(address, request, timeout_ms);
  if (!reply) return tl::make_unexpected(reply.error());
  if (const std::string problem = wire::CheckReply(request, *reply); !problem.empty()) {
    return RequestFailure(RequestError::kRejected, address + ": " + problem);
  }
  auto& read = std::get<store::ReadReply>(*reply);
  if (read.outcome == store::Outcome::kOk) return std::move(read.rows);
  return RequestFailure(RequestError::kUnknown, "the store at " + address + " could not read its rows");
}

RequestResult<wire::Body> Client::Exchange(const std::string& address, rpc::Connection connection,
                                           const wire::Body& request, std::int64_t deadline_ms) {
  const auto fail = [&](RequestError::Kind kind, const std::string& problem) {
    transport_.Close(connection);
    peers_.erase(address);
    return RequestFailure(kind, address + ": " + problem);
  };
  transport_.Send(connection, wire::Encode({cluster_, ++last_request_, request}));
  while (NowMs() < deadline_ms) {
    const std::optional<Arrival> arrival = Receive(deadline_ms - NowMs());
    if (!arrival || arrival->connection != connection) continue;
    if (!arrival->refusal.empty()) {
      const std::string problem = "no node answers at " + address + " with a valid certificate: " + arrival->refusal;
      return tl::make_unexpected(RequestError{RequestError::kNotSent, problem, true});
    }
    if (!arrival->message) return fail(RequestError::kUnknown, "the connection broke");
    auto envelope = wire::Decode(*arrival->message);
    const bool is_harmless = std::holds_alternative<wire::DescribeRequest>(request);
    if (!envelope) return fail(is_harmless ? RequestError::kRejected : RequestError::kUnknown, envelope.error());
    if (const auto* rejection = std::get_if<wire::Rejection>(&envelope->body)) {
      return fail(RequestError::kRejected, rejection->reason);
    }
    if (envelope->request == last_request_) return std::move(envelope->body);
  }
  return fail(RequestError::kUnknown, "no reply came in time");
}

std::optional<Client::Arrival> Client::Receive(std::int64_t wait_ms) {
  std::optional<Arrival> arrival = arrivals_.TakeOne(wait_ms);
  if (arrival && !arrival->message) {
    std::erase_if(peers_, [&arrival](const auto& peer) { return peer.second.connection == arrival->connection; });
  }
  return arrival;
}

}  // namespace kelpie::server
