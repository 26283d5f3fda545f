#include "impl/cluster/node_cluster.h"

#include <algorithm>
#include <array>
#include <utility>

#include "impl/env/check.h"

namespace kelpie::cluster {
namespace {

// Both are small, so that short runs have expired calls and checkpoints.
constexpr std::size_t kSimulatedWindow = 3;
constexpr std::uint64_t kSimulatedSegmentBytes = 512;
constexpr const char* kSimulatedCluster = "c1";
constexpr std::int64_t kScanFailurePerThousand = 100;  // in a run with failing syncs

std::string EndpointOf(const sim::Host& host) { return host.node() + "/" + std::to_string(host.incarnation()); }

std::vector<std::string> NodeNames(std::size_t count) {
  std::vector<std::string> names;
  for (std::size_t i = 1; i <= count; ++i) names.push_back("n" + std::to_string(i));
  return names;
}

std::vector<std::string> TypedActorNames(std::size_t count) {
  constexpr std::array kPrefixes = {"a", "agent:", "account:"};
  std::vector<std::string> names;
  for (std::size_t i = 0; i < count; ++i) names.push_back(kPrefixes.at(i % kPrefixes.size()) + std::to_string(i + 1));
  return names;
}

// Any two nodes can hold all actors.
std::uint64_t NodeCapacity(const NodeClusterOptions& options) {
  return options.nodes > 2 ? options.actors / 2 + 1 : options.actors;
}

// A call takes several round trips in a row, so fewer requests are late than in the systems with one protocol.
sim::FaultOptions NodeFaults(const NodeClusterOptions& options) {
  sim::FaultOptions faults =
      sim::Swarm(sim::Random(options.seed).Split("swarm"), options.ttl_ms, options.rho_per_thousand);
  faults.late_per_thousand /= 2;
  faults.late_ms_max = options.ttl_ms;
  faults.overtaken_ms_max = options.ttl_ms / 2;
  faults.pause_gap_ms *= 2;
  return sim::With(options.faults.value_or(faults), options.extra_faults);
}

}  // namespace

NodeCluster::NodeCluster(const NodeClusterOptions& options)
    : options_(options),
      nodes_(NodeNames(options.nodes)),
      stage_(options.seed, NodeFaults(options), nodes_),
      recording_({.clock = "simulator",
                  .cluster = {kSimulatedCluster, nodes_, {}},
                  .capacity = NodeCapacity(options),
                  .ttl_ms = options.ttl_ms,
                  .rho_per_thousand = options.rho_per_thousand,
                  .window = kSimulatedWindow,
                  .has_digests = true},
                 stage_),
      disk_random_(stage_.random.Split("disk faults")),
      clients_(stage_.world, stage_.random.Split("calls"),
               {nodes_, TypedActorNames(options.actors), options.clients, kSimulatedWindow, options.ttl_ms},
               DoorsOfClients()),
      tools_(stage_.world, stage_.random.Split("tools"), options.ttl_ms),
      members_(stage_.world, stage_.random.Split("members"),
               {.nodes = nodes_,
                .wanted_at_first = options.nodes,
                .ask_gap_ms = std::max<std::int64_t>(1, options.ttl_ms / 5),
                .wish_gap_ms = options.ttl_ms,
                .leave_per_thousand = 350,
                .resign_gap_ms = 3 * options.ttl_ms},
               DoorsOfOperators()) {
  IMPL_CHECK(options.nodes > 0 && options.actors > 0, "a cluster needs nodes and actors");
  for (const std::string& node : nodes_)
    machines_.emplace(node, Machine{sim::Disk(stage_.random.Split("disk/" + node))});
  machines_.at(nodes_.front()).cluster = kSimulatedCluster;
  stage_.network.Transform(wire::EncodeAndDecode);
  stage_.network.MayCopy([](const env::MessagePtr&) {});
}

machines::NodeOptions NodeCluster::OptionsOf(const std::string& node, std::uint64_t process) const {
  return {.node = node,
          .address = machines_.at(node).address,
          .process = process,
          .cluster = machines_.at(node).cluster,
          .is_founder = node == nodes_.front(),
          .is_wanted = members_.IsWanted(node),
          .ttl_ms = options_.ttl_ms,
          .rho_per_thousand = options_.rho_per_thousand,
          .call_timeout_ms = options_.ttl_ms / 2,
          .tool_timeout_ms = options_.ttl_ms / 5,
          .capacity = NodeCapacity(options_),
          .window = kSimulatedWindow,
          .bug = options_.bug,
          .renewals_per_ttl = options_.renews_eagerly ? 9 : 3};
}

node::NodeHooks NodeCluster::HooksOf(sim::Host& host, std::uint64_t process) {
  const auto reply = [this, &host, process](const machines::ToolReply& answer) {
    if (host.incarnation() == process) Post(host.node(), [answer](node::Node& node) { node.OnTool(answer); });
  };
  return {.record = recording_.AddFileOf(host.node()),
          .disk = [this, &host, process](const machines::DiskCommand& command) { UseDisk(host, process, command); },
          .tool = [this, reply](const machines::ToolRequest& request) { tools_.Request(request, reply); },
          .adopted = [this, &host](const std::string& cluster) { machines_.at(host.node()).cluster = cluster; }};
}

void NodeCluster::StartProcess(sim::Host& host) {
  host.Start([this, &host](env::Env& env, std::uint64_t process) {
    Machine& machine = machines_.at(host.node());
    if (machine.address.empty() || host.has_abandoned()) machine.address = EndpointOf(host);
    stage_.network.Inherit(machine.address, EndpointOf(host));
    const machines::NodeOptions options = OptionsOf(host.node(), process);
    machine.worker =
        std::make_unique<node::LogWorker>(options, machine.disk, kSimulatedCluster, kSimulatedSegmentBytes);
    return std::make_unique<node::Node>(options, env, HooksOf(host, process));
  });
}

void NodeCluster::StartHost(sim::Host& host) {
  StartProcess(host);
  sim::ProcessHooks hooks;
  hooks.crashed = [this, &host] {
    if (DiskFaultStrikes("power", stage_.faults.power_failure_per_thousand)) machines_.at(host.node()).disk.LosePower();
  };
  hooks.restart = [this, &host] {
    StartProcess(host);
    clients_.Restarted(host.node());
  };
  hooks.has_session = [&host] { return static_cast<node::Node&>(*host.process()).has_session(); };
  hooks.awaits_peer = [&host] {
    const auto& node = static_cast<node::Node&>(*host.process());
    return node.counts().forwarded > 0 && node.open_calls() > 0;
  };
  stage_.driver.Drive(host, std::move(hooks));
}

bool NodeCluster::DiskFaultStrikes(const char* kind, std::int64_t per_thousand) {
  return disk_random_.Chance(per_thousand) &&
         stage_.world.Strikes(std::string("disk:") + kind + ":" + std::to_string(++disk_faults_));
}

// Only a node's present process reaches its disk, as the lock of a real data directory ensures.
void NodeCluster::UseDisk(sim::Host& host, std::uint64_t process, const machines::DiskCommand& command) {
  const std::int64_t takes_ms = disk_random_.Between(1, command.kind == machines::DiskCommandKind::kAppend ? 3 : 20);
  stage_.world.Schedule(stage_.world.now_ms() + takes_ms, [this, &host, process, command] {
    if (!host.alive() || host.incarnation() != process) return;
    Machine& machine = machines_.at(host.node());
    if (DiskFaultStrikes("sync", stage_.faults.sync_failure_per_thousand)) machine.disk.FailNextSync();
    if (command.kind == machines::DiskCommandKind::kScan && stage_.faults.sync_failure_per_thousand > 0 &&
        DiskFaultStrikes("scan", kScanFailurePerThousand)) {
      machine.disk.FailNextList();
    }
    Post(host.node(), [result = machine.worker->Execute(command)](node::Node& node) { node.OnDisk(result); });
    if (log_failure_.empty() && !machine.worker->failure().empty())
      log_failure_ = "the log of " + host.node() + " cannot be read: " + machine.worker->failure();
  });
}

void NodeCluster::FillDisksAgainAndAgain() {
  if (stage_.faults.disk_full_gap_ms == 0) return;
  sim::World& world = stage_.world;
  world.Schedule(world.now_ms() + disk_random_.Between(1, 2 * stage_.faults.disk_full_gap_ms), [this, &world] {
    sim::Disk& disk = machines_.at(nodes_[disk_random_.Below(nodes_.size())]).disk;
    disk.SetFull(DiskFaultStrikes("full", 1000));
    world.Schedule(world.now_ms() + disk_random_.Between(1, options_.ttl_ms), [this, &disk] {
      disk.SetFull(false);
      FillDisksAgainAndAgain();
    });
  });
}

void NodeCluster::Post(const std::string& node, std::function<void(node::Node&)> input) {
  stage_.Post(node, [input = std::move(input)](env::Process& process) { input(static_cast<node::Node&>(process)); });
}

NodeDoors NodeCluster::DoorsOfClients() {
  NodeDoors doors;
  doors.call = [this](const std::string& at, const machines::ClientCall& call, const machines::CallDone& done) {
    Post(at, [call, done](node::Node& node) { node.Call(call, done); });
  };
  doors.move = [this](const std::string& at, const std::string& actor, const std::string& target) {
    Post(at, [actor, target](node::Node& node) { node.Move(actor, target); });
  };
  doors.is_serving = [this](const std::string& at) {
    const sim::Host& host = *stage_.hosts.at(at);
    return host.alive() && !host.paused() && static_cast<node::Node&>(*host.process()).Ask().is_serving;
  };
  doors.stall = [this](const std::string& at, std::int64_t ms) {
    if (stage_.faults.delay_ms_max > stage_.faults.delay_ms_min && stage_.world.Strikes("stall:" + at + ":1"))
      stage_.network.Stall(env::kStoreEndpoint, EndpointOf(*stage_.hosts.at(at)), stage_.world.now_ms() + ms);
  };
  return doors;
}

MembershipDoors NodeCluster::DoorsOfOperators() {
  MembershipDoors doors;
  doors.wish = [this](const std::string& at, bool is_wanted) {
    Post(at, [is_wanted](node::Node& node) { node.Wish(is_wanted); });
  };
  doors.resign = [this](const std::string& at) { Post(at, [](node::Node& node) { node.Resign(); }); };
  doors.ask = [this](const std::string& at) {
    Post(at, [this, at](node::Node& node) { members_.Answered(at, node.Ask()); });
  };
  return doors;
}

NamedCounts NodeCluster::Run() {
  members_.Start();
  clients_.Start();
  FillDisksAgainAndAgain();
  for (const std::string& node : nodes_) {
    const bool is_late = nodes_.size() > 2 && node == nodes_.back();
    stage_.world.Schedule(is_late ? options_.ttl_ms : 0, [this, &host = *stage_.hosts.at(node)] { StartHost(host); });
  }
  stage_.world.RunSteps(options_.steps);
  return Summarize();
}

void NodeCluster::Settle(std::int64_t ms) {
  clients_.Finish();
  members_.Finish();
  stage_.faults.sync_failure_per_thousand = 0;
  stage_.faults.disk_full_gap_ms = 0;
  stage_.Settle(ms);
}

NamedCounts NodeCluster::Summarize() const {
  NamedCounts named = Named(SummaryOf(stage_.world, 0));
  std::map<machines::CallOutcome, std::uint64_t> outcomes;
  for (const CallRecord& record : clients_.history()) ++outcomes[record.result.outcome];
  for (int number = 0; number < static_cast<int>(machines::CallOutcome::kRejected); ++number) {
    const auto outcome = static_cast<machines::CallOutcome>(number);
    named.emplace_back(std::string("calls_") + ToString(outcome), outcomes[outcome]);
  }
  named.emplace_back("tool_calls", tools_.runs().size());
  NamedCounts commits;
  AddCommits(recording_.commits(), machines::MigrationAction::kReleaseActor, commits);
  // Sessions and elections are steps of membership here.
  std::erase_if(commits,
                [](const auto& count) { return count.first == "NodeRestart" || count.first == "ElectPrimary"; });
  AddCommits(recording_.commits(), machines::MembershipAction::kDrain, named);
  named.insert(named.end(), commits.begin(), commits.end());
  return named;
}

}  // namespace kelpie::cluster
