// Blocking requests to single nodes.
//
//   Client client;
//   const auto reply = client.Ask<machines::CallResult>("127.0.0.1:7400", call, 1000);
//
// A request is sent at most once, and only on a connection whose node has described itself. The first node that does so
// determines the client's cluster. One thread at a time.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <utility>
#include <vector>

#include "impl/rpc/transport.h"
#include "impl/server/work_queue.h"
#include "impl/wire/envelope.h"

namespace kelpie::server {

struct RequestError {
  enum Kind : std::uint8_t {
    kNotSent,   // trying again may help
    kRejected,  // it had no effect, and trying again will not help
    kUnknown,   // it may have had an effect, or may still have one
  };
  Kind kind = kUnknown;
  std::string message;
  bool is_certificate_refused = false;  // this client refused the certificate of the node
};

template <typename Reply>
using RequestResult = tl::expected<Reply, RequestError>;

class Client {
 public:
  explicit Client(const std::optional<rpc::Tls>& tls = std::nullopt);

  // Opens a connection unless there is one.
  [[nodiscard]] RequestResult<wire::Description> Connect(const std::string& address, std::int64_t timeout_ms);

  template <typename Reply>
  [[nodiscard]] RequestResult<Reply> Ask(const std::string& address, const wire::Body& request,
                                         std::int64_t timeout_ms) {
    auto reply = Request(address, request, timeout_ms);
    if (!reply) return tl::make_unexpected(reply.error());
    if (auto* typed = std::get_if<Reply>(&*reply)) return std::move(*typed);
    return tl::make_unexpected(RequestError{RequestError::kUnknown, address + " sent a reply of another kind"});
  }

  // Sends a request if the connection is open, and ignores its reply. Returns whether it was sent.
  bool Post(const std::string& address, const wire::Body& request);

  // Well-formed rows from the store's node, at one point in the order of commits.
  [[nodiscard]] RequestResult<store::Rows> Read(const std::string& address, std::vector<store::Key> keys,
                                                std::int64_t timeout_ms);

 private:
  struct Peer {
    rpc::Connection connection;
    wire::Description description;
  };
  struct Arrival {
    rpc::Connection connection;
    std::optional<std::string> message;  // none: the connection has closed
    std::string refusal = {};            // why the node's certificate was refused, if that closed it
  };

  [[nodiscard]] RequestResult<wire::Body> Request(const std::string& address, const wire::Body& request,
                                                  std::int64_t timeout_ms);
  // Closes the connection after any error.
  [[nodiscard]] RequestResult<wire::Body> Exchange(const std::string& address, rpc::Connection connection,
                                                   const wire::Body& request, std::int64_t deadline_ms);
  // The next arrival, if one comes in time. A closed connection is forgotten.
  [[nodiscard]] std::optional<Arrival> Receive(std::int64_t wait_ms);

  std::string cluster_;
  std::map<std::string, Peer> peers_;  // by address
  std::uint64_t last_request_ = 0;
  WorkQueue<Arrival> arrivals_;
  rpc::Transport transport_;  // last, because its handlers use the queue
};

}  // namespace kelpie::server
