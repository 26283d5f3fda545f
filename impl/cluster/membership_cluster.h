// Nodes that join, leave, are elected and evicted, a store and operators, in one simulated world.
//
//   VectorSink sink;
//   MembershipCluster cluster({.seed = 7, .steps = 3000}, sink);
//   MembershipSummary summary = cluster.Run();
//
// Processes pause for about as long as a session lives, crash and come back; messages are late, lost or overtaken;
// primaries resign while their commands are on their way. One thread. The seed and the options determine every byte.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "impl/cluster/membership_workload.h"
#include "impl/cluster/stage.h"
#include "impl/cluster/world_summary.h"
#include "impl/node/membership_emit.h"

namespace kelpie::cluster {

struct MembershipClusterOptions {
  std::uint64_t seed = 1;
  std::uint64_t steps = 3000;  // the run ends at the first moment with at least so many
  std::size_t nodes = 3;
  std::int64_t ttl_ms = 1000;
  std::int64_t rho_per_thousand = 50;
  machines::Bug bug = machines::Bug::kNone;
  std::optional<sim::FaultOptions> faults;  // none: drawn from the seed (sim::Swarm)
  sim::ExtraFaults extra_faults;            // in addition to those
  // Nodes with a TTL of their own. The header has one TTL, so the trace of such a run does not conform.
  std::map<std::string, std::int64_t> node_ttls_ms;
};

struct MembershipSummary : WorldSummary {
  std::map<std::string, std::uint64_t> commits;  // by action of the specification
  std::uint64_t elections = 0;                   // that their winner heard of
  std::uint64_t late_commands = 0;               // refused: their primary was no longer the one in the row
  std::uint64_t stale_commands = 0;              // refused: the view had changed
  std::uint64_t refusals = 0;
  std::uint64_t unknown_outcomes = 0;
  std::uint64_t answers = 0;
  friend bool operator==(const MembershipSummary&, const MembershipSummary&) = default;
};
[[nodiscard]] NamedCounts Named(const MembershipSummary& summary);

// n1..: the names of the run's nodes.
[[nodiscard]] std::vector<std::string> NamesOf(const MembershipClusterOptions& options);

class MembershipCluster final : private node::WorldView {
 public:
  MembershipCluster(MembershipClusterOptions options, node::EventSink& sink);
  ~MembershipCluster() override;

  MembershipSummary Run();
  // Behind Run: no more faults of processes, no more changes of wishes, and the world goes on for so long.
  void Settle(std::int64_t ms);

  [[nodiscard]] const MembershipWorkload& workload() const { return workload_; }
  [[nodiscard]] store::SimStore& store() { return stage_.store; }
  [[nodiscard]] sim::World& world() { return stage_.world; }
  [[nodiscard]] const std::vector<std::string>& names() const { return names_; }

 private:
  [[nodiscard]] std::int64_t TrueMs() const override { return stage_.world.now_ms(); }
  [[nodiscard]] std::int64_t NodeClock(const std::string& node) const override { return stage_.NodeClock(node); }
  [[nodiscard]] store::Row RowAt(const store::Key& key) const override { return stage_.store.table().RowAt(key); }

  void StartProcess(sim::Host& host);
  void Decided(const store::Decision& decision);
  void Count(const machines::MembershipOutputs& outputs);
  [[nodiscard]] MembershipDoors Doors();

  MembershipClusterOptions options_;
  std::vector<std::string> names_;
  Stage stage_;
  node::MembershipEmitter emitter_;
  MembershipWorkload workload_;
  MembershipSummary summary_;
};

}  // namespace kelpie::cluster
