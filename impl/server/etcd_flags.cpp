#include "impl/server/etcd_flags.h"

#include "impl/rpc/address.h"

namespace kelpie::server {
namespace {

std::string WithSlash(const std::string& prefix) { return prefix.ends_with('/') ? prefix : prefix + "/"; }

}  // namespace

void EtcdFlags::AddTo(trace::options::Command& command) {
  command
      .Add("--etcd-prefix", prefix_,
           "the cluster's keys start with it; clusters that share an etcd need different ones")
      .ValueName("PREFIX")
      .ShowDefault()
      .Needs("--etcd")
      .Check([](const std::string& prefix) { return etcd::CheckPrefix(WithSlash(prefix)); });
  tls_options_.AddTo(command);
}

tl::expected<EtcdAccess, std::string> EtcdFlags::Load(const std::vector<std::string>& endpoints) const {
  const auto tls = tls_options_.Load();
  if (!tls) return tl::make_unexpected(tls.error());
  if (tls->has_value() && endpoints.empty()) return tl::make_unexpected("--etcd-ca needs --etcd");
  for (const std::string& endpoint : endpoints) {
    const auto address = rpc::ParseAddress(endpoint, tls->has_value());
    if (!address)
      return tl::make_unexpected(
          address.error() +
          ": give --etcd-ca, --etcd-cert and --etcd-key, or only the first if etcd asks for no certificate");
  }
  return EtcdAccess{WithSlash(prefix_), *tls};
}

}  // namespace kelpie::server
