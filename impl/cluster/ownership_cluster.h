// Processes that are members, host actors and move them, a store, clients and operators, in one simulated world.
//
//   VectorSink sink;
//   OwnershipCluster cluster({.seed = 7, .steps = 3000}, sink);
//   OwnershipSummary summary = cluster.Run();
//
// One process runs all protocols of ownership at once. Sessions lapse while actors move, members leave with what they
// have, and primaries resign in the middle of it. One thread. The seed and the options determine every byte of the run.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "impl/cluster/actor_summary.h"
#include "impl/cluster/membership_workload.h"
#include "impl/cluster/migration_workload.h"
#include "impl/cluster/outcome_book.h"
#include "impl/cluster/run_recording.h"
#include "impl/cluster/stage.h"
#include "impl/node/ownership_emit.h"
#include "impl/node/ownership_node.h"

namespace kelpie::cluster {

struct OwnershipClusterOptions {
  std::uint64_t seed = 1;
  std::uint64_t steps = 3000;  // the run ends at the first moment with at least so many
  std::size_t nodes = 3;
  std::size_t actors = 3;
  std::int64_t ttl_ms = 1000;
  std::int64_t rho_per_thousand = 50;
  machines::Bug bug = machines::Bug::kNone;
  std::optional<sim::FaultOptions> faults;  // none: drawn from the seed (sim::Swarm)
  sim::ExtraFaults extra_faults;            // in addition to those
  std::map<std::string, std::string> data;  // the cluster that a node's disk is of, from before the run
};

struct OwnershipSummary : ActorSummary {
  std::uint64_t elections = 0;   // that their winner heard of
  std::uint64_t takeovers = 0;   // of an actor whose holder was silent for long enough
  std::uint64_t departures = 0;  // moves of an actor whose node wants to leave
  friend bool operator==(const OwnershipSummary&, const OwnershipSummary&) = default;
};
[[nodiscard]] NamedCounts Named(const OwnershipSummary& summary);

// n1.., a1..: the names of the run's nodes and actors.
[[nodiscard]] node::MigrationNames NamesOf(const OwnershipClusterOptions& options);
// Actors that a node may have: any two nodes can have all. Of only two, one may leave.
[[nodiscard]] inline std::uint64_t CapacityOf(const OwnershipClusterOptions& options) {
  return options.nodes > 2 ? options.actors / 2 + 1 : options.actors;
}

class OwnershipCluster final : private node::WorldView {
 public:
  OwnershipCluster(OwnershipClusterOptions options, node::EventSink& sink);
  ~OwnershipCluster() override;

  OwnershipSummary Run();
  // In place of Run: the same run, but its processes and its store write raw records, and the sink gets no steps.
  [[nodiscard]] std::vector<node::RecordFile> Record();
  // Behind Run: no more faults of processes, and no wishes, and the world goes on for so long.
  void Settle(std::int64_t ms);

  [[nodiscard]] const MigrationWorkload& workload() const { return calls_; }
  [[nodiscard]] const MembershipWorkload& members() const { return members_; }
  [[nodiscard]] store::SimStore& store() { return stage_.store; }
  [[nodiscard]] sim::World& world() { return stage_.world; }
  [[nodiscard]] const node::MigrationNames& names() const { return names_; }
  [[nodiscard]] std::uint64_t capacity() const { return CapacityOf(options_); }

 private:
  [[nodiscard]] std::int64_t TrueMs() const override { return stage_.world.now_ms(); }
  [[nodiscard]] std::int64_t NodeClock(const std::string& node) const override { return stage_.NodeClock(node); }
  [[nodiscard]] store::Row RowAt(const store::Key& key) const override { return stage_.store.table().RowAt(key); }

  void StartProcess(sim::Host& host);
  [[nodiscard]] node::OwnershipOptions OptionsOf(const sim::Host& host, std::uint64_t process) const;
  [[nodiscard]] node::OwnershipNode::Hooks Hooks(const std::string& node);
  void Crashed(const std::string& node);
  void BeforeDecision(const store::Transaction& transaction);
  void Decided(const store::Decision& decision);
  template <typename Outputs>
  void Count(const Outputs& outputs);
  [[nodiscard]] MigrationDoors DoorsOfClients();
  [[nodiscard]] MembershipDoors DoorsOfOperators();

  OwnershipClusterOptions options_;
  node::MigrationNames names_;
  Stage stage_;
  node::OwnershipEmitter emitter_;
  std::optional<RunRecording> recording_;
  MigrationWorkload calls_;
  MembershipWorkload members_;
  OwnershipSummary summary_;
  OutcomeBook outcomes_;
  std::map<std::string, std::string> data_;  // by node: outlives its processes
  std::string situation_;                    // what the decision under way is one of, if it is accepted
};

}  // namespace kelpie::cluster
