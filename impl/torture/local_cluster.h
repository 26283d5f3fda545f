// The processes of a cluster on this machine, with a proxy in every link or each in a network namespace.
//
//   LocalCluster cluster({.program = path, .folder = "run", .members = {"n1", "n2"}, .actors = {"a1"}});
//   cluster.Start("n1");  cluster.Kill("n1");
//   cluster.Await("n2 to take over", [&] { return ...; });
//
// The store is on three members of etcd, or else at the first node. The folder gets data/NODE, logs/NODE.K.log for the
// K-th process, and records/. One thread, except for ClientAddress.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "impl/disk/faulty_disk.h"
#include "impl/torture/child_process.h"
#include "impl/torture/etcd_cluster.h"
#include "impl/torture/namespaces.h"
#include "impl/torture/proxy.h"
#include "impl/torture/small_disk.h"

namespace kelpie::torture {

// The cluster did not do in time what a correct one does.
struct StalledError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// A process ended that nobody had killed, or gave up because its store had lost commits.
struct CrashedError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct LocalClusterOptions {
  std::string program;  // kelpie-node
  std::string folder;
  std::vector<std::string> members;
  std::vector<std::string> actors;
  bool uses_etcd = false;
  std::int64_t ttl_ms = 1000;
  std::int64_t wait_ms_max = 60'000;  // for anything that the cluster has to do
  std::string tools = {};             // the program for --tools, which gets one TTL; empty: none
  bool is_bare = false;               // for benchmarks: nothing is recorded, and no link passes through the proxy
  std::string bug = {};               // empty: none
  bool uses_namespaces = false;
  bool has_small_disk = false;  // the first node's directory is a file system of its own, if one can be mounted
  std::optional<std::uint64_t> clock_seed = std::nullopt;  // each node has its own clock; none: all read the machine's
  std::optional<std::uint64_t> ttl_seed = std::nullopt;    // each process draws a TTL up to ttl_ms; none: all have that
  std::string disk_library = {};  // the path of disk::kLibraryName; empty: the nodes have no FaultyDisk
  std::optional<std::uint64_t> limits_seed = std::nullopt;  // each process draws small limits and caches
};

// Of a node's standard error. The port is 0 until the log names it.
[[nodiscard]] std::uint16_t PortInLog(const std::string& path);
[[nodiscard]] std::size_t CountInLog(const std::string& path, const std::string& event);

class LocalCluster {
 public:
  // With namespaces, it throws and requires what their constructor does.
  explicit LocalCluster(LocalClusterOptions options);

  [[nodiscard]] const LocalClusterOptions& options() const { return options_; }
  // It stays the same when the node restarts, and no fault of a link applies to it.
  [[nodiscard]] std::string ClientAddress(const std::string& node) const;

  [[nodiscard]] const std::optional<rpc::Tls>& client_tls() const { return client_tls_; }

  [[nodiscard]] std::string DataPath(const std::string& node) const { return options_.folder + "/data/" + node; }
  // Returns how often the node's present process has logged the event.
  [[nodiscard]] std::size_t CountLogged(const std::string& node, const std::string& event) const;

  // Null if the store is embedded.
  [[nodiscard]] EtcdCluster* etcd() { return etcd_.get(); }
  // Null on the loopback interface.
  [[nodiscard]] Namespaces* namespaces() { return namespaces_.get(); }

  // Returns once the process listens. Requires: the node has no process.
  void Start(const std::string& node);
  void StartWithProductionLimits(const std::string& node);
  // Restarts the node until its process has drawn small limits.
  void EnsureSmallLimits(const std::string& node);
  // Returns whether a new process ends with exit code 3 before it has started; otherwise it runs on. Requires: the node
  // has no process.
  [[nodiscard]] bool RefusesToStart(const std::string& node, bool is_recorded);
  // Returns whether the process died of SIGKILL.
  bool Kill(const std::string& node);
  // Sends SIGTERM to the node's process, if it has one, and requires exit code 0.
  void Stop(const std::string& node);
  // Leaves `slack_bytes` free on the node's own file system, or else calls LimitFiles, and waits until the process has
  // ended. Returns whether it reported a failed write to its data directory.
  bool FillDisk(const std::string& node, std::uint64_t slack_bytes);
  // Makes the node's writes fail once its files exceed the size of its log by `slack_bytes`.
  // ChildProcess::LimitFileSize lifts the limit.
  bool LimitFiles(const std::string& node, std::uint64_t slack_bytes);
  // Requires: the options name the library.
  [[nodiscard]] disk::FaultyDisk& DiskOf(const std::string& node) { return *nodes_.at(node).disk; }
  // Waits until the disk's fault has hit, and then for up to two TTL until the process has ended. Kills it otherwise.
  // Returns whether it reported the error of its data directory.
  bool AwaitDiskFailure(const std::string& node);
  // Requires: the node has a process.
  [[nodiscard]] ChildProcess& ProcessOf(const std::string& node) { return *nodes_.at(node).process; }
  // Of the node's link to the store and of its peers' links to it. They return what Proxy's functions return. With
  // namespaces a fault applies to all packets between the node and other hosts, and replaces any other fault; a delay
  // is that of retransmissions, and no connection is reset.
  std::uint64_t SetFault(const std::string& node, const LinkFault& fault);
  std::uint64_t ResetLinks(const std::string& node);
  // Leads all of the node's links to one member of etcd; none: each to its own. It does nothing with namespaces.
  void PinToEtcdMember(const std::string& node, std::optional<std::size_t> member);

  // Stops every node.
  void Shutdown();
  void KillAll();
  // Ends all faults, lets the nodes forget which commits they have seen, and starts them without --record. From then
  // on a node that ends is no error. Requires: no node has a process.
  void RestartAcceptingLoss();

  // Polls. Throws StalledError after wait_ms_max, and CrashedError.
  void Await(const std::string& what, const std::function<bool()>& is_done);

 private:
  struct Node {
    Proxy::Link from_clients = 0;
    Proxy::Link from_peers = 0;
    std::vector<Proxy::Link> to_store;  // one for each member of etcd
    std::unique_ptr<disk::FaultyDisk> disk;
    std::unique_ptr<ChildProcess> process;
    int starts = 0;
    std::uint16_t port = 0;
    std::string log_path;
  };

  [[nodiscard]] std::unique_ptr<ChildProcess> Launch(const std::string& node, bool is_recorded);
  // The options of a node that say where it listens, and how it reaches the store.
  [[nodiscard]] std::vector<std::string> NetworkOptions(const std::string& node) const;
  [[nodiscard]] std::vector<std::string> ClockOptions(const std::string& node) const;
  [[nodiscard]] std::int64_t DrawTtlMs(const std::string& node) const;
  [[nodiscard]] std::uint64_t DrawLimitsSeed(const std::string& node) const;
  void CheckNodes();
  void SetPort(const std::string& node, std::uint16_t port);
  // Returns whether the last process failed with this error of its data directory. Throws if it crashed.
  [[nodiscard]] bool HasReported(const std::string& node, int exit, const char* error) const;
  [[noreturn]] void ThrowCrashed(const std::string& node, int exit) const;

  LocalClusterOptions options_;
  std::unique_ptr<Namespaces> namespaces_;  // before the proxy, whose thread must start in the new namespace
  std::unique_ptr<SmallDisk> disk_;         // after them, which may give the right to mount, and before any thread
  std::optional<rpc::Tls> client_tls_;
  Proxy proxy_;
  std::unique_ptr<EtcdCluster> etcd_;
  std::map<std::string, Node> nodes_;
  bool accepts_loss_ = false;
  std::int64_t logs_checked_ms_ = 0;
};

}  // namespace kelpie::torture
