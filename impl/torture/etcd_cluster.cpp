#include "impl/torture/etcd_cluster.h"

#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <system_error>
#include <utility>

#include "impl/etcd/etcd_store.h"
#include "impl/torture/proxy.h"

namespace kelpie::torture {
namespace {

constexpr std::int64_t kLeaderQueryMs = 1000;

std::string FindEtcd() {
  const char* path = std::getenv("PATH");
  std::istringstream folders(path == nullptr ? "" : path);
  for (std::string program; std::getline(folders, program, ':');) {
    program += "/etcd";
    if (access(program.c_str(), X_OK) == 0) return program;
  }
  throw std::system_error(ENOENT, std::generic_category(), "etcd (Debian's etcd-server) is not in PATH");
}

std::string RandomLoopbackHost() {
  std::string host = "127";
  for (int part = 0; part < 3; ++part) host += "." + std::to_string(2 + server::RandomBits() % 250);
  return host;
}

}  // namespace

EtcdCluster::EtcdCluster(std::string folder, std::size_t size)
    : folder_(std::move(folder)), program_(FindEtcd()), host_(RandomLoopbackHost()), members_(size) {
  std::filesystem::create_directories(folder_ + "/logs");
  std::vector<Listener> reserved;
  for (std::size_t i = 0; i < size; ++i) {
    members_[i].name = "etcd" + std::to_string(i + 1);
    members_[i].client_port = reserved.emplace_back(ListenOnFreePort(host_)).port;
    members_[i].peer_port = reserved.emplace_back(ListenOnFreePort(host_)).port;
  }
}

std::vector<std::string> EtcdCluster::Endpoints() const {
  std::vector<std::string> endpoints;
  endpoints.reserve(members_.size());
  for (const Member& member : members_) endpoints.push_back(host_ + ":" + std::to_string(member.client_port));
  return endpoints;
}

void EtcdCluster::StartAll() {
  std::string peers;
  for (const Member& peer : members_) peers += (peers.empty() ? "" : ",") + peer.name + "=" + UrlOf(peer.peer_port);
  for (Member& member : members_) {
    if (member.process) continue;
    const std::vector<std::string> command = {program_,
                                              "--name=" + member.name,
                                              "--data-dir=" + folder_ + "/data/" + member.name,
                                              "--listen-client-urls=" + UrlOf(member.client_port),
                                              "--advertise-client-urls=" + UrlOf(member.client_port),
                                              "--listen-peer-urls=" + UrlOf(member.peer_port),
                                              "--initial-advertise-peer-urls=" + UrlOf(member.peer_port),
                                              "--initial-cluster=" + peers};
    member.log_path = folder_ + "/logs/" + member.name + "." + std::to_string(++member.starts) + ".log";
    member.process = std::make_unique<ChildProcess>(command, member.log_path);
  }
}

bool EtcdCluster::Kill(std::size_t member) {
  const std::unique_ptr<ChildProcess> process = std::move(members_[member].process);
  return process && process->Kill();
}

std::optional<std::size_t> EtcdCluster::FindLeader() const {
  const std::vector<std::string> endpoints = Endpoints();
  for (std::size_t member = 0; member < members_.size(); ++member) {
    if (members_[member].process && etcd::IsLeader(endpoints[member], std::nullopt, kLeaderQueryMs)) return member;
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
