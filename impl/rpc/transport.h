// Messages of bytes over gRPC, with one bidirectional stream for each connection.
//
//   Transport transport({.on_message = ..., .on_closed = ...});
//   const auto address = transport.Listen("127.0.0.1:0");
//   transport.Send(transport.Connect("127.0.0.1:7400"), bytes);
//
// A message arrives at most once, and the messages of a connection arrive in order. Nothing is ever sent again: what a
// broken connection or a full queue drops is lost without notice. No call blocks, and any thread may make one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tl/expected.hpp>

namespace kelpie::rpc {

inline constexpr std::size_t kMessageBytesMax = std::size_t{4} << 20U;    // a larger one closes its connection
inline constexpr std::size_t kSendQueueBytesMax = std::size_t{8} << 20U;  // of a connection; further messages are lost
inline constexpr std::size_t kInboundConnectionsMax = 512;                // further ones are closed at once
inline constexpr std::size_t kUnaryCallsMax = 4096;  // open ones; further ones fail with RESOURCE_EXHAUSTED

// Mutual TLS, as PEM texts. Both sides must have a valid certificate from the authority, and that of the side that
// listens must name the IP address or host name that the other one connects to.
struct Tls {
  std::string authority;
  std::string certificate;
  std::string key;
};

// Sets the one function of this process that is told of failed TLS handshakes, from any thread. It may be empty.
void OnHandshakeFailure(std::function<void(const std::string& reason)> handler);

struct Connection {
  std::uint64_t id = 0;  // never reused; 0: none
  bool is_inbound = false;
  friend bool operator==(const Connection&, const Connection&) = default;
};

// gRPC's status codes.
enum class Code : std::uint8_t { kOk = 0, kInvalidArgument = 3, kUnavailable = 14, kResourceExhausted = 8 };

struct UnaryResult {
  Code code = Code::kOk;
  std::string bytes;  // the reply, or the message of an error
};

// Ends a unary call, from any thread, and may outlive the transport. If its last copy is destroyed before it is called,
// the call fails with kUnavailable.
using UnaryAnswer = std::function<void(UnaryResult result)>;
// By full name, such as "/package.Service/Method".
using UnaryMethods = std::map<std::string, std::function<void(const std::string& request, const UnaryAnswer& answer)>>;

// The transport's own thread calls them, one at a time. They may call the transport, and must not block.
struct TransportHandlers {
  std::function<void(Connection connection, std::string message)> on_message;
  std::function<void(Connection connection)> on_closed;  // the last call about a connection
  UnaryMethods unary = {};                               // served on the address of Listen
  // Before on_closed, if this side refused the certificate of the server. It may be empty.
  std::function<void(Connection connection, const std::string& reason)> on_refused = {};
};

class Transport {
 public:
  // Without TLS it uses loopback addresses only.
  explicit Transport(TransportHandlers handlers, std::optional<Tls> tls = std::nullopt);
  // Closes all connections, and returns after the last call of a handler.
  ~Transport();
  Transport(const Transport&) = delete;
  Transport& operator=(const Transport&) = delete;

  // A host name is resolved once, here. Returns the address with the port that was bound; port 0 picks a free one.
  // Requires: it is called at most once.
  [[nodiscard]] tl::expected<std::string, std::string> Listen(const std::string& address);
  // Messages may be sent at once. A failure to connect shows as on_closed.
  [[nodiscard]] tl::expected<Connection, std::string> Connect(const std::string& address);
  void Send(Connection connection, std::string message);
  // No further message is delivered. An inbound connection first sends what is queued.
  void Close(Connection connection);

 private:
  class Impl;
  std::shared_ptr<Impl> impl_;
};

}  // namespace kelpie::rpc
