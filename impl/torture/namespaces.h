// Hosts in network namespaces, joined by a bridge on which nftables drops packets.
//
//   Namespaces network("run", {"n1", "n2"});   // before the process starts any thread
//   ChildProcess node(command, "n1.log", network.HostOf("n1").net.get());
//   network.Drop({{{"n1"}, {"n2"}}});          // n2 gets nothing from n1; the other direction works
//
// The calling process moves into a new namespace for good. That one has the bridge, the rules and the clients, which no
// rule affects. Nothing is created in the machine's own namespace, and no route leads out. The namespaces have no
// names, so the kernel removes them with their last process, however the run ends. A user without the privilege gets a
// user namespace too. Errors throw std::system_error. One thread, except for the const functions.
#pragma once

#include <cstdint>
#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include "impl/rpc/transport.h"
#include "impl/server/posix.h"

namespace kelpie::torture {

// The machine lacks a privilege, a part of the kernel or a program.
struct NoNamespacesError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct Host {
  std::string ip;
  server::Descriptor net{-1};  // its namespace
  std::string authority_path;
  std::string certificate_path;  // it names the IP address
  std::string key_path;
};

// Packets from any of the senders to any of the receivers are lost with this probability.
struct PacketLoss {
  std::vector<std::string> senders;
  std::vector<std::string> receivers;
  std::int64_t percent = 100;
};

class Namespaces {
 public:
  // The folder gets network/, with the certificates and the last command's input and output. Throws NoNamespacesError.
  // Requires: at most 200 hosts.
  Namespaces(const std::string& folder, std::vector<std::string> names);

  [[nodiscard]] const std::vector<std::string>& names() const { return names_; }
  [[nodiscard]] const Host& HostOf(const std::string& name) const { return hosts_.at(name); }
  [[nodiscard]] const rpc::Tls& client_tls() const { return client_tls_; }

  // Replaces the rules. Returns the number of packets that the previous ones dropped.
  std::uint64_t Drop(const std::vector<PacketLoss>& losses);

 private:
  void Connect(Host& host, const std::string& link);
  void Certify(const std::string& name, Host& host);
  [[nodiscard]] std::string AddressSet(const std::vector<std::string>& names) const;
  // Each runs a program in a namespace of this object, and returns its output.
  std::string Run(const std::vector<std::string>& command, const server::Descriptor& net);
  std::string RunScript(const std::string& program, const char* option, const std::string& script,
                        const server::Descriptor& net);

  std::string folder_;
  std::vector<std::string> names_;
  std::string ip_program_;
  std::string nft_program_;
  std::string openssl_program_;
  Host hub_;  // of this process
  std::map<std::string, Host> hosts_;
  rpc::Tls client_tls_;
};

}  // namespace kelpie::torture
