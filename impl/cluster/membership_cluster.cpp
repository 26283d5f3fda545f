#include "impl/cluster/membership_cluster.h"

#include <algorithm>
#include <utility>

#include "impl/env/check.h"
#include "impl/machines/membership/membership_rows.h"
#include "impl/node/membership_node.h"
#include "impl/store/messages.h"

namespace kelpie::cluster {

using machines::MembershipFactKind;

namespace {

node::MembershipNode& AsMembershipNode(env::Process& process) { return static_cast<node::MembershipNode&>(process); }

// More transactions than elsewhere land late, for what an old primary asked for is the danger here; and processes are
// away, or cut off, for long enough to be evicted.
sim::FaultOptions MembershipFaults(const sim::Random& random, const MembershipClusterOptions& options) {
  sim::FaultOptions faults = sim::Swarm(random, options.ttl_ms, options.rho_per_thousand);
  faults.late_per_thousand *= 6;
  faults.late_ms_max = options.ttl_ms;  // while the next primary has not got round to the same yet
  faults.partition_gap_ms /= 2;
  faults.pause_ms_max *= 2;
  faults.down_ms_max *= 2;
  return faults;
}

// Operators want something about as often as sessions are renewed.
MembershipWorkloadOptions MembershipWorkloadFor(const MembershipClusterOptions& options) {
  MembershipWorkloadOptions workload;
  workload.nodes = NamesOf(options);
  workload.ask_gap_ms = std::max<std::int64_t>(1, options.ttl_ms / 25);
  workload.wish_gap_ms = std::max<std::int64_t>(1, options.ttl_ms / 4);
  workload.resign_gap_ms = 3 * options.ttl_ms;
  return workload;
}

}  // namespace

std::vector<std::string> NamesOf(const MembershipClusterOptions& options) {
  std::vector<std::string> names;
  for (std::size_t i = 1; i <= options.nodes; ++i) names.push_back("n" + std::to_string(i));
  return names;
}

MembershipCluster::MembershipCluster(MembershipClusterOptions options, node::EventSink& sink)
    : options_(std::move(options)),
      names_(NamesOf(options_)),
      stage_(options_.seed,
             sim::With(options_.faults ? *options_.faults
                                       : MembershipFaults(sim::Random(options_.seed).Split("swarm"), options_),
                       options_.extra_faults),
             names_),
      emitter_(names_, *this, sink),
      workload_(stage_.world, stage_.random.Split("workload"), MembershipWorkloadFor(options_), Doors()) {
  IMPL_CHECK(options_.nodes > 0, "a cluster needs nodes");
  IMPL_CHECK(stage_.faults.rho_per_thousand == options_.rho_per_thousand, "machines must know the world's rate bound");
  stage_.network.OnLost([this](const env::MessagePtr& message) {
    if (const auto* request = dynamic_cast<const store::TransactionMessage*>(message.get())) {
      emitter_.Lost(request->body.operation);
    }
  });
  stage_.store.OnCommit([this](const store::CommitRecord& commit) { emitter_.witness().Committed(commit); });
  stage_.store.OnDecided([this](const store::Transaction& transaction) { emitter_.BeforeDecision(transaction); },
                         [this](const store::Decision& decision) { Decided(decision); });
}

MembershipCluster::~MembershipCluster() = default;

void MembershipCluster::StartProcess(sim::Host& host) {
  host.Start([this, &host](env::Env& env, std::uint64_t incarnation) {
    const auto own_ttl = options_.node_ttls_ms.find(host.node());
    const std::int64_t ttl_ms = own_ttl == options_.node_ttls_ms.end() ? options_.ttl_ms : own_ttl->second;
    machines::MembershipOptions machine = machines::MembershipOptionsFor(ttl_ms, options_.rho_per_thousand);
    machine.node = host.node();
    machine.nodes = names_;
    machine.process = incarnation;
    machine.is_founder = host.node() == names_.front();
    if (machine.is_founder) machine.cluster = "c1";  // its data were there before the cluster
    machine.is_wanted = workload_.IsWanted(host.node());
    machine.bug = options_.bug;
    return std::make_unique<node::MembershipNode>(
        machine, env, emitter_, [this](const machines::MembershipOutputs& outputs) { Count(outputs); });
  });
}

MembershipDoors MembershipCluster::Doors() {
  const auto post = [this](const std::string& node, sim::Host::Input input) { stage_.Post(node, std::move(input)); };
  MembershipDoors doors;
  doors.wish = [post](const std::string& node, bool is_wanted) {
    post(node, [is_wanted](env::Process& process) { AsMembershipNode(process).Wish(is_wanted); });
  };
  doors.resign = [post](const std::string& node) {
    post(node, [](env::Process& process) { AsMembershipNode(process).Resign(); });
  };
  doors.ask = [this, post](const std::string& node) {
    post(node, [this, node](env::Process& process) { workload_.Answered(node, AsMembershipNode(process).Ask()); });
  };
  return doors;
}

void MembershipCluster::Decided(const store::Decision& decision) {
  emitter_.AfterDecision(decision.transaction, decision.reply);
  const std::string& label = decision.transaction.label;
  if (decision.reply.outcome == store::Outcome::kOk) {
    ++summary_.commits[label];
    return;
  }
  ++summary_.refusals;
  const std::vector<store::Key>& conflicts = decision.reply.conflicts;
  const auto differs = [&](const char* key) { return std::count(conflicts.begin(), conflicts.end(), key) > 0; };
  if (label != "AdmitNode" && label != "NodeLeaveComplete" && label != "MarkNodeFailed") return;
  if (differs(machines::kElectionKey)) {
    ++summary_.late_commands;
  } else if (differs(machines::kViewKey)) {
    ++summary_.stale_commands;
  }
}

void MembershipCluster::Count(const machines::MembershipOutputs& outputs) {
  for (const machines::MembershipFact& fact : outputs.facts) {
    summary_.elections += fact.kind == MembershipFactKind::kLearnElected ? 1 : 0;
    const bool is_unknown = fact.kind == MembershipFactKind::kReturn && fact.outcome == store::Outcome::kUnknown;
    summary_.unknown_outcomes += is_unknown ? 1 : 0;
  }
}

MembershipSummary MembershipCluster::Run() {
  workload_.Start();
  for (auto& [node, host] : stage_.hosts) StartProcess(*host);
  stage_.DriveHosts(
      nullptr, [this](sim::Host& host) { StartProcess(host); },
      [](env::Process& process) { return AsMembershipNode(process).has_session(); });
  stage_.world.RunSteps(options_.steps);
  static_cast<WorldSummary&>(summary_) = SummaryOf(stage_.world, emitter_.events());
  summary_.answers = workload_.answers().size();
  return summary_;
}

void MembershipCluster::Settle(std::int64_t ms) {
  workload_.Finish();
  stage_.Settle(ms);
}

NamedCounts Named(const MembershipSummary& s) {
  NamedCounts named = Named(static_cast<const WorldSummary&>(s));
  named.insert(named.end(), {{"elections", s.elections},
                             {"late_commands", s.late_commands},
                             {"stale_commands", s.stale_commands},
                             {"refusals", s.refusals},
                             {"unknown_outcomes", s.unknown_outcomes},
                             {"answers", s.answers}});
  AddCommits(s.commits, machines::MembershipAction::kDrain, named);
  return named;
}

}  // namespace kelpie::cluster
