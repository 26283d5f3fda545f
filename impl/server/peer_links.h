// The connections that a node opens: to the store's node, and to its peers.
//
//   links.Send(address, transaction);
//   if (const auto reply = links.Accept(connection, envelope)) node.OnMessage(address, wire::MessageOf(*reply));
//
// A connection is opened by the first message, and again by the first one after it broke. Only a well-formed reply to a
// request of the same connection is passed on. One thread.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "impl/rpc/transport.h"
#include "impl/server/event_log.h"
#include "impl/wire/envelope.h"

namespace kelpie::server {

// A message between peers that gets no reply on its connection.
[[nodiscard]] bool IsOneWay(const wire::Body& body);

class PeerLinks {
 public:
  // Requires: the transport and the log outlive the links.
  PeerLinks(std::string cluster, rpc::Transport& transport, EventLog& log)
      : cluster_(std::move(cluster)), transport_(transport), log_(log) {}

  void Send(const std::string& address, wire::Body body, std::uint64_t seen_commit_version = 0);
  // None: there is nothing for the node. An error closes the connection.
  [[nodiscard]] std::optional<wire::Body> Accept(rpc::Connection connection,
                                                 tl::expected<wire::Envelope, std::string> envelope);
  // Returns the address of the connection, or an empty string if it is not in use.
  std::string Closed(rpc::Connection connection);
  // Empty if the connection is closed.
  [[nodiscard]] std::string AddressOf(rpc::Connection connection) const;

 private:
  struct Link {
    rpc::Connection connection;
    std::int64_t retry_at_ms = 0;
    bool has_replied = false;
    std::map<std::uint64_t, wire::Body> unanswered;  // by request number
  };

  std::string cluster_;
  rpc::Transport& transport_;
  EventLog& log_;
  std::map<std::string, Link> links_;  // by address
  std::uint64_t last_request_ = 0;
};

}  // namespace kelpie::server
