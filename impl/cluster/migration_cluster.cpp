#include "impl/cluster/migration_cluster.h"

#include <utility>

#include "impl/env/check.h"
#include "impl/machines/membership/membership_rows.h"
#include "impl/machines/migration/migration_rows.h"

namespace kelpie::cluster {

using machines::MigrationFactKind;

namespace {

constexpr std::int64_t kMigrationPivotMs = 400;

node::MigrationNode& AsMigrationNode(env::Process& process) { return static_cast<node::MigrationNode&>(process); }

// Processes that come back soon and die often: what they left is then met while it still matters.
sim::FaultOptions MigrationFaults(const sim::Random& random) {
  sim::FaultOptions faults = sim::Swarm(random, kMigrationPivotMs, sim::kRhoPerThousand);
  faults.crash_gap_ms /= 2;
  faults.down_ms_max /= 4;
  return faults;
}

}  // namespace

node::MigrationNames NamesOf(const MigrationClusterOptions& options) {
  node::MigrationNames names;
  for (std::size_t i = 1; i <= options.nodes; ++i) names.nodes.push_back("n" + std::to_string(i));
  for (std::size_t i = 1; i <= options.actors; ++i) names.actors.push_back("a" + std::to_string(i));
  return names;
}

MigrationCluster::MigrationCluster(MigrationClusterOptions options, node::EventSink& sink)
    : options_(std::move(options)),
      names_(NamesOf(options_)),
      stage_(options_.seed,
             sim::With(options_.faults ? *options_.faults : MigrationFaults(sim::Random(options_.seed).Split("swarm")),
                       options_.extra_faults),
             names_.nodes),
      emitter_(*this, sink),
      workload_(stage_.world, stage_.random.Split("workload"), {.nodes = names_.nodes, .actors = names_.actors},
                Doors()) {
  IMPL_CHECK(options_.nodes > 0 && options_.actors > 0, "a cluster needs nodes and actors");
  stage_.network.OnLost([this](const env::MessagePtr& message) {
    if (const auto* request = dynamic_cast<const store::TransactionMessage*>(message.get())) {
      emitter_.Lost(request->body.operation);
    }
  });
  stage_.network.MayCopy([](const env::MessagePtr&) {});
  stage_.store.OnCommit([this](const store::CommitRecord& commit) { emitter_.witness().Committed(commit); });
  stage_.store.OnDecided([this](const store::Transaction& transaction) { emitter_.BeforeDecision(transaction); },
                         [this](const store::Decision& decision) { Decided(decision); });
}

MigrationCluster::~MigrationCluster() = default;

void MigrationCluster::StartProcess(sim::Host& host) {
  host.Start([this, &host](env::Env& env, std::uint64_t incarnation) {
    machines::MigrationOptions machine;
    machine.node = host.node();
    machine.address = host.node() + "/" + std::to_string(incarnation);
    machine.process = incarnation;
    machine.actors = names_.actors;
    machine.bug = options_.bug;
    node::MigrationNode::Hooks hooks;
    hooks.served = [this](const machines::Served& served) { workload_.Ended(served); };
    hooks.keeper_stepped = [this](const machines::MigrationOutputs& outputs) { Count(outputs); };
    hooks.actors_stepped = hooks.keeper_stepped;
    return std::make_unique<node::MigrationNode>(machine, env, emitter_, std::move(hooks));
  });
}

MigrationDoors MigrationCluster::Doors() {
  const auto post = [this](const std::string& node, sim::Host::Input input) { stage_.Post(node, std::move(input)); };
  MigrationDoors doors;
  doors.call = [post](const std::string& node, const std::string& actor, std::uint64_t call) {
    post(node, [actor, call](env::Process& process) { AsMigrationNode(process).Call(actor, call); });
  };
  doors.move = [post](const std::string& node, const std::string& actor, const std::string& target) {
    post(node, [actor, target](env::Process& process) { AsMigrationNode(process).Move(actor, target); });
  };
  doors.campaign = [post](const std::string& node) {
    post(node, [](env::Process& process) { AsMigrationNode(process).Campaign(); });
  };
  return doors;
}

void MigrationCluster::Decided(const store::Decision& decision) {
  emitter_.AfterDecision(decision.transaction, decision.reply);
  outcomes_.Decided(decision.transaction.operation, decision.reply.outcome);
  if (decision.reply.outcome != store::Outcome::kOk) {
    ++summary_.refusals;
    return;
  }
  ++summary_.commits[decision.transaction.label];
}

void MigrationCluster::Count(const machines::MigrationOutputs& outputs) {
  summary_.orders += outputs.orders.size();
  for (const machines::MigrationFact& fact : outputs.facts) {
    summary_.fenced += fact.kind == MigrationFactKind::kFenced ? 1 : 0;
    if (fact.kind == MigrationFactKind::kReturn) outcomes_.Returned(fact.operation, fact.outcome);
  }
}

void MigrationCluster::Crashed(const std::string& node) {
  bool is_in_migration = false;
  for (const std::string& actor : names_.actors) {
    const machines::JournalRow journal = machines::DecodeJournal(RowAt(machines::JournalKey(actor)));
    if (!IsOpen(journal)) continue;
    is_in_migration = is_in_migration || journal.source == node || journal.target == node;
    const std::string phase = machines::ToString(journal.phase);
    if (journal.source == node) ++summary_.crashes_by_phase[phase + " source"];
    if (journal.target == node) ++summary_.crashes_by_phase[phase + " target"];
    if (machines::DecodeElection(RowAt(machines::kElectionKey)).holder == node) {
      ++summary_.crashes_by_phase[phase + " primary"];
    }
  }
  summary_.crashes_in_migration += is_in_migration ? 1 : 0;
}

MigrationSummary MigrationCluster::Run() {
  for (auto& [node, host] : stage_.hosts) StartProcess(*host);
  workload_.Start();
  stage_.DriveHosts([this](const std::string& node) { Crashed(node); },
                    [this](sim::Host& host) { StartProcess(host); });
  stage_.world.RunSteps(options_.steps);
  Conclude(stage_.world, emitter_.events(), outcomes_, workload_, summary_);
  return summary_;
}

void MigrationCluster::Settle(std::int64_t ms) {
  workload_.Finish();
  stage_.Settle(ms);
}

void MigrationCluster::Move(const std::string& actor, const std::string& target) {
  for (const std::string& node : names_.nodes) Doors().move(node, actor, target);
}

NamedCounts Named(const MigrationSummary& s) {
  NamedCounts named = Named(static_cast<const WorldSummary&>(s));
  named.insert(named.end(), {{"copied", s.faults.copied},
                             {"fenced", s.fenced},
                             {"refusals", s.refusals},
                             {"unknown_outcomes", s.unknown_outcomes},
                             {"unknown_commits", s.unknown_commits},
                             {"crashes_in_migration", s.crashes_in_migration},
                             {"orders", s.orders},
                             {"calls", s.calls},
                             {"calls_served", s.calls_served},
                             {"calls_refused", s.calls_refused}});
  AddCommits(s.commits, machines::MigrationAction::kCloseSuperseded, named);
  return named;
}

}  // namespace kelpie::cluster
