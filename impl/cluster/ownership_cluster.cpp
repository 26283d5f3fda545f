#include "impl/cluster/ownership_cluster.h"

#include <algorithm>
#include <utility>

#include "impl/cluster/migration_cluster.h"
#include "impl/env/check.h"
#include "impl/machines/membership/membership_rows.h"
#include "impl/machines/migration/migration_rows.h"
#include "impl/wire/envelope.h"

namespace kelpie::cluster {

namespace {

node::OwnershipNode& AsOwnershipNode(env::Process& process) { return static_cast<node::OwnershipNode&>(process); }

// Processes are away for about as long as a session lives, and many transactions land when their sender has lost it.
sim::FaultOptions OwnershipFaults(const sim::Random& random, const OwnershipClusterOptions& options) {
  sim::FaultOptions faults = sim::Swarm(random, options.ttl_ms, options.rho_per_thousand);
  faults.late_per_thousand *= 2;
  faults.late_ms_max = options.ttl_ms;
  faults.overtaken_ms_max = options.ttl_ms / 2;
  faults.down_ms_max /= 2;
  return faults;
}

MigrationWorkloadOptions CallsFor(const OwnershipClusterOptions& options) {
  const node::MigrationNames names = NamesOf(options);
  MigrationWorkloadOptions workload{.nodes = names.nodes, .actors = names.actors};
  workload.call_gap_ms = std::max<std::int64_t>(1, options.ttl_ms / 25);
  workload.move_gap_ms = std::max<std::int64_t>(1, options.ttl_ms / 6);
  return workload;
}

MembershipWorkloadOptions MembersFor(const OwnershipClusterOptions& options) {
  MembershipWorkloadOptions workload{.nodes = NamesOf(options).nodes};
  workload.wanted_at_first = options.nodes;
  workload.ask_gap_ms = std::max<std::int64_t>(1, options.ttl_ms / 10);
  workload.wish_gap_ms = options.ttl_ms;
  workload.leave_per_thousand = 350;
  workload.resign_gap_ms = 3 * options.ttl_ms;
  return workload;
}

}  // namespace

node::MigrationNames NamesOf(const OwnershipClusterOptions& options) {
  return NamesOf(MigrationClusterOptions{.nodes = options.nodes, .actors = options.actors});
}

OwnershipCluster::OwnershipCluster(OwnershipClusterOptions options, node::EventSink& sink)
    : options_(std::move(options)),
      names_(NamesOf(options_)),
      stage_(options_.seed,
             sim::With(options_.faults ? *options_.faults
                                       : OwnershipFaults(sim::Random(options_.seed).Split("swarm"), options_),
                       options_.extra_faults),
             names_.nodes),
      emitter_(names_, *this, sink),
      calls_(stage_.world, stage_.random.Split("calls"), CallsFor(options_), DoorsOfClients()),
      members_(stage_.world, stage_.random.Split("members"), MembersFor(options_), DoorsOfOperators()) {
  IMPL_CHECK(options_.nodes > 0 && options_.actors > 0, "a cluster needs nodes and actors");
  data_ = options_.data;
  data_.try_emplace(names_.nodes.front(), "c1");  // who founds the cluster has its name
  IMPL_CHECK(stage_.faults.rho_per_thousand == options_.rho_per_thousand, "machines must know the world's rate bound");
  stage_.network.OnLost([this](const env::MessagePtr& message) {
    if (const auto* request = dynamic_cast<const store::TransactionMessage*>(message.get())) {
      emitter_.Lost(request->body.operation);
    }
  });
  stage_.network.Transform(wire::EncodeAndDecode);
  stage_.network.MayCopy([](const env::MessagePtr&) {});
  stage_.store.OnCommit([this](const store::CommitRecord& commit) { emitter_.witness().Committed(commit); });
  stage_.store.OnDecided([this](const store::Transaction& transaction) { BeforeDecision(transaction); },
                         [this](const store::Decision& decision) { Decided(decision); });
}

OwnershipCluster::~OwnershipCluster() = default;

node::OwnershipOptions OwnershipCluster::OptionsOf(const sim::Host& host, std::uint64_t process) const {
  node::OwnershipOptions options;
  options.member = machines::MembershipOptionsFor(options_.ttl_ms, options_.rho_per_thousand);
  options.member.node = host.node();
  options.member.nodes = names_.nodes;
  options.member.process = process;
  options.member.address = host.node() + "/" + std::to_string(process);
  options.member.is_host = true;
  options.member.is_founder = host.node() == names_.nodes.front();
  const auto data = data_.find(host.node());
  if (data != data_.end()) options.member.cluster = data->second;
  options.member.is_wanted = members_.IsWanted(host.node());
  options.member.bug = options_.bug;
  options.actors.node = host.node();
  options.actors.address = options.member.address;
  options.actors.process = process;
  options.actors.actors = names_.actors;
  options.actors.capacity = capacity();
  options.actors.poll_ms = options_.ttl_ms / 3;
  options.actors.bug = options_.bug;
  return options;
}

node::OwnershipNode::Hooks OwnershipCluster::Hooks(const std::string& node) {
  node::OwnershipNode::Hooks hooks;
  hooks.served = [this](const machines::Served& served) { calls_.Ended(served); };
  hooks.keeper_stepped = [this, node](const machines::MembershipOutputs& outputs) {
    if (!outputs.cluster.empty()) data_[node] = outputs.cluster;
    Count(outputs);
  };
  hooks.actors_stepped = [this](const machines::MigrationOutputs& outputs) { Count(outputs); };
  return hooks;
}

void OwnershipCluster::StartProcess(sim::Host& host) {
  host.Start([this, &host](env::Env& env, std::uint64_t incarnation) {
    node::OwnershipObserver& observer = recording_ ? recording_->AddProcess(host.node()) : emitter_;
    return std::make_unique<node::OwnershipNode>(OptionsOf(host, incarnation), env, observer, Hooks(host.node()));
  });
}

MigrationDoors OwnershipCluster::DoorsOfClients() {
  MigrationDoors doors;
  doors.call = [this](const std::string& node, const std::string& actor, std::uint64_t call) {
    stage_.Post(node, [actor, call](env::Process& process) { AsOwnershipNode(process).Call(actor, call); });
  };
  // Whoever wants an actor moved asks the store who decides that.
  doors.move = [this](const std::string&, const std::string& actor, const std::string& target) {
    const std::string primary = machines::DecodeElection(RowAt(machines::kElectionKey)).holder;
    if (primary.empty()) return;
    stage_.Post(primary, [actor, target](env::Process& process) { AsOwnershipNode(process).Move(actor, target); });
  };
  doors.campaign = [](const std::string&) {};  // members elect one of themselves
  return doors;
}

MembershipDoors OwnershipCluster::DoorsOfOperators() {
  MembershipDoors doors;
  doors.wish = [this](const std::string& node, bool is_wanted) {
    stage_.Post(node, [is_wanted](env::Process& process) { AsOwnershipNode(process).Wish(is_wanted); });
  };
  doors.resign = [this](const std::string& node) {
    stage_.Post(node, [](env::Process& process) { AsOwnershipNode(process).Resign(); });
  };
  doors.ask = [this](const std::string& node) {
    stage_.Post(node, [this, node](env::Process& process) { members_.Answered(node, AsOwnershipNode(process).Ask()); });
  };
  return doors;
}

void OwnershipCluster::BeforeDecision(const store::Transaction& transaction) {
  emitter_.BeforeDecision(transaction);
  situation_.clear();
  if (transaction.label != "ClaimActor" && transaction.label != "MoveOwnership") return;
  for (const store::Write& write : transaction.writes) {
    if (!write.key.starts_with("lease/")) continue;
    const auto lease = machines::DecodeLease(RowAt(write.key));
    if (!lease || lease->holder.empty()) return;
    const auto holder = machines::DecodeProcess(RowAt(machines::ProcessKey(lease->holder)));
    const bool is_leaving =
        machines::DecodeMember(RowAt(machines::MemberKey(lease->holder))).state == machines::MemberState::kLeaving;
    if (transaction.label == "ClaimActor" && holder.incarnation == lease->incarnation) situation_ = "takeover";
    if (transaction.label == "MoveOwnership" && is_leaving) situation_ = "departure";
  }
}

void OwnershipCluster::Decided(const store::Decision& decision) {
  emitter_.AfterDecision(decision.transaction, decision.reply);
  outcomes_.Decided(decision.transaction.operation, decision.reply.outcome);
  if (decision.reply.outcome != store::Outcome::kOk) {
    ++summary_.refusals;
    return;
  }
  ++summary_.commits[decision.transaction.label];
  summary_.takeovers += situation_ == "takeover" ? 1 : 0;
  summary_.departures += situation_ == "departure" ? 1 : 0;
}

template <typename Outputs>
void OwnershipCluster::Count(const Outputs& outputs) {
  for (const auto& fact : outputs.facts) {
    using Kind = std::decay_t<decltype(fact.kind)>;
    if (fact.kind == Kind::kReturn) outcomes_.Returned(fact.operation, fact.outcome);
    if constexpr (requires { Kind::kFenced; }) summary_.fenced += fact.kind == Kind::kFenced ? 1 : 0;
    if constexpr (requires { Kind::kLearnElected; }) summary_.elections += fact.kind == Kind::kLearnElected ? 1 : 0;
  }
}

void OwnershipCluster::Crashed(const std::string& node) {
  const bool is_in_migration = std::any_of(names_.actors.begin(), names_.actors.end(), [&](const std::string& actor) {
    const machines::JournalRow journal = machines::DecodeJournal(RowAt(machines::JournalKey(actor)));
    return IsOpen(journal) && (journal.source == node || journal.target == node);
  });
  summary_.crashes_in_migration += is_in_migration ? 1 : 0;
}

OwnershipSummary OwnershipCluster::Run() {
  emitter_.Begin();
  members_.Start();
  calls_.Start();
  for (auto& [node, host] : stage_.hosts) StartProcess(*host);
  stage_.DriveHosts([this](const std::string& node) { Crashed(node); }, [this](sim::Host& host) { StartProcess(host); },
                    [](env::Process& process) { return AsOwnershipNode(process).has_session(); });
  stage_.world.RunSteps(options_.steps);
  Conclude(stage_.world, emitter_.events(), outcomes_, calls_, summary_);
  return summary_;
}

std::vector<node::RecordFile> OwnershipCluster::Record() {
  const wire::RecordStart start{.clock = "simulator",
                                .cluster = {"c1", names_.nodes, names_.actors},
                                .capacity = capacity(),
                                .ttl_ms = options_.ttl_ms,
                                .rho_per_thousand = options_.rho_per_thousand};
  const RunRecording& recording = recording_.emplace(start, stage_);
  Run();
  return recording.files();
}

void OwnershipCluster::Settle(std::int64_t ms) {
  calls_.Finish();
  members_.Finish();
  stage_.Settle(ms);
}

NamedCounts Named(const OwnershipSummary& s) {
  NamedCounts named = Named(static_cast<const WorldSummary&>(s));
  named.insert(named.end(), {{"elections", s.elections},
                             {"takeovers", s.takeovers},
                             {"departures", s.departures},
                             {"fenced", s.fenced},
                             {"refusals", s.refusals},
                             {"unknown_outcomes", s.unknown_outcomes},
                             {"unknown_commits", s.unknown_commits},
                             {"crashes_in_migration", s.crashes_in_migration},
                             {"calls", s.calls},
                             {"calls_served", s.calls_served},
                             {"calls_refused", s.calls_refused}});
  AddCommits(s.commits, machines::MembershipAction::kDrain, named);
  AddCommits(s.commits, machines::MigrationAction::kReleaseActor, named);
  // Here a process opens a session, and its members elect the primary, by steps of membership.
  std::erase_if(named, [](const auto& count) { return count.first == "NodeRestart"; });
  const auto second =
      std::find_if(named.rbegin(), named.rend(), [](const auto& count) { return count.first == "ElectPrimary"; });
  named.erase(std::next(second).base());
  return named;
}

}  // namespace kelpie::cluster
