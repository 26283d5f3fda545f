// The systems that can be simulated, each with the specification that judges it.
//
//   const SystemOptions options{.system = "log", .seed = 7};
//   directory.Open(HeaderOf(options));  SystemRun run = RunSystem(options, directory);
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "impl/cluster/agent_cluster.h"
#include "impl/cluster/cluster.h"
#include "impl/cluster/log_cluster.h"
#include "impl/cluster/membership_cluster.h"
#include "impl/cluster/migration_cluster.h"
#include "impl/cluster/node_cluster.h"
#include "impl/cluster/ownership_cluster.h"
#include "impl/cluster/registry_cluster.h"
#include "impl/cluster/store_cluster.h"
#include "trace/value/event.h"

namespace kelpie::cluster {

// Rows that change though no process asked for it.
struct Meddling {
  std::int64_t at_ms = 0;
  std::vector<store::Write> writes;
};

struct SystemOptions {
  std::string system;       // node, lease, log, migration, membership, ownership, agent, registry or store
  ClusterOptions lease;     // its seed, steps, bug and extra faults are those of every system
  std::size_t clients = 0;  // of the node, the log or the store; 0: as many as these have by default
  // None: the registry has a default of its own, and the processes of the system `node` may draw theirs.
  std::optional<std::int64_t> given_ttl_ms;
  // To find out what a run needs to be what it is.
  std::string left_out;                              // a comparison (store::SimStore::LeaveOut); empty: none
  std::optional<std::set<std::string>> kept_faults;  // none: all happen (sim::World::KeepFaults)
  bool lists_faults = false;
  // For tests: what the trace then shows must not be taken for a run. Not for the system `store`.
  std::optional<Meddling> meddling;
  bool renews_eagerly = false;  // of the node
  [[nodiscard]] NodeClusterOptions whole() const;
  [[nodiscard]] LogClusterOptions log() const;
  [[nodiscard]] MigrationClusterOptions migration() const;
  [[nodiscard]] MembershipClusterOptions membership() const;
  [[nodiscard]] OwnershipClusterOptions ownership() const;
  [[nodiscard]] AgentClusterOptions agent() const;
  [[nodiscard]] RegistryClusterOptions registry() const;
  [[nodiscard]] StoreClusterOptions store() const;
};

using Summary = std::vector<std::pair<std::string, std::uint64_t>>;

// The system that a specification judges; empty: none.
[[nodiscard]] std::string SystemOf(std::string_view spec);
// The one that the bug selects.
[[nodiscard]] std::string SystemOf(const machines::BugInfo& bug);
// The bug has a site in the system's machines. Many bugs of other systems have one in the system `node`.
[[nodiscard]] bool HasBug(std::string_view system, const machines::BugInfo& bug);
// Of the options that only some systems have, named as on the command line: whether this one has it.
[[nodiscard]] bool HasOption(std::string_view system, std::string_view option);
[[nodiscard]] trace::Header HeaderOf(const SystemOptions& options);
// What the system was made of, as fields of JSON.
[[nodiscard]] Summary SizesOf(const SystemOptions& options);
struct SystemRun {
  Summary summary;
  std::set<std::string> comparisons;  // that transactions made
  std::vector<std::string> faults;    // that happened, if they were to be listed
  store::Rows rows;                   // what the store holds at the end
  std::string failure;                // why a real node would have ended; empty: none would
};
[[nodiscard]] SystemRun RunSystem(const SystemOptions& options, node::EventSink& sink);
// HeaderOf and RunSystem in one, which runs the system `node` only once.
struct PreparedRun {
  trace::Header header;
  std::function<SystemRun(node::EventSink& sink)> trace;
};
[[nodiscard]] PreparedRun PrepareRun(const SystemOptions& options);

}  // namespace kelpie::cluster
