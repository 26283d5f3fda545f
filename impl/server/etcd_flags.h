// The options that say how etcd is reached, which `node` and `project` share.
//
//   EtcdFlags flags;
//   flags.AddTo(command);
//   const auto access = flags.Load(endpoints);   // after command.Parse
#pragma once

#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "impl/etcd/etcd_store.h"
#include "impl/server/tls_options.h"

namespace kelpie::server {

// What a client needs besides the endpoints.
struct EtcdAccess {
  std::string prefix = etcd::kDefaultPrefix;
  std::optional<rpc::Tls> tls = std::nullopt;
};

class EtcdFlags {
 public:
  // Requires: the command has the option --etcd, and this outlives the command's Parse.
  void AddTo(trace::options::Command& command);
  // It is an error if an endpoint needs TLS and none was given.
  [[nodiscard]] tl::expected<EtcdAccess, std::string> Load(const std::vector<std::string>& endpoints) const;

 private:
  std::string prefix_ = etcd::kDefaultPrefix;
  TlsOptions tls_options_{"--etcd", "reach etcd over TLS", false};
};

}  // namespace kelpie::server
