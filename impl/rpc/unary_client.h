// Blocking gRPC calls with one request and one reply, over mutual TLS or on the loopback interface.
//
//   const UnaryClient client("127.0.0.1:2379");
//   const auto reply = client.Call("/etcdserverpb.KV/Txn", bytes, 1000);
//
// A request is sent at most once. After an error it may or may not have had its effect. Any thread may call.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <tl/expected.hpp>

#include "impl/rpc/transport.h"

namespace grpc {
class Channel;
}

namespace kelpie::rpc {

class UnaryClient {
 public:
  // If the address is not allowed, every call fails.
  explicit UnaryClient(const std::string& address, const std::optional<Tls>& tls = std::nullopt);

  [[nodiscard]] tl::expected<std::string, std::string> Call(const std::string& method, const std::string& request,
                                                            std::int64_t timeout_ms) const;
  // The same with gRPC's status code, which may be one that Code does not list.
  [[nodiscard]] UnaryResult CallForStatus(const std::string& method, const std::string& request,
                                          std::int64_t timeout_ms) const;

 private:
  std::string address_;
  tl::expected<std::shared_ptr<grpc::Channel>, std::string> channel_;
};

}  // namespace kelpie::rpc
