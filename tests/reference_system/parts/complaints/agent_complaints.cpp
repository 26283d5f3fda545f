#include "impl/cluster/agent_cluster.h"

#include <map>
#include <set>
#include <utility>

#include "tests/reference_system/parts/complaints/complaints.h"

namespace kelpie::impl_test {

using cluster::AgentCluster;
using machines::AgentAnswer;
using machines::IterationResult;

namespace {

// The iterations of one agent, as its users were told of them: every number is that of one result or of one answer.
std::string ComplaintOfUsers(const std::string& agent, const std::map<std::uint64_t, AgentAnswer>& answers,
                             const std::map<std::uint64_t, std::set<std::string>>& runs) {
  std::uint64_t next = 1;  // iteration
  for (std::uint64_t message = 1; answers.contains(message); ++message) {
    const AgentAnswer& answer = answers.at(message);
    for (const machines::TranscriptEntry& entry : answer.seen) {
      const std::string call = agent + ", call " + std::to_string(entry.iteration);
      if (entry.iteration != next++) return call + " is not in its place";
      const auto run = runs.find(entry.iteration);
      if (entry.result == IterationResult::kDone && run == runs.end())
        return call + " never ran and is said to be done";
      if (entry.result == IterationResult::kFailed && run != runs.end())
        return call + " ran and is said to have failed";
      if (run != runs.end() && run->second != std::set<std::string>{entry.tool}) return call + " ran with another tool";
    }
    if (answer.iteration != next++) return agent + ", message " + std::to_string(message) + ": an iteration is missing";
    if (runs.contains(answer.iteration)) return agent + " called a tool in the iteration that answered";
  }
  return "";
}

// Where nobody fails any more, a call that may be made again, or asked for, has a result, but for a few.
std::string ComplaintAboutTools(const AgentCluster& cluster, std::size_t healed) {
  std::set<std::pair<std::string, std::uint64_t>> heard;             // agent, message
  std::map<std::string, std::pair<std::size_t, std::size_t>> calls;  // by tool: of these, without a result
  for (std::size_t i = healed; i < cluster.workload().answers().size(); ++i) {
    const AgentAnswer& answer = cluster.workload().answers()[i];
    if (!heard.emplace(answer.agent, answer.message).second) continue;
    for (const machines::TranscriptEntry& entry : answer.seen) {
      ++calls[entry.tool].first;
      calls[entry.tool].second += entry.result == IterationResult::kUnknown ? 1 : 0;
    }
  }
  for (const auto& [tool, counts] : calls) {
    if (tool != "mail" && counts.second * 10 > counts.first + 10) return "calls of " + tool + " are given up";
  }
  return "";
}

// An operator pauses every agent, and looks whether it is paused. Others let them go on again.
std::string ComplaintAboutPauses(AgentCluster& cluster) {
  std::set<std::string> paused;
  for (int asked = 0; asked < 30; ++asked) {
    cluster.PauseAll();
    cluster.Settle(100);
    for (const std::string& agent : cluster.names().agents) {
      if (machines::DecodeAgent(cluster.store().table().RowAt(machines::AgentKey(agent))).is_paused) {
        paused.insert(agent);
      }
    }
  }
  return paused.size() == cluster.names().agents.size() ? "" : "there is an agent that cannot be paused";
}

}  // namespace

// Empty: users can rely on it.
std::string ComplaintAboutAgents(std::uint64_t seed, machines::Bug bug) {
  node::VectorSink sink;
  AgentCluster cluster(OptionsFor<cluster::AgentClusterOptions>(seed, bug), sink);
  cluster.Run();
  cluster.Heal(3'000);
  const std::size_t answered = cluster.workload().answers().size();
  const std::uint64_t posted = cluster.workload().posted();
  const std::uint64_t accepted = cluster.workload().accepted();
  cluster.Heal(5'000);
  const std::uint64_t posted_since = cluster.workload().posted() - posted;
  const std::uint64_t accepted_since = cluster.workload().accepted() - accepted;
  cluster.Settle(20'000);
  std::map<std::string, std::map<std::uint64_t, std::set<std::string>>> runs;
  std::set<std::pair<std::string, std::uint64_t>> mails;
  for (const cluster::ToolRun& run : cluster.tools().history()) {
    runs[run.agent][run.call].insert(run.tool);
    if (run.tool == "mail" && !mails.emplace(run.agent, run.call).second) {
      return run.agent + " sent the mail of call " + std::to_string(run.call) + " twice";
    }
  }
  std::map<std::string, std::map<std::uint64_t, AgentAnswer>> answers;
  for (const AgentAnswer& answer : cluster.workload().answers()) {
    const auto [known, is_new] = answers[answer.agent].emplace(answer.message, answer);
    if (!is_new && !(known->second == answer)) {
      return answer.agent + ", message " + std::to_string(answer.message) + ": two answers";
    }
  }
  for (const std::string& agent : cluster.names().agents) {
    if (std::string complaint = ComplaintOfUsers(agent, answers[agent], runs[agent]); !complaint.empty())
      return complaint;
  }
  if (cluster.workload().accepted() == 0) return "nobody's message is ever accepted";
  if (!cluster.workload().unanswered().empty()) {
    const auto& [agent, message] = *cluster.workload().unanswered().begin();
    return agent + ", message " + std::to_string(message) + ": accepted and never answered";
  }
  if (accepted_since * 10 < posted_since * 6) return "most messages are not accepted any more";
  const std::string complaint = ComplaintAboutTools(cluster, answered);
  return complaint.empty() ? ComplaintAboutPauses(cluster) : complaint;
}

}  // namespace kelpie::impl_test
