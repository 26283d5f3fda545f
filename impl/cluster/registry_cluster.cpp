#include "impl/cluster/registry_cluster.h"

#include <algorithm>
#include <utility>

#include "impl/env/check.h"
#include "impl/machines/registry/registry_rows.h"

namespace kelpie::cluster {

using machines::RegistryAction;
using machines::RegistryFactKind;

namespace {

node::RegistryNode& AsRegistryNode(env::Process& process) { return static_cast<node::RegistryNode&>(process); }

// Processes die often and come back soon, but pauses are long: a slow node is then taken for dead.
sim::FaultOptions RegistryFaults(const sim::Random& random, const machines::RegistryOptions& machine) {
  sim::FaultOptions faults = sim::Swarm(random, machine.ttl_ms, machine.rho_per_thousand);
  faults.pivot_ms = 2 * machine.ttl_ms;
  faults.down_ms_max /= 2;
  return faults;
}

// `ms` is the duration at the default TTL.
std::int64_t ScaledToTtl(std::int64_t ms, const RegistryClusterOptions& options) {
  return std::max<std::int64_t>(1, ms * options.ttl_ms / machines::RegistryOptions{}.ttl_ms);
}

RegistryWorkloadOptions RegistryWorkloadFor(const RegistryClusterOptions& options,
                                            const machines::RegistryOptions& machine) {
  RegistryWorkloadOptions workload{.nodes = machine.nodes, .actors = machine.actors};
  for (std::int64_t* ms : {&workload.call_gap_ms, &workload.drain_gap_ms, &workload.pardon_gap_ms}) {
    *ms = ScaledToTtl(*ms, options);
  }
  // Some runs have clients with a long memory.
  if (options.seed % 16 == 15) workload.again_gap_ms = ScaledToTtl(200, options);
  return workload;
}

}  // namespace

machines::RegistryOptions MachineOptions(const RegistryClusterOptions& options) {
  machines::RegistryOptions machine;
  for (std::size_t i = 1; i <= options.nodes; ++i) machine.nodes.push_back("n" + std::to_string(i));
  for (std::size_t i = 1; i <= options.actors; ++i) machine.actors.push_back("a" + std::to_string(i));
  machine.capacity = std::max<std::size_t>(2, (2 * options.actors + options.nodes - 1) / options.nodes);
  if (options.seed % 2 == 1) machine.mailbox_size = 1;  // it is full more often, and never has an order
  machine.bug = options.bug;
  machine.rho_per_thousand = options.rho_per_thousand;
  for (std::int64_t* ms : {&machine.ttl_ms, &machine.reply_timeout_ms, &machine.call_timeout_ms, &machine.retry_ms,
                           &machine.work_ms, &machine.idle_ms}) {
    *ms = ScaledToTtl(*ms, options);
  }
  return machine;
}

RegistryCluster::RegistryCluster(RegistryClusterOptions options, node::EventSink& sink)
    : options_(std::move(options)),
      machine_(MachineOptions(options_)),
      stage_(options_.seed,
             sim::With(options_.faults ? *options_.faults
                                       : RegistryFaults(sim::Random(options_.seed).Split("swarm"), machine_),
                       options_.extra_faults),
             machine_.nodes),
      emitter_(machine_, *this, sink),
      workload_(stage_.world, stage_.random.Split("workload"), RegistryWorkloadFor(options_, machine_), Doors()) {
  IMPL_CHECK(options_.nodes > 0 && options_.actors > 0, "a cluster needs nodes and actors");
  stage_.network.OnLost([this](const env::MessagePtr& message) {
    if (const auto* request = dynamic_cast<const store::TransactionMessage*>(message.get())) {
      emitter_.Lost(request->body.operation);
    } else if (const auto* rows = dynamic_cast<const store::ReadReplyMessage*>(message.get())) {
      emitter_.Over(rows->body.operation);
    }
  });
  stage_.network.MayCopy([](const env::MessagePtr&) {});
  stage_.store.OnCommit([this](const store::CommitRecord& commit) { emitter_.witness().Committed(commit); });
  stage_.store.OnDecided([this](const store::Transaction& transaction) { emitter_.BeforeDecision(transaction); },
                         [this](const store::Decision& decision) { Decided(decision); });
  stage_.store.OnRead([this](const store::ReadRequest& read) { emitter_.Answering(read); });
}

RegistryCluster::~RegistryCluster() = default;

void RegistryCluster::StartProcess(sim::Host& host) {
  host.Start([this, &host](env::Env& env, std::uint64_t incarnation) {
    machines::RegistryOptions machine = machine_;
    machine.node = host.node();
    machine.address = host.node() + "/" + std::to_string(incarnation);
    machine.process = incarnation;
    // Nodes of one cluster that disagree about who should have an actor: a rolling change of the configuration.
    const auto place = std::find(machine.nodes.begin(), machine.nodes.end(), machine.node) - machine.nodes.begin();
    machine.strategy = static_cast<machines::PlacementStrategy>(place % 3);
    node::RegistryNodeHooks hooks;
    hooks.ended = [this](const machines::CallEnd& end) { workload_.Ended(end); };
    hooks.stepped = [this](const machines::RegistryOutputs& outputs) { Count(outputs); };
    return std::make_unique<node::RegistryNode>(machine, env, emitter_, std::move(hooks));
  });
}

RegistryDoors RegistryCluster::Doors() {
  const auto post = [this](const std::string& node, sim::Host::Input input) { stage_.Post(node, std::move(input)); };
  RegistryDoors doors;
  doors.call = [post](const std::string& node, const std::string& actor, std::uint64_t message,
                      std::uint64_t failures) {
    post(node, [=](env::Process& process) { AsRegistryNode(process).Call(actor, message, failures); });
  };
  doors.pardon = [post](const std::string& node, const std::string& actor) {
    post(node, [actor](env::Process& process) { AsRegistryNode(process).Pardon(actor); });
  };
  doors.drain = [this](const std::string& node) { Drain(node); };
  return doors;
}

// A new process takes the place of the drained one, after some time to give back what it has.
void RegistryCluster::Drain(const std::string& node) {
  sim::Host& host = *stage_.hosts.at(node);
  if (!host.alive() || host.paused()) return;
  ++summary_.drains;
  host.Post([](env::Process& process) { AsRegistryNode(process).Drain(); });
  ReplaceSoon(host, host.incarnation());
}

void RegistryCluster::ReplaceSoon(sim::Host& host, std::uint64_t incarnation) {
  stage_.world.Schedule(stage_.world.now_ms() + ScaledToTtl(200, options_), [this, &host, incarnation] {
    if (host.incarnation() != incarnation || !host.alive()) return;  // it has died by itself
    if (host.paused()) return ReplaceSoon(host, incarnation);
    host.Crash();
    StartProcess(host);
  });
}

void RegistryCluster::Decided(const store::Decision& decision) {
  emitter_.AfterDecision(decision.transaction, decision.reply);
  if (decision.reply.outcome != store::Outcome::kOk) {
    ++summary_.refusals;
    return;
  }
  ++summary_.commits[decision.transaction.label];
  if (decision.transaction.label != ToString(RegistryAction::kEvict)) return;
  // The last write is the seat of who was evicted.
  const std::string evicted = decision.transaction.writes.back().key.substr(machines::SeatKey("").size());
  summary_.false_suspicions += stage_.hosts.at(evicted)->alive() ? 1 : 0;
}

void RegistryCluster::Count(const machines::RegistryOutputs& outputs) {
  for (const machines::RegistryFact& fact : outputs.facts) {
    summary_.fenced += fact.kind == RegistryFactKind::kFenced ? 1 : 0;
    summary_.unknown_outcomes +=
        fact.kind == RegistryFactKind::kReturn && fact.outcome == store::Outcome::kUnknown ? 1 : 0;
    summary_.stale_routes += fact.kind == RegistryFactKind::kLearned && fact.answer.kind == machines::AnswerKind::kGone;
    if (fact.kind != RegistryFactKind::kActivating) continue;
    std::string& last = last_at_[fact.actor];
    summary_.moves += !last.empty() && last != fact.entry.node ? 1 : 0;
    last = fact.entry.node;
  }
}

RegistrySummary RegistryCluster::Run() {
  for (auto& [node, host] : stage_.hosts) StartProcess(*host);
  workload_.Start();
  stage_.DriveHosts(nullptr, [this](sim::Host& host) { StartProcess(host); });
  stage_.world.RunSteps(options_.steps);
  emitter_.Finish();
  static_cast<WorldSummary&>(summary_) = SummaryOf(stage_.world, emitter_.events());
  for (const PlacedCall& call : workload_.calls()) {
    ++summary_.calls;
    summary_.calls_done += call.is_done ? 1 : 0;
  }
  return summary_;
}

void RegistryCluster::Settle(std::int64_t ms) {
  workload_.Finish();
  stage_.Settle(ms);
}

NamedCounts Named(const RegistrySummary& s) {
  NamedCounts named = Named(static_cast<const WorldSummary&>(s));
  named.insert(named.end(), {{"copied", s.faults.copied},
                             {"false_suspicions", s.false_suspicions},
                             {"moves", s.moves},
                             {"fenced", s.fenced},
                             {"stale_routes", s.stale_routes},
                             {"unknown_outcomes", s.unknown_outcomes},
                             {"refusals", s.refusals},
                             {"drains", s.drains},
                             {"calls", s.calls},
                             {"calls_done", s.calls_done}});
  AddCommits(s.commits, RegistryAction::kPardon, named);
  return named;
}

}  // namespace kelpie::cluster
