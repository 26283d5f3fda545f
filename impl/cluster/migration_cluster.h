// Nodes that host actors and move them, a store, clients and operators, in one simulated world.
//
//   VectorSink sink;
//   MigrationCluster cluster({.seed = 7, .steps = 3000}, sink);
//   MigrationSummary summary = cluster.Run();
//
// Processes pause, crash and come back; messages are late, lost or overtaken; primaries change while migrations are
// under way. One thread. The seed and the options determine every byte of the run.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "impl/cluster/actor_summary.h"
#include "impl/cluster/migration_workload.h"
#include "impl/cluster/outcome_book.h"
#include "impl/cluster/stage.h"
#include "impl/node/migration_node.h"

namespace kelpie::cluster {

struct MigrationClusterOptions {
  std::uint64_t seed = 1;
  std::uint64_t steps = 3000;  // the run ends at the first moment with at least so many
  std::size_t nodes = 3;
  std::size_t actors = 3;
  machines::Bug bug = machines::Bug::kNone;
  std::optional<sim::FaultOptions> faults;  // none: drawn from the seed (sim::Swarm)
  sim::ExtraFaults extra_faults;            // in addition to those
};

struct MigrationSummary : ActorSummary {
  // By phase of the journal, and what the process was in it: "Preparing source".
  std::map<std::string, std::uint64_t> crashes_by_phase;
  std::uint64_t orders = 0;
  friend bool operator==(const MigrationSummary&, const MigrationSummary&) = default;
};
[[nodiscard]] NamedCounts Named(const MigrationSummary& summary);

// n1.., a1..: the names of the run's nodes and actors.
[[nodiscard]] node::MigrationNames NamesOf(const MigrationClusterOptions& options);

class MigrationCluster final : private node::MigrationView {
 public:
  MigrationCluster(MigrationClusterOptions options, node::EventSink& sink);
  ~MigrationCluster() override;

  MigrationSummary Run();
  // Behind Run: no more faults of processes, and no wishes, and the world goes on for so long.
  void Settle(std::int64_t ms);
  // An operator asks every node, for only the primary hears it.
  void Move(const std::string& actor, const std::string& target);

  [[nodiscard]] const MigrationWorkload& workload() const { return workload_; }
  [[nodiscard]] store::SimStore& store() { return stage_.store; }
  [[nodiscard]] sim::World& world() { return stage_.world; }
  [[nodiscard]] const node::MigrationNames& names() const { return names_; }

 private:
  [[nodiscard]] std::int64_t TrueMs() const override { return stage_.world.now_ms(); }
  [[nodiscard]] store::Row RowAt(const store::Key& key) const override { return stage_.store.table().RowAt(key); }

  void StartProcess(sim::Host& host);
  void Crashed(const std::string& node);
  void Decided(const store::Decision& decision);
  void Count(const machines::MigrationOutputs& outputs);
  [[nodiscard]] MigrationDoors Doors();

  MigrationClusterOptions options_;
  node::MigrationNames names_;
  Stage stage_;
  node::MigrationEmitter emitter_;
  MigrationWorkload workload_;
  MigrationSummary summary_;
  OutcomeBook outcomes_;
};

}  // namespace kelpie::cluster
