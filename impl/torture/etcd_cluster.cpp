#include "impl/torture/etcd_cluster.h"

#include <filesystem>
#include <utility>

#include "impl/etcd/etcd_store.h"

namespace kelpie::torture {
namespace {

constexpr std::int64_t kLeaderQueryMs = 1000;
constexpr std::uint16_t kEtcdClientPort = 2379;
constexpr std::uint16_t kEtcdPeerPort = 2380;

std::string UrlOf(const char* scheme, const std::string& host, std::uint16_t port) {
  return scheme + ("://" + host) + ":" + std::to_string(port);
}

std::string RandomLoopbackHost() {
  std::string host = "127";
  for (int part = 0; part < 3; ++part) host += "." + std::to_string(2 + server::RandomBits() % 250);
  return host;
}

}  // namespace

EtcdCluster::EtcdCluster(std::string folder, std::size_t size, Namespaces* namespaces, Proxy* proxy)
    : folder_(std::move(folder)),
      program_(FindProgram("etcd", "etcd-server")),
      namespaces_(namespaces),
      proxy_(namespaces == nullptr ? proxy : nullptr),
      members_(size) {
  std::filesystem::create_directories(folder_ + "/logs");
  const std::string loopback = RandomLoopbackHost();
  std::vector<Listener> reserved;
  for (std::size_t i = 0; i < size; ++i) {
    Member& member = members_[i];
    member.name = NameOf(i);
    const bool has_host = namespaces_ != nullptr;
    member.host = has_host ? namespaces_->HostOf(member.name).ip : loopback;
    member.client_port = has_host ? kEtcdClientPort : reserved.emplace_back(ListenOnFreePort(loopback)).port;
    member.peer_port = has_host ? kEtcdPeerPort : reserved.emplace_back(ListenOnFreePort(loopback)).port;
    member.peer_url = UrlOf("http", member.host, member.peer_port);
    if (proxy_ == nullptr) continue;
    member.from_peers = proxy_->AddLink();
    proxy_->SetTarget(member.from_peers, member.peer_port, member.host);
    member.peer_url = "http://" + proxy_->AddressOf(member.from_peers);
  }
}

std::vector<std::string> EtcdCluster::Endpoints() const {
  std::vector<std::string> endpoints;
  endpoints.reserve(members_.size());
  for (const Member& member : members_) endpoints.push_back(member.host + ":" + std::to_string(member.client_port));
  return endpoints;
}

std::optional<rpc::Tls> EtcdCluster::ClientTls() const {
  return namespaces_ == nullptr ? std::nullopt : std::optional(namespaces_->client_tls());
}

void EtcdCluster::StartAll() {
  std::string peers;
  for (const Member& peer : members_) {
    peers += (peers.empty() ? "" : ",") + peer.name + "=" + peer.peer_url;
  }
  for (Member& member : members_) {
    if (member.process) continue;
    const Host* host = namespaces_ == nullptr ? nullptr : &namespaces_->HostOf(member.name);
    const std::string client_url = UrlOf(host == nullptr ? "http" : "https", member.host, member.client_port);
    std::vector<std::string> command = {program_,
                                        "--name=" + member.name,
                                        "--data-dir=" + folder_ + "/data/" + member.name,
                                        "--listen-client-urls=" + client_url,
                                        "--advertise-client-urls=" + client_url,
                                        "--listen-peer-urls=" + UrlOf("http", member.host, member.peer_port),
                                        "--initial-advertise-peer-urls=" + member.peer_url,
                                        "--initial-cluster=" + peers};
    if (host != nullptr) {
      command.insert(command.end(), {"--client-cert-auth", "--trusted-ca-file=" + host->authority_path,
                                     "--cert-file=" + host->certificate_path, "--key-file=" + host->key_path});
    }
    member.log_path = folder_ + "/logs/" + member.name + "." + std::to_string(++member.starts) + ".log";
    member.process = std::make_unique<ChildProcess>(command, member.log_path, host == nullptr ? -1 : host->net.get());
  }
}

bool EtcdCluster::Kill(std::size_t member) {
  const std::unique_ptr<ChildProcess> process = std::move(members_[member].process);
  return process && process->Kill();
}

std::uint64_t EtcdCluster::Isolate(std::optional<std::size_t> member) {
  if (namespaces_ != nullptr) {
    if (!member) return namespaces_->Drop({});
    std::vector<std::string> others;
    for (std::size_t other = 0; other < size(); ++other) {
      if (other != *member) others.push_back(NameOf(other));
    }
    return namespaces_->Drop({{{NameOf(*member)}, others}, {others, {NameOf(*member)}}});
  }
  std::uint64_t bytes = 0;
  for (std::size_t target = 0; target < size(); ++target) {
    // A member names its own URL in a header of each request to another one.
    const std::string greeting = member && target != *member ? members_[*member].peer_url + "\r\n" : "";
    bytes += proxy_->SetFault(members_[target].from_peers, {member.has_value(), member.has_value(), 0, greeting});
  }
  return bytes;
}

std::optional<std::size_t> EtcdCluster::FindLeader() const {
  const std::vector<std::string> endpoints = Endpoints();
  for (std::size_t member = 0; member < members_.size(); ++member) {
    if (members_[member].process && etcd::IsLeader(endpoints[member], ClientTls(), kLeaderQueryMs)) return member;
  }
  return std::nullopt;
}

std::string EtcdCluster::FindCrash() {
  for (Member& member : members_) {
    if (member.process && member.process->Poll()) return member.log_path;
  }
  return "";
}

}  // namespace kelpie::torture
