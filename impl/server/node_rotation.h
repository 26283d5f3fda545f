// The nodes that a client was given. It stays with one until that fails, and then turns to the next.
//
//   NodeRotation nodes({"127.0.0.1:7400", "127.0.0.1:7402"});
//   if (!nodes.Connect(client, timeout_ms) || !Ask(nodes.current())) nodes.Advance();
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "impl/server/client.h"

namespace kelpie::server {

class NodeRotation {
 public:
  // Requires: there is an address.
  explicit NodeRotation(std::vector<std::string> addresses);

  [[nodiscard]] std::size_t size() const { return addresses_.size(); }
  [[nodiscard]] const std::string& current() const { return addresses_[current_]; }
  // The node that Connect reached last, or else the first.
  [[nodiscard]] const std::string& last_reached() const { return addresses_[last_reached_]; }

  // Connects to the current node. An error names the problem of every node that is out of reach, and is kRejected only
  // if all nodes have rejected the client.
  [[nodiscard]] RequestResult<wire::Description> Connect(Client& client, std::int64_t timeout_ms);
  void Advance() { current_ = (current_ + 1) % size(); }

 private:
  std::vector<std::string> addresses_;
  std::vector<RequestError> errors_;  // of each node's last Connect; without a message if there was none
  std::size_t current_ = 0;
  std::size_t last_reached_ = 0;
};

}  // namespace kelpie::server
