#include "impl/cluster/agent_cluster.h"

#include "impl/env/check.h"

namespace kelpie::cluster {

using machines::AgentFactKind;
using machines::ToolClass;

namespace {

constexpr std::int64_t kAgentPivotMs = 300;

// Processes that die often and come back soon: what they left is then met while it still matters.
sim::FaultOptions AgentFaults(const sim::Random& random) {
  sim::FaultOptions faults = sim::Swarm(random, kAgentPivotMs, sim::kRhoPerThousand);
  faults.crash_gap_ms /= 3;
  faults.down_ms_max /= 5;
  return faults;
}

}  // namespace

node::AgentNames NamesOf(const AgentClusterOptions& options) {
  node::AgentNames names;
  for (std::size_t i = 1; i <= options.nodes; ++i) names.nodes.push_back("n" + std::to_string(i));
  for (std::size_t i = 1; i <= options.agents; ++i) names.agents.push_back("a" + std::to_string(i));
  names.tools = {{"search", ToolClass::kIdempotent}, {"book", ToolClass::kQueryable}, {"mail", ToolClass::kOnce}};
  return names;
}

AgentCluster::AgentCluster(AgentClusterOptions options, node::EventSink& sink)
    : options_(std::move(options)),
      names_(NamesOf(options_)),
      stage_(options_.seed,
             sim::With(options_.faults ? *options_.faults : AgentFaults(sim::Random(options_.seed).Split("swarm")),
                       options_.extra_faults),
             names_.nodes),
      emitter_(*this, sink),
      tools_(stage_.world, stage_.network, stage_.random.Split("tools"), emitter_),
      workload_(stage_.world, stage_.random.Split("workload"), {.nodes = names_.nodes, .agents = names_.agents},
                [this](const std::string& node, machines::AgentHostInput input) {
                  stage_.hosts.at(node)->Post([input = std::move(input)](env::Process& process) {
                    static_cast<node::AgentNode&>(process).Take(input);
                  });
                }) {
  IMPL_CHECK(options_.nodes > 0 && options_.agents > 0, "a cluster needs nodes and agents");
  stage_.network.OnLost([this](const env::MessagePtr& message) { Lost(message); });
  stage_.store.OnCommit([this](const store::CommitRecord& commit) { emitter_.witness().Committed(commit); });
  stage_.store.OnDecided([this](const store::Transaction& transaction) { emitter_.BeforeDecision(transaction); },
                         [this](const store::Decision& decision) { Decided(decision); });
}

AgentCluster::~AgentCluster() = default;

void AgentCluster::Lost(const env::MessagePtr& message) {
  if (const auto* request = dynamic_cast<const store::TransactionMessage*>(message.get())) {
    emitter_.Lost(request->body.operation);
  } else if (const auto* of_tool = dynamic_cast<const node::ToolMessageSent*>(message.get())) {
    emitter_.Ended(of_tool->body);
  }
}

void AgentCluster::StartProcess(sim::Host& host) {
  host.Start([this, &host](env::Env& env, std::uint64_t incarnation) {
    machines::AgentOptions machine;
    machine.node = host.node();
    machine.address = host.node() + "/" + std::to_string(incarnation);
    machine.process = incarnation;
    machine.agents = names_.agents;
    machine.tools = names_.tools;
    machine.bug = options_.bug;
    node::AgentNodeHooks hooks;
    hooks.stepped = [this](const machines::AgentOutputs& outputs) { Stepped(outputs); };
    return std::make_unique<node::AgentNode>(machine, env, emitter_, std::move(hooks));
  });
}

bool AgentCluster::IsCalling(const std::string& agent) const {
  return machines::DecodeAgent(RowAt(machines::AgentKey(agent))).intent.call != 0;
}

void AgentCluster::Decided(const store::Decision& decision) {
  emitter_.AfterDecision(decision.transaction, decision.reply);
  outcomes_.Decided(decision.transaction.operation, decision.reply.outcome);
  if (decision.reply.outcome != store::Outcome::kOk) {
    ++summary_.refusals;
    return;
  }
  ++summary_.commits[decision.transaction.label];
  for (const store::Write& write : decision.transaction.writes) {
    if (!write.key.starts_with("transcript/")) continue;
    ++summary_.results[ToString(machines::DecodeEntry(RowAt(write.key))->result)];
  }
  const store::Key& written = decision.transaction.writes.front().key;
  if (written.starts_with("lease/")) summary_.takeovers_in_calls += IsCalling(written.substr(6)) ? 1 : 0;
}

void AgentCluster::Stepped(const machines::AgentOutputs& outputs) {
  workload_.Heard(outputs);
  for (const machines::AgentFact& fact : outputs.facts) {
    summary_.fenced += fact.kind == AgentFactKind::kFenced ? 1 : 0;
    if (fact.kind == AgentFactKind::kReturn) outcomes_.Returned(fact.operation, fact.outcome);
  }
}

void AgentCluster::Crashed(const std::string& node) {
  for (const std::string& agent : names_.agents) {
    const auto lease = machines::DecodeLease(RowAt(machines::LeaseKey(agent)));
    if (lease && lease->holder == node && IsCalling(agent)) ++summary_.crashes_in_calls;
  }
}

AgentSummary AgentCluster::Run() {
  for (auto& [node, host] : stage_.hosts) StartProcess(*host);
  workload_.Start();
  stage_.DriveHosts([this](const std::string& node) { Crashed(node); },
                    [this](sim::Host& host) { StartProcess(host); });
  stage_.world.RunSteps(options_.steps);
  static_cast<WorldSummary&>(summary_) = SummaryOf(stage_.world, emitter_.events());
  summary_.unknown_outcomes = outcomes_.unknown_outcomes();
  summary_.unknown_commits = outcomes_.unknown_commits();
  std::set<std::pair<std::string, std::uint64_t>> calls;
  for (const ToolRun& run : tools_.history()) calls.emplace(run.agent, run.call);
  summary_.tool_runs = tools_.history().size();
  summary_.tool_repeats = summary_.tool_runs - calls.size();
  summary_.tools_silent = tools_.silent();
  summary_.tools_answered_twice = tools_.twice();
  summary_.messages_accepted = workload_.accepted();
  summary_.answers = workload_.answers().size();
  return summary_;
}

void AgentCluster::Settle(std::int64_t ms) {
  workload_.Finish();
  Heal(ms);
}

void AgentCluster::Heal(std::int64_t ms) { stage_.Settle(ms); }

void AgentCluster::PauseAll() {
  for (const auto& [node, host] : stage_.hosts) {
    for (const std::string& agent : names_.agents) {
      host->Post([agent](env::Process& process) {
        static_cast<node::AgentNode&>(process).Take(machines::AgentPauseInput{agent, true});
      });
    }
  }
}

NamedCounts Named(const AgentSummary& s) {
  NamedCounts named = Named(static_cast<const WorldSummary&>(s));
  named.insert(named.end(), {{"fenced", s.fenced},
                             {"refusals", s.refusals},
                             {"unknown_outcomes", s.unknown_outcomes},
                             {"unknown_commits", s.unknown_commits},
                             {"crashes_in_calls", s.crashes_in_calls},
                             {"takeovers_in_calls", s.takeovers_in_calls},
                             {"tool_runs", s.tool_runs},
                             {"tool_repeats", s.tool_repeats},
                             {"tools_silent", s.tools_silent},
                             {"tools_answered_twice", s.tools_answered_twice},
                             {"messages_accepted", s.messages_accepted},
                             {"answers", s.answers}});
  for (const char* result : {"done", "failed", "unknown"}) {
    const auto found = s.results.find(result);
    named.emplace_back(std::string("results_") + result, found == s.results.end() ? 0 : found->second);
  }
  AddCommits(s.commits, machines::AgentAction::kResumeAgent, named);
  return named;
}

}  // namespace kelpie::cluster
