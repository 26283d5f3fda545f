// Whole nodes, a store, disks, tools, clients and operators in one simulated world.
//
//   NodeCluster cluster({.seed = 7, .steps = 3000});
//   const NamedCounts summary = cluster.Run();
//   const auto projector = node::Projector::Open(cluster.files());
//
// The nodes write raw records as real processes do, and the projector makes the trace. No node is told the names of the
// others or of any actor, and the last one starts late. A restarted node has its old address, unless the old process
// still lives. A run ends with a phase without faults, in which accepted work must finish. The seed and the options
// determine every byte of the run.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "impl/cluster/membership_workload.h"
#include "impl/cluster/node_disk.h"
#include "impl/cluster/node_settings.h"
#include "impl/cluster/node_workload.h"
#include "impl/cluster/run_recording.h"
#include "impl/cluster/stage.h"
#include "impl/cluster/world_summary.h"
#include "impl/node/node.h"

namespace kelpie::cluster {

struct NodeClusterOptions {
  std::uint64_t seed = 1;
  std::uint64_t steps = 3000;  // the faults end at the first moment with at least so many
  std::size_t nodes = 3;
  std::size_t actors = 3;  // counters, agents and accounts in turn
  std::size_t clients = 3;
  std::int64_t ttl_ms = 1000;  // in half of the runs, some processes draw a shorter one
  std::int64_t rho_per_thousand = 50;
  machines::Bug bug = machines::Bug::kNone;
  std::optional<sim::FaultOptions> faults;  // none: drawn from the seed
  sim::ExtraFaults extra_faults;
  bool renews_eagerly = false;  // a regression that conforms
  bool has_fixed_ttl = false;   // no process draws its TTL
};

class NodeCluster {
 public:
  explicit NodeCluster(const NodeClusterOptions& options);

  // The count of events is 0, because the trace is made afterwards.
  NamedCounts Run();

  [[nodiscard]] const std::vector<node::RecordFile>& files() const { return recording_.files(); }
  // Why a node's log could not be read back, which would end a real node. Empty: all could.
  [[nodiscard]] std::string log_failure() const;
  [[nodiscard]] const std::vector<CallRecord>& history() const { return caller_.history(); }
  [[nodiscard]] const NodeTools& tools() const { return tools_; }
  [[nodiscard]] store::SimStore& store() { return stage_.store; }
  [[nodiscard]] sim::World& world() { return stage_.world; }

 private:
  // What outlives a node's processes.
  struct Machine {
    std::unique_ptr<NodeDisk> disk;
    std::string cluster;
    std::string address;
  };

  [[nodiscard]] bool IsFounder(const std::string& node) const {
    return settings_.has_many_founders || node == nodes_.front();
  }
  [[nodiscard]] machines::NodeOptions OptionsOf(const std::string& node, std::uint64_t process) const;
  [[nodiscard]] node::NodeHooks HooksOf(sim::Host& host, const machines::NodeOptions& options);
  void StartProcess(sim::Host& host);
  void StartHost(sim::Host& host);
  [[nodiscard]] CallDoors DoorsOfCalls();
  [[nodiscard]] NodeDoors DoorsOfClients();
  [[nodiscard]] MembershipDoors DoorsOfOperators();
  void Post(const std::string& node, std::function<void(node::Node&)> input);
  // The steps of impl/service/README.md.
  void Settle();
  // Runs until no work is left, or the work has not shrunk for a long time.
  void AwaitQuiet();
  void CrashInLastTask();
  // Nodes that do not run, open requests, accepted calls without a verdict, migrations and tool calls.
  [[nodiscard]] std::size_t CountOpenWork();
  [[nodiscard]] service::ClientRecorder::OpenWork OpenWorkOf(const std::string& actor);
  [[nodiscard]] NamedCounts Summarize() const;

  NodeClusterOptions options_;
  std::vector<std::string> nodes_;
  std::vector<std::string> actors_;
  Stage stage_;
  RunSettings settings_;
  RunRecording recording_;
  service::ClientRecorder recorder_;
  std::map<std::string, Machine> machines_;
  NodeCaller caller_;
  NodeClients clients_;
  NodeTools tools_;
  MembershipWorkload members_;
};

}  // namespace kelpie::cluster
