#include "impl/cluster/node_cluster.h"

#include <algorithm>
#include <array>
#include <utility>

#include "impl/cluster/brief_lapses.h"
#include "impl/env/check.h"
#include "impl/machines/migration/migration_rows.h"
#include "impl/machines/node/node_rows.h"
#include "impl/service/node_driver.h"

namespace kelpie::cluster {
namespace {

constexpr const char* kSimulatedCluster = "c1";
constexpr const char* kSimulatedClock = "simulator";
// Without faults, the longest wait for one piece of work is a few takeovers in a row.
constexpr std::int64_t kStandstillTtlsMax = 30;
constexpr int kLastReadsMax = 40;
constexpr std::int64_t kLastTaskPerThousand = 200;
constexpr std::int64_t kAimedRunsPerThousand = 500;
constexpr std::int64_t kCleanupTtls = 6;  // by then the decided calls have left the logs

// A simulated process records each step at once, so it releases the outputs after each input.
class DrivenNode final : public env::Process {
 public:
  DrivenNode(Stage& stage, const machines::NodeOptions& options, env::Env& env, node::NodeHooks hooks)
      : lapses_(stage, env, options), driver_(options, env, WithObserver(std::move(hooks))) {}

  void OnStart() override {
    Step([](node::Node& node) { node.OnStart(); });
  }
  void OnWake() override {
    Step([](node::Node& node) { node.OnWake(); });
  }
  void OnMessage(const std::string& from, const env::MessagePtr& message) override {
    Step([&](node::Node& node) {
      if (!lapses_.Holds(message)) node.OnMessage(from, message);
    });
  }
  void Call(machines::ClientCall call, machines::CallDone done) {
    driver_.Call(std::move(call), std::move(done));
    driver_.Release();
  }
  template <typename Input>
  void Step(const Input& input) {
    input(driver_.node());
    for (const env::MessagePtr& late : lapses_.TakeDue()) driver_.node().OnMessage(env::kStoreEndpoint, late);
    driver_.Release();
  }
  [[nodiscard]] node::Node& node() { return driver_.node(); }

 private:
  node::NodeHooks WithObserver(node::NodeHooks hooks) {
    hooks.record = [this, record = std::move(hooks.record)](wire::RecordBody body) {
      if (const auto* fact = std::get_if<machines::MembershipFact>(&body)) lapses_.Observe(*fact);
      record(std::move(body));
    };
    return hooks;
  }

  BriefLapses lapses_;
  service::NodeDriver driver_;
};

node::Node& NodeAt(const sim::Host& host) { return static_cast<DrivenNode&>(*host.process()).node(); }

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
      actors_(TypedActorNames(options.actors)),
      stage_(options.seed, NodeFaults(options), nodes_),
      settings_(DrawRunSettings(stage_.random.Split("settings"))),
      recording_({.clock = kSimulatedClock,
                  .cluster = {kSimulatedCluster, nodes_, {}},
                  .capacity = NodeCapacity(options),
                  .ttl_ms = options.ttl_ms,
                  .rho_per_thousand = options.rho_per_thousand,
                  .window = settings_.window,
                  .has_digests = true},
                 stage_),
      recorder_({kSimulatedClock, settings_.window}, recording_.AddFileOfClients()),
      caller_(stage_.world, stage_.random.Split("requests"), options.ttl_ms, recorder_, DoorsOfCalls()),
      clients_(stage_.world, stage_.random.Split("calls"),
               {nodes_, actors_, options.clients, settings_.window, options.ttl_ms}, caller_, DoorsOfClients()),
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
    machines_.emplace(node, Machine{std::make_unique<NodeDisk>(stage_, node, kSimulatedCluster, options.ttl_ms)});
  for (auto& [node, machine] : machines_) {
    if (IsFounder(node)) machine.cluster = kSimulatedCluster;
  }
  stage_.network.Transform(wire::EncodeAndDecode);
  stage_.network.MayCopy([](const env::MessagePtr&) {});
}

machines::NodeOptions NodeCluster::OptionsOf(const std::string& node, std::uint64_t process) const {
  machines::NodeOptions options{.node = node,
                                .address = machines_.at(node).address,
                                .process = process,
                                .cluster = machines_.at(node).cluster,
                                .is_founder = IsFounder(node),
                                .is_wanted = members_.IsWanted(node),
                                .ttl_ms = options_.ttl_ms,
                                .rho_per_thousand = options_.rho_per_thousand,
                                .capacity = NodeCapacity(options_),
                                .window = settings_.window,
                                .bug = options_.bug,
                                .renewals_per_ttl = options_.renews_eagerly ? 9 : 3};
  const sim::Random random = stage_.random.Split("settings/" + node + "/" + std::to_string(process));
  if (settings_.has_mixed_ttls && !options_.has_fixed_ttl)
    options.ttl_ms = DrawTtlMs(random.Split("ttl"), options_.ttl_ms);
  DrawLimits(random, options);
  return options;
}

node::NodeHooks NodeCluster::HooksOf(sim::Host& host, const machines::NodeOptions& options) {
  const std::uint64_t process = options.process;
  const auto reply = [this, &host, process](const machines::ToolReply& answer) {
    if (host.incarnation() == process) Post(host.node(), [answer](node::Node& node) { node.OnTool(answer); });
  };
  const auto deliver = [this, &host](const machines::WalInput& result) {
    Post(host.node(), [result](node::Node& node) { node.OnDisk(result); });
  };
  NodeDisk& disk = *machines_.at(host.node()).disk;
  return {.record = recording_.AddFileOf(host.node(), options.ttl_ms),
          .disk = [&disk, process, deliver](const auto& command) { disk.Submit(process, command, deliver); },
          .tool = [this, reply](const machines::ToolRequest& request) { tools_.Request(request, reply); },
          .adopted = [this, &host](const std::string& cluster) { machines_.at(host.node()).cluster = cluster; },
          .dropped = [this](const machines::DroppedCall& dropped) { recorder_.Drop(dropped.call); }};
}

void NodeCluster::StartProcess(sim::Host& host) {
  host.Start([this, &host](env::Env& env, std::uint64_t process) {
    Machine& machine = machines_.at(host.node());
    if (machine.address.empty() || host.has_abandoned()) machine.address = EndpointOf(host);
    stage_.network.Inherit(machine.address, EndpointOf(host));
    const machines::NodeOptions options = OptionsOf(host.node(), process);
    machine.disk->Open(options);
    return std::make_unique<DrivenNode>(stage_, options, env, HooksOf(host, options));
  });
}

void NodeCluster::StartHost(sim::Host& host) {
  StartProcess(host);
  NodeDisk& disk = *machines_.at(host.node()).disk;
  disk.FillAgainAndAgain();
  if (options_.extra_faults.store_errors && stage_.faults.sync_failure_per_thousand > 0 &&
      stage_.random.Split("log failures").Chance(kAimedRunsPerThousand)) {
    disk.AimFaults([this, &host](const machines::Operation& operation) {
      clients_.LogFailed(host.node(), machines::LoggedCallOf(operation));
    });
  }
  sim::ProcessHooks hooks;
  hooks.crashed = [&disk] { disk.Crash(); };
  hooks.restart = [this, &host] {
    StartProcess(host);
    clients_.Restarted(host.node());
  };
  hooks.is_at_work = [&disk] { return disk.is_busy(); };
  hooks.has_session = [&host] { return NodeAt(host).has_session(); };
  hooks.awaits_peer = [&host] { return NodeAt(host).counts().forwarded > 0 && NodeAt(host).open_calls() > 0; };
  stage_.driver.Drive(host, std::move(hooks));
}

void NodeCluster::Post(const std::string& node, std::function<void(node::Node&)> input) {
  stage_.Post(node,
              [input = std::move(input)](env::Process& process) { static_cast<DrivenNode&>(process).Step(input); });
}

CallDoors NodeCluster::DoorsOfCalls() {
  CallDoors doors;
  doors.is_up = [this](const std::string& at) { return stage_.hosts.at(at)->alive(); };
  doors.submit = [this](const std::string& at, const machines::ClientCall& call, const machines::CallDone& done) {
    stage_.Post(at, [call, done](env::Process& process) { static_cast<DrivenNode&>(process).Call(call, done); });
  };
  return doors;
}

NodeDoors NodeCluster::DoorsOfClients() {
  NodeDoors doors;
  doors.move = [this](const std::string& at, const std::string& actor, const std::string& target) {
    Post(at, [actor, target](node::Node& node) { node.Move(actor, target); });
  };
  doors.is_serving = [this](const std::string& at) {
    const sim::Host& host = *stage_.hosts.at(at);
    return host.alive() && !host.paused() && NodeAt(host).Ask().is_serving;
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
  for (const std::string& node : nodes_) {
    const bool is_late = nodes_.size() > 2 && node == nodes_.back();
    stage_.world.Schedule(is_late ? options_.ttl_ms : 0, [this, &host = *stage_.hosts.at(node)] { StartHost(host); });
  }
  stage_.world.RunSteps(options_.steps);
  Settle();
  return Summarize();
}

void NodeCluster::Settle() {
  clients_.Finish();
  members_.Finish();
  for (auto& [node, machine] : machines_) machine.disk->EndFaults();
  stage_.network.EndFaults();
  stage_.Settle(0);
  AwaitQuiet();
  if (stage_.faults.crash_gap_ms > 0 && stage_.random.Split("last task").Chance(kLastTaskPerThousand))
    CrashInLastTask();
  // A read wakes an actor, so all rows are looked at first.
  std::vector<service::ClientRecorder::OpenWork> works;
  works.reserve(actors_.size());
  for (const std::string& actor : actors_) works.push_back(OpenWorkOf(actor));
  for (std::size_t index = 0; index < actors_.size(); ++index) {
    std::optional<service::Outcome> read;
    clients_.ReadAtEnd(actors_[index], kLastReadsMax, [&read](service::Outcome outcome) { read = outcome; });
    while (!read) stage_.world.RunNext();
    recorder_.Settle(actors_[index], works[index], *read);
  }
  clients_.RepeatOpenCalls();
  AwaitQuiet();
  for (const auto& [call, runs] : tools_.runs()) {
    for (const auto& [step, count] : runs.counts) {
      recorder_.CountToolRuns(call.first, call.second, step, count, runs.absence_count);
    }
  }
}

// Neither a client nor a log calls the agent afterwards, so the nodes must find its open task themselves.
void NodeCluster::CrashInLastTask() {
  const auto agent =
      std::ranges::find(actors_, "agent", [](const std::string& name) { return actors::TypeNameOf(name); });
  if (agent == actors_.end()) return;
  stage_.world.RunFor(kCleanupTtls * options_.ttl_ms);
  bool has_ended = false;
  caller_.Request(nodes_.front(), {*agent, "last", 1, "run search=last order=last"},
                  [&has_ended](const service::Reply&) { has_ended = true; });
  while (!has_ended) stage_.world.RunNext();
  stage_.driver.KillAll();
  AwaitQuiet();
}

void NodeCluster::AwaitQuiet() {
  sim::World& world = stage_.world;
  std::size_t least = CountOpenWork();
  for (std::int64_t since_ms = world.now_ms();
       least > 0 && world.now_ms() < since_ms + kStandstillTtlsMax * options_.ttl_ms;) {
    world.RunFor(options_.ttl_ms / 10);
    const std::size_t count = CountOpenWork();
    if (count < least) since_ms = world.now_ms();
    least = std::min(least, count);
  }
}

std::size_t NodeCluster::CountOpenWork() {
  constexpr std::size_t kUnknownBacklog = std::size_t{1} << 32U;  // more than any that a recovery finds
  std::size_t count = caller_.open_count();
  for (const auto& [node, host] : stage_.hosts) {
    const bool runs = host->alive() && !host->paused();
    count += runs ? NodeAt(*host).undecided_in_log().value_or(kUnknownBacklog) : kUnknownBacklog;
  }
  for (const std::string& actor : actors_) {
    const service::ClientRecorder::OpenWork work = OpenWorkOf(actor);
    count += work.is_moving || work.awaits_tool ? 1 : 0;
  }
  return count;
}

service::ClientRecorder::OpenWork NodeCluster::OpenWorkOf(const std::string& actor) {
  const auto& table = stage_.store.table();
  const auto data = machines::ParseData(table.RowAt(machines::DataKey(actor)).value.value_or(""));
  return {.is_moving = IsOpen(machines::DecodeJournal(table.RowAt(machines::JournalKey(actor)))),
          .awaits_tool = data && data->open};
}

std::string NodeCluster::log_failure() const {
  for (const auto& [node, machine] : machines_) {
    if (!machine.disk->failure().empty()) return machine.disk->failure();
  }
  return "";
}

NamedCounts NodeCluster::Summarize() const {
  NamedCounts named = Named(SummaryOf(stage_.world, 0));
  std::map<machines::CallOutcome, std::uint64_t> outcomes;
  for (const CallRecord& record : history()) ++outcomes[record.result.outcome];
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
