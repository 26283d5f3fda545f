// Nodes that run agents, a store, tools, users and operators, in one simulated world.
//
//   VectorSink sink;
//   AgentCluster cluster({.seed = 7, .steps = 3000}, sink);
//   AgentSummary summary = cluster.Run();
//
// Processes pause, die and come back between intent, call, result and checkpoint; agents are taken over from processes
// that are alive; tools answer late, twice or never. One thread. The seed and the options determine every byte.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "impl/cluster/agent_workload.h"
#include "impl/cluster/outcome_book.h"
#include "impl/cluster/stage.h"
#include "impl/cluster/tool_service.h"
#include "impl/cluster/world_summary.h"
#include "impl/node/agent_node.h"

namespace kelpie::cluster {

struct AgentClusterOptions {
  std::uint64_t seed = 1;
  std::uint64_t steps = 3000;  // the run ends at the first moment with at least so many
  std::size_t nodes = 3;
  std::size_t agents = 3;
  machines::Bug bug = machines::Bug::kNone;
  std::optional<sim::FaultOptions> faults;  // none: drawn from the seed (sim::Swarm)
  sim::ExtraFaults extra_faults;            // in addition to those
};

struct AgentSummary : WorldSummary {
  std::map<std::string, std::uint64_t> commits;  // by action of the specification
  std::uint64_t fenced = 0;
  std::uint64_t refusals = 0;
  std::uint64_t unknown_outcomes = 0;
  std::uint64_t unknown_commits = 0;   // of these, committed all the same, before or after
  std::uint64_t crashes_in_calls = 0;  // of a process whose agent had an intent without a result
  std::uint64_t takeovers_in_calls = 0;
  std::map<std::string, std::uint64_t> results;  // that agents were told
  std::uint64_t tool_runs = 0;
  std::uint64_t tool_repeats = 0;  // of these, of a call that had run before
  std::uint64_t tools_silent = 0;
  std::uint64_t tools_answered_twice = 0;
  std::uint64_t messages_accepted = 0;
  std::uint64_t answers = 0;  // told, also a second time
  friend bool operator==(const AgentSummary&, const AgentSummary&) = default;
};
[[nodiscard]] NamedCounts Named(const AgentSummary& summary);

// n1.., a1.., and a tool of each class: the names of the run.
[[nodiscard]] node::AgentNames NamesOf(const AgentClusterOptions& options);

class AgentCluster final : private node::AgentView {
 public:
  AgentCluster(AgentClusterOptions options, node::EventSink& sink);
  ~AgentCluster() override;

  AgentSummary Run();
  // Behind Run: no more faults of processes, and the world goes on for so long.
  void Heal(std::int64_t ms);
  // The same without wishes and new messages.
  void Settle(std::int64_t ms);
  // An operator asks every node that runs one of the agents to pause it.
  void PauseAll();

  [[nodiscard]] const AgentWorkload& workload() const { return workload_; }
  [[nodiscard]] const ToolService& tools() const { return tools_; }
  [[nodiscard]] store::SimStore& store() { return stage_.store; }
  [[nodiscard]] sim::World& world() { return stage_.world; }
  [[nodiscard]] const node::AgentNames& names() const { return names_; }

 private:
  [[nodiscard]] std::int64_t TrueMs() const override { return stage_.world.now_ms(); }
  [[nodiscard]] store::Row RowAt(const store::Key& key) const override { return stage_.store.table().RowAt(key); }

  void StartProcess(sim::Host& host);
  void Lost(const env::MessagePtr& message);
  void Crashed(const std::string& node);
  void Decided(const store::Decision& decision);
  void Stepped(const machines::AgentOutputs& outputs);
  [[nodiscard]] bool IsCalling(const std::string& agent) const;

  AgentClusterOptions options_;
  node::AgentNames names_;
  Stage stage_;
  node::AgentEmitter emitter_;
  ToolService tools_;
  AgentWorkload workload_;
  AgentSummary summary_;
  OutcomeBook outcomes_;
};

}  // namespace kelpie::cluster
