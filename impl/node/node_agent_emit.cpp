#include "impl/node/node_agent_emit.h"

#include "impl/node/lease_terms.h"

namespace kelpie::node {
namespace {

NamedValues AgentAt(const std::string& node, const std::string& actor, NamedValues more = {}) {
  more.insert(more.begin(), {{"n", NodeTerm(node)}, {"a", ActorTerm(actor)}});
  return more;
}

trace::Value ToolClassTerm(actors::ToolClass kind) {
  if (kind == actors::ToolClass::kOnce) return trace::Value::String("once");
  return trace::Value::String(kind == actors::ToolClass::kQueryable ? "queryable" : "idempotent");
}

}  // namespace

void NodeAgentEmitter::Activated(const std::string& node, const std::string& actor) {
  if (!agents_.contains(actor)) return;
  StepList steps(kNodeAgentsSpec);
  for (const char* action : {"StopAgent", "Agent!StartAgent", "Agent!CompleteStartup"})
    steps.Add(action, AgentAt(node, actor));
  steps.Write(writer_, kStoreTag);
}

void NodeAgentEmitter::Committed(const std::string& node, const std::vector<machines::CallFact>& facts) {
  using Kind = machines::CallFactKind;
  StepList steps(kNodeAgentsSpec);
  for (auto fact = facts.begin(); fact != facts.end() && agents_.contains(fact->actor); ++fact) {
    const std::string& actor = fact->actor;
    if (fact->kind == Kind::kAdopt) {
      steps.Add("Agent!AdoptIntent", AgentAt(node, actor));
    } else if (fact->kind == Kind::kIntend) {
      steps.Add("Agent!CommitIntent", AgentAt(node, actor, {{"tool", ToolClassTerm(fact->tool)}}));
    } else {
      const trace::Value result = trace::Value::String(fact->is_known ? "done" : "unknown");
      if (fact->kind == Kind::kResume) steps.Add("Agent!CommitResult", AgentAt(node, actor, {{"result", result}}));
      if (fact->kind == Kind::kExecute) steps.Add("Agent!EnqueueMessage", {{"a", ActorTerm(actor)}});
      const auto next = std::next(fact);
      if (next == facts.end() || next->kind != Kind::kIntend) steps.Add("Agent!CommitAnswer", AgentAt(node, actor));
    }
  }
  steps.Write(writer_, kStoreTag);
}

void NodeAgentEmitter::Fact(const Tag& tag, const machines::CallFact& fact) {
  using Kind = machines::CallFactKind;
  if (writer_.IsReplaced(tag)) return;
  StepList steps(kNodeAgentsSpec);
  if (fact.kind == Kind::kCallTool || fact.kind == Kind::kQueryTool) {
    steps.Add(fact.kind == Kind::kCallTool ? "Agent!CallTool" : "Agent!QueryTool", AgentAt(tag.first, fact.actor));
  } else {
    const NamedValues reply = AgentAt(tag.first, fact.actor, {{"attempt", Count(fact.attempt)}});
    const bool is_done = fact.kind == Kind::kToolDone;
    steps.Add(is_done ? "ToolIsDone" : "ToolHasNone", reply);
    steps.Add(is_done ? "Agent!ReceiveResult" : "Agent!ReceiveAbsence", reply);
    steps.Add("DropReply", reply);
  }
  steps.Write(writer_, tag);
}

}  // namespace kelpie::node
