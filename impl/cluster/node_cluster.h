// Whole nodes, a store, disks, tools, clients and operators in one simulated world.
//
//   NodeCluster cluster({.seed = 7, .steps = 3000});
//   const NamedCounts summary = cluster.Run();
//   const auto projector = node::Projector::Open(cluster.files());
//
// The nodes write raw records as real processes do, and the projector makes the trace. No node is told the names of the
// others or of any actor, and the last one starts late. A restarted node has its old address, unless the old process
// still lives. The seed and the options determine every byte of the run.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "impl/cluster/membership_workload.h"
#include "impl/cluster/node_workload.h"
#include "impl/cluster/run_recording.h"
#include "impl/cluster/stage.h"
#include "impl/cluster/world_summary.h"
#include "impl/node/log_worker.h"
#include "impl/node/node.h"
#include "impl/sim/disk.h"

namespace kelpie::cluster {

struct NodeClusterOptions {
  std::uint64_t seed = 1;
  std::uint64_t steps = 3000;  // the run ends at the first moment with at least so many
  std::size_t nodes = 3;
  std::size_t actors = 3;  // counters, agents and accounts in turn
  std::size_t clients = 3;
  std::int64_t ttl_ms = 1000;
  std::int64_t rho_per_thousand = 50;
  machines::Bug bug = machines::Bug::kNone;
  std::optional<sim::FaultOptions> faults;  // none: drawn from the seed
  sim::ExtraFaults extra_faults;
  bool renews_eagerly = false;  // a regression that conforms
};

class NodeCluster {
 public:
  explicit NodeCluster(const NodeClusterOptions& options);

  // The count of events is 0, because the trace is made afterwards.
  NamedCounts Run();
  // After Run: faults and new calls end, and the world goes on for so long.
  void Settle(std::int64_t ms);

  [[nodiscard]] const std::vector<node::RecordFile>& files() const { return recording_.files(); }
  // Why a node's log could not be read back, which would end a real node. Empty: all could.
  [[nodiscard]] const std::string& log_failure() const { return log_failure_; }
  [[nodiscard]] const NodeClients& clients() const { return clients_; }
  [[nodiscard]] const NodeTools& tools() const { return tools_; }
  [[nodiscard]] store::SimStore& store() { return stage_.store; }
  [[nodiscard]] sim::World& world() { return stage_.world; }

 private:
  // What outlives a node's processes.
  struct Machine {
    sim::Disk disk;
    std::string cluster;
    std::string address;
    std::unique_ptr<node::LogWorker> worker;  // of the present process
  };

  [[nodiscard]] machines::NodeOptions OptionsOf(const std::string& node, std::uint64_t process) const;
  [[nodiscard]] node::NodeHooks HooksOf(sim::Host& host, std::uint64_t process);
  void StartProcess(sim::Host& host);
  void StartHost(sim::Host& host);
  void UseDisk(sim::Host& host, std::uint64_t process, const machines::DiskCommand& command);
  void FillDisksAgainAndAgain();
  [[nodiscard]] bool DiskFaultStrikes(const char* kind, std::int64_t per_thousand);
  [[nodiscard]] NodeDoors DoorsOfClients();
  [[nodiscard]] MembershipDoors DoorsOfOperators();
  void Post(const std::string& node, std::function<void(node::Node&)> input);
  [[nodiscard]] NamedCounts Summarize() const;

  NodeClusterOptions options_;
  std::vector<std::string> nodes_;
  Stage stage_;
  RunRecording recording_;
  sim::Random disk_random_;
  std::map<std::string, Machine> machines_;
  NodeClients clients_;
  NodeTools tools_;
  MembershipWorkload members_;
  std::uint64_t disk_faults_ = 0;
  std::string log_failure_;
};

}  // namespace kelpie::cluster
