// Nodes that have actors and find them, a store, clients and operators, in one simulated world.
//
//   VectorSink sink;
//   RegistryCluster cluster({.seed = 7, .steps = 3000}, sink);
//   RegistrySummary summary = cluster.Run();
//
// Processes pause, crash and come back; nodes that are slow are taken for dead; calls go to where actors were; nodes
// are drained and started anew. One thread. The seed and the options determine every byte of the run.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "impl/cluster/registry_workload.h"
#include "impl/cluster/stage.h"
#include "impl/cluster/world_summary.h"
#include "impl/node/registry_node.h"

namespace kelpie::cluster {

struct RegistryClusterOptions {
  std::uint64_t seed = 1;
  std::uint64_t steps = 3000;  // the run ends at the first moment with at least so many
  std::size_t nodes = 3;
  std::size_t actors = 4;
  machines::Bug bug = machines::Bug::kNone;
  std::optional<sim::FaultOptions> faults;  // none: drawn from the seed (sim::Swarm)
  sim::ExtraFaults extra_faults;            // in addition to those
  std::int64_t ttl_ms = machines::RegistryOptions{}.ttl_ms;  // timeouts and the workload keep their proportion to it
  std::int64_t rho_per_thousand = sim::kRhoPerThousand;
};

struct RegistrySummary : WorldSummary {
  std::map<std::string, std::uint64_t> commits;  // by what they were for
  std::uint64_t false_suspicions = 0;            // evictions of a process that ran
  std::uint64_t moves = 0;                       // claims of what another node had last
  std::uint64_t fenced = 0;
  std::uint64_t stale_routes = 0;  // calls that were told "not here"
  std::uint64_t unknown_outcomes = 0;
  std::uint64_t refusals = 0;
  std::uint64_t drains = 0;
  std::uint64_t calls = 0;
  std::uint64_t calls_done = 0;
  friend bool operator==(const RegistrySummary&, const RegistrySummary&) = default;
};
[[nodiscard]] NamedCounts Named(const RegistrySummary& summary);

// What every process of the run has in common. n1.., a1..: the names of its nodes and actors.
[[nodiscard]] machines::RegistryOptions MachineOptions(const RegistryClusterOptions& options);

class RegistryCluster final : private node::RegistryView {
 public:
  RegistryCluster(RegistryClusterOptions options, node::EventSink& sink);
  ~RegistryCluster() override;

  RegistrySummary Run();
  // Behind Run: no more faults of processes, and the world goes on for so long.
  void Settle(std::int64_t ms);
  // Behind Settle: the node's process dies, and no other one takes its place.
  void Remove(const std::string& node) { stage_.hosts.at(node)->Crash(); }

  [[nodiscard]] const RegistryWorkload& workload() const { return workload_; }
  [[nodiscard]] store::SimStore& store() { return stage_.store; }
  [[nodiscard]] sim::World& world() { return stage_.world; }
  [[nodiscard]] const machines::RegistryOptions& machine() const { return machine_; }

 private:
  [[nodiscard]] std::int64_t TrueMs() const override { return stage_.world.now_ms(); }
  [[nodiscard]] std::int64_t NodeClock(const std::string& node) const override { return stage_.NodeClock(node); }
  [[nodiscard]] store::Row RowAt(const store::Key& key) const override { return stage_.store.table().RowAt(key); }

  void StartProcess(sim::Host& host);
  void Drain(const std::string& node);
  void ReplaceSoon(sim::Host& host, std::uint64_t incarnation);
  void Decided(const store::Decision& decision);
  void Count(const machines::RegistryOutputs& outputs);
  [[nodiscard]] RegistryDoors Doors();

  RegistryClusterOptions options_;
  machines::RegistryOptions machine_;
  Stage stage_;
  node::RegistryEmitter emitter_;
  RegistryWorkload workload_;
  RegistrySummary summary_;
  std::map<std::string, std::string> last_at_;  // actor -> node
};

}  // namespace kelpie::cluster
