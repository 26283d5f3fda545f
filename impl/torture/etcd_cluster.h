// The processes of an etcd cluster on this machine. The program `etcd` must be in PATH.
//
//   EtcdCluster etcd("run", 3);
//   etcd.StartAll();  etcd.Kill(0);
//
// The folder gets data/etcdI and logs/etcdI.K.log. A member keeps its ports when it restarts. To keep other programs
// from taking them meanwhile, the cluster has a loopback address of its own. With namespaces each member runs on the
// host of its name instead, and requires mutual TLS of its clients. Errors throw std::system_error.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "impl/torture/child_process.h"
#include "impl/torture/namespaces.h"
#include "impl/torture/proxy.h"

namespace kelpie::torture {

class EtcdCluster {
 public:
  // Requires: the namespaces, if any, have a host for each name of NameOf, and outlive the cluster. So does the
  // proxy, through which the members reach each other if there are no namespaces.
  EtcdCluster(std::string folder, std::size_t size, Namespaces* namespaces = nullptr, Proxy* proxy = nullptr);

  [[nodiscard]] static std::string NameOf(std::size_t member) { return "etcd" + std::to_string(member + 1); }
  [[nodiscard]] std::size_t size() const { return members_.size(); }
  [[nodiscard]] const std::string& HostOf(std::size_t member) const { return members_[member].host; }
  [[nodiscard]] std::uint16_t ClientPort(std::size_t member) const { return members_[member].client_port; }
  [[nodiscard]] std::vector<std::string> Endpoints() const;
  [[nodiscard]] std::optional<rpc::Tls> ClientTls() const;

  // Starts the members that have no process, and does not wait for them.
  void StartAll();
  // Returns whether it died of SIGKILL.
  bool Kill(std::size_t member);
  // Cuts the member off from the others, and not from its clients. None: it heals that. Returns how many bytes or
  // packets the previous cut held back. Requires: there are namespaces or a proxy.
  std::uint64_t Isolate(std::optional<std::size_t> member);
  [[nodiscard]] std::optional<std::size_t> FindLeader() const;
  // The log of a member that ended by itself; empty: none did.
  [[nodiscard]] std::string FindCrash();

 private:
  struct Member {
    std::string name;
    std::string host;
    std::uint16_t client_port = 0;
    std::uint16_t peer_port = 0;
    std::string peer_url;  // where the others reach it
    Proxy::Link from_peers = 0;
    std::unique_ptr<ChildProcess> process;
    int starts = 0;
    std::string log_path;
  };

  std::string folder_;
  std::string program_;
  Namespaces* namespaces_;
  Proxy* proxy_;
  std::vector<Member> members_;
};

}  // namespace kelpie::torture
