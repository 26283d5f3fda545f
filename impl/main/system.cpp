#include "impl/main/system.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "impl/env/check.h"
#include "impl/node/log_emit.h"
#include "impl/node/store_witness.h"

namespace kelpie::cluster {

namespace {

// What the options of a system have in common with those of the lease system, under the same names.
template <typename Options>
Options OptionsFrom(const ClusterOptions& lease) {
  Options options;
  options.seed = lease.seed;
  options.steps = lease.steps;
  options.bug = lease.bug;
  if constexpr (requires { options.extra_faults; }) options.extra_faults = lease.extra_faults;
  if constexpr (requires { options.nodes; }) options.nodes = lease.nodes;
  if constexpr (requires { options.actors; }) options.actors = lease.actors;
  return options;
}

template <typename SomeCluster>
void Prepare(const SystemOptions& options, SomeCluster& cluster) {
  cluster.store().LeaveOut(options.left_out);
  if (options.kept_faults) cluster.world().KeepFaults(*options.kept_faults);
  if (options.lists_faults || options.kept_faults) cluster.world().ListFaults();
}

class CountingSink final : public node::EventSink {
 public:
  explicit CountingSink(node::EventSink& sink) : sink_(sink) {}
  void Write(const trace::Event& event) override { Take(trace::Event(event)); }
  void Take(trace::Event&& event) override {
    ++count_;
    sink_.Take(std::move(event));
  }
  [[nodiscard]] std::uint64_t count() const { return count_; }

 private:
  node::EventSink& sink_;
  std::uint64_t count_ = 0;
};

// A wrong node can write records that give no trace, such as a malformed row. The trace then ends before them.
SystemRun TraceNodes(SystemRun run, const node::Projector& projector, node::EventSink& sink) {
  CountingSink counted(sink);
  if (const auto events = projector.Project(counted); !events) {
    run.failure = "the trace ends early, because the records are wrong: " + events.error();
  }
  for (auto& [name, count] : run.summary) {
    if (name == "events") count = counted.count();
  }
  return run;
}

// The system `node` is traced as real processes are: it runs to its end, and its records are then projected. Only the
// run shows which actors and clients the header has.
PreparedRun RunNodes(const SystemOptions& options) {
  NodeCluster cluster(options.whole());
  Prepare(options, cluster);
  SystemRun run{cluster.Run(), cluster.store().comparisons(), cluster.world().fault_list(),
                cluster.store().table().rows(), cluster.log_failure()};
  auto opened = node::Projector::Open(cluster.files());
  IMPL_CHECK(opened.has_value(), opened.error());
  const auto projector = std::make_shared<node::Projector>(std::move(*opened));
  trace::Header header = projector->header();
  header.run = "seed-" + std::to_string(options.lease.seed);
  return {std::move(header),
          [run = std::move(run), projector](node::EventSink& sink) { return TraceNodes(run, *projector, sink); }};
}

template <typename SomeCluster, typename Options>
SystemRun Run(const SystemOptions& options, Options own, node::EventSink& sink) {
  SomeCluster cluster(std::move(own), sink);
  Prepare(options, cluster);
  if constexpr (requires { cluster.store().table(); }) {
    if (options.meddling) {
      cluster.world().Schedule(options.meddling->at_ms, [&cluster, &writes = options.meddling->writes] {
        (void)cluster.store().table().Commit({{"nobody", 1, 1}, "", {}, writes});
      });
    }
  }
  SystemRun run{.summary = Named(cluster.Run())};
  run.comparisons = cluster.store().comparisons();
  run.faults = cluster.world().fault_list();
  if constexpr (requires { cluster.table(); }) {
    run.rows = cluster.table().rows();
  } else {
    run.rows = cluster.store().table().rows();
  }
  return run;
}

}  // namespace

NodeClusterOptions SystemOptions::whole() const {
  auto options = OptionsFrom<NodeClusterOptions>(lease);
  if (clients != 0) options.clients = clients;
  options.renews_eagerly = renews_eagerly;
  options.has_fixed_ttl = given_ttl_ms.has_value();
  options.ttl_ms = lease.ttl_ms;
  options.rho_per_thousand = lease.rho_per_thousand;
  return options;
}

LogClusterOptions SystemOptions::log() const {
  auto options = OptionsFrom<LogClusterOptions>(lease);
  if (clients != 0) options.clients = clients;
  return options;
}

StoreClusterOptions SystemOptions::store() const {
  auto options = OptionsFrom<StoreClusterOptions>(lease);
  if (clients != 0) options.clients = clients;
  return options;
}

MigrationClusterOptions SystemOptions::migration() const { return OptionsFrom<MigrationClusterOptions>(lease); }

MembershipClusterOptions SystemOptions::membership() const {
  auto options = OptionsFrom<MembershipClusterOptions>(lease);
  options.ttl_ms = lease.ttl_ms;
  options.rho_per_thousand = lease.rho_per_thousand;
  return options;
}

OwnershipClusterOptions SystemOptions::ownership() const {
  auto options = OptionsFrom<OwnershipClusterOptions>(lease);
  options.ttl_ms = lease.ttl_ms;
  options.rho_per_thousand = lease.rho_per_thousand;
  return options;
}

AgentClusterOptions SystemOptions::agent() const {
  auto options = OptionsFrom<AgentClusterOptions>(lease);
  options.agents = lease.actors;
  return options;
}

RegistryClusterOptions SystemOptions::registry() const {
  auto options = OptionsFrom<RegistryClusterOptions>(lease);
  options.ttl_ms = given_ttl_ms.value_or(options.ttl_ms);
  options.rho_per_thousand = lease.rho_per_thousand;
  return options;
}

bool HasOption(std::string_view system, std::string_view option) {
  if (system == "node") return true;
  const bool has_clients = system == "log" || system == "store";
  const bool has_session_rows = system == "lease" || system == "membership" || system == "ownership";
  if (option == "--clients") return has_clients;
  if (option == "--nodes") return !has_clients;
  if (option == "--actors") return !has_clients && system != "membership";
  if (option == "--ttl-ms" || option == "--rho") return has_session_rows || system == "registry";
  if (option == "--successors") return has_session_rows;
  if (option == "--store-errors") return system != "store";
  return true;
}

std::string SystemOf(const machines::BugInfo& bug) {
  // Of membership, those at the end of bugs.def show only where there are actors, too.
  const bool needs_actors = bug.spec == node::kMembershipSpec && bug.bug >= machines::Bug::hasty_takeover;
  return needs_actors ? "ownership" : SystemOf(bug.spec);
}

bool HasBug(std::string_view system, const machines::BugInfo& bug) {
  if (system != "node") return system == SystemOf(bug);
  using machines::Bug;
  // These have a second site in impl/machines/node, in SessionKeeper or in ActorHost.
  constexpr std::array kAdded = {Bug::heartbeat_ownership,   Bug::deadline_from_reply, Bug::serves_what_it_was_given,
                                 Bug::runs_each_delivery,    Bug::answers_before_commit, Bug::call_before_intent,
                                 Bug::call_for_predecessor,  Bug::call_until_answered, Bug::adopt_any_tool,
                                 Bug::renew_without_ownership, Bug::placement_by_opinion, Bug::token_reset};
  // The node does not run OwnerMachine or the polling parts of ActorHost, and its trace does not show what a failed
  // sync leaves on the disk.
  constexpr std::array kAbsent = {Bug::executes_each_delivery, Bug::late_replay,       Bug::no_low_water,
                                  Bug::committed_by_key,       Bug::activate_in_move,  Bug::claim_of_the_living,
                                  Bug::serves_without_session, Bug::append_to_poisoned, Bug::retried_sync,
                                  Bug::sync_in_place,          Bug::no_checksum};
  const auto is_in = [&bug](const auto& bugs) { return std::find(bugs.begin(), bugs.end(), bug.bug) != bugs.end(); };
  const std::string own = SystemOf(bug);
  const bool is_shared = own == "membership" || own == "migration" || own == "ownership" || own == "log";
  return own == "node" || is_in(kAdded) || (is_shared && !is_in(kAbsent));
}

std::string SystemOf(std::string_view spec) {
  if (spec == node::kLeaseSpec) return "lease";
  if (spec == node::kMigrationSpec) return "migration";
  if (spec == node::kMembershipSpec) return "membership";
  if (spec == node::kOwnershipSpec) return "ownership";
  if (spec == node::kAgentSpec) return "agent";
  if (spec == node::kRegistrySpec || spec == node::kLifecycleSpec || spec == node::kActivationSpec) return "registry";
  if (spec == node::kTransactionSpec) return "store";
  if (spec == node::kNodeLogsSpec || spec == node::kNodeAgentsSpec || spec == node::kNodeCallsSpec) return "node";
  if (spec == node::kClientsSpec) return "node";
  return spec == node::kLogSpec ? "log" : "";
}

namespace {

// For the store's own record: keys that a specification knows are its model values there, too, and not strings.
std::vector<std::pair<std::string, trace::Value>> RangeConstants(const node::TransactionNames& names) {
  const trace::Value witness = trace::Value::Model(store::WitnessOf(names.range));
  std::vector<trace::Value> keys;
  std::vector<trace::Value> range;
  for (const store::Key& key : names.keys) {
    keys.push_back(trace::Value::Model(key));
    if (key.starts_with(names.range)) range.push_back(keys.back());
  }
  keys.push_back(witness);
  return {{"KeyNames", trace::Value::Set(std::move(keys))},
          {"Ranges", trace::Value::Map({{witness, trace::Value::Set(std::move(range))}})}};
}

trace::Header ProtocolHeaderOf(const SystemOptions& options) {
  trace::Header header;
  header.run = "seed-" + std::to_string(options.lease.seed);
  if (options.system == "log") {
    const LogClusterOptions log = options.log();
    header.nodes = {"n1", "owner", "store", "world"};
    header.specs = {{node::kLogSpec, ""}};
    header.constants = node::LogConstants(ClientsOf(log), PayloadsOf(log), log.window_size);
    return header;
  }
  if (options.system == "migration") {
    const node::MigrationNames names = NamesOf(options.migration());
    header.nodes = names.nodes;
    header.nodes.push_back("store");
    header.specs = {{node::kMigrationSpec, ""}};
    header.constants = node::MigrationConstants(names);
    return header;
  }
  if (options.system == "membership") {
    header.nodes = NamesOf(options.membership());
    header.specs = {{node::kMembershipSpec, ""}};
    header.constants = node::MembershipConstants(header.nodes, options.lease.ttl_ms, options.lease.rho_per_thousand);
    header.nodes.insert(header.nodes.end(), {"store", "world"});
    return header;
  }
  if (options.system == "ownership") {
    trace::Header ownership = node::OwnershipHeader(NamesOf(options.ownership()), CapacityOf(options.ownership()),
                                                    options.lease.ttl_ms, options.lease.rho_per_thousand);
    ownership.run = header.run;
    return ownership;
  }
  if (options.system == "agent") {
    const node::AgentNames names = NamesOf(options.agent());
    header.nodes = names.nodes;
    header.nodes.insert(header.nodes.end(), {"store", "tools", "world"});
    header.specs = {{node::kAgentSpec, ""}};
    header.constants = node::AgentConstants(names);
    return header;
  }
  if (options.system == "registry") {
    const machines::RegistryOptions machine = MachineOptions(options.registry());
    header.nodes = machine.nodes;
    header.nodes.insert(header.nodes.end(), {"store", "world"});
    header.specs = {{node::kRegistrySpec, ""}, {node::kLifecycleSpec, ""}, {node::kActivationSpec, ""}};
    header.constants = node::RegistryConstants(machine);
    return header;
  }
  if (options.system == "store") {
    const node::TransactionNames names = NamesOf(options.store());
    header.nodes = names.clients;
    header.nodes.insert(header.nodes.end(), {"store", "world"});
    header.specs = {{node::kTransactionSpec, ""}};
    header.constants = node::TransactionConstants(names);
    const auto ranges = RangeConstants(names);
    header.constants.insert(header.constants.end(), ranges.begin(), ranges.end());
    return header;
  }
  const node::LeaseWorldNames names = NamesOf(options.lease);
  header.nodes = names.nodes;
  header.nodes.insert(header.nodes.end(), {"store", "world"});
  header.specs = {{node::kLeaseSpec, ""}};
  header.constants = node::LeaseConstants(names);
  return header;
}

SystemRun RunProtocol(const SystemOptions& options, node::EventSink& sink) {
  if (options.system == "log") return Run<LogCluster>(options, options.log(), sink);
  if (options.system == "migration") return Run<MigrationCluster>(options, options.migration(), sink);
  if (options.system == "membership") return Run<MembershipCluster>(options, options.membership(), sink);
  if (options.system == "ownership") return Run<OwnershipCluster>(options, options.ownership(), sink);
  if (options.system == "agent") return Run<AgentCluster>(options, options.agent(), sink);
  if (options.system == "registry") return Run<RegistryCluster>(options, options.registry(), sink);
  if (options.system == "store") return Run<StoreCluster>(options, options.store(), sink);
  return Run<Cluster>(options, options.lease, sink);
}

}  // namespace

PreparedRun PrepareRun(const SystemOptions& options) {
  if (options.system == "node") return RunNodes(options);
  trace::Header header = ProtocolHeaderOf(options);
  header.nodes.emplace_back(node::kCommitsTag.first);
  header.specs.push_back({node::kStoreWitnessSpec, ""});
  return {std::move(header), [options](node::EventSink& sink) { return RunProtocol(options, sink); }};
}

trace::Header HeaderOf(const SystemOptions& options) { return PrepareRun(options).header; }

SystemRun RunSystem(const SystemOptions& options, node::EventSink& sink) { return PrepareRun(options).trace(sink); }

Summary SizesOf(const SystemOptions& options) {
  if (options.system == "log") return {{"clients", options.log().clients}};
  if (options.system == "store") return {{"clients", options.store().clients}};
  if (options.system == "agent") return {{"nodes", options.lease.nodes}, {"agents", options.lease.actors}};
  const bool is_registry = options.system == "registry";
  const bool has_default_times = !options.given_ttl_ms && options.lease.rho_per_thousand == sim::kRhoPerThousand;
  if (options.system == "migration" || (is_registry && has_default_times)) {
    return {{"nodes", options.lease.nodes}, {"actors", options.lease.actors}};
  }
  Summary sizes = {
      {"nodes", options.lease.nodes},
      {"actors", options.lease.actors},
      {"ttl_ms", static_cast<std::uint64_t>(is_registry ? options.registry().ttl_ms : options.lease.ttl_ms)},
      {"rho_per_thousand", static_cast<std::uint64_t>(options.lease.rho_per_thousand)}};
  if (options.system == "membership") sizes.erase(sizes.begin() + 1);
  if (options.system == "node") sizes.emplace_back("clients", options.whole().clients);
  return sizes;
}

}  // namespace kelpie::cluster
