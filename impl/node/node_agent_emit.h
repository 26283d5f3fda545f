// The events of KelpieNodeAgents in a run of nodes. An agent is an actor that asks for a tool at some time in the run.
//
//   emitter.Activated("n1", "agent:bob");
//   emitter.Committed("n1", steps_of_the_commit);
//   emitter.Fact(tag, tool_fact);
#pragma once

#include <set>
#include <string>
#include <vector>

#include "impl/machines/node/node_types.h"
#include "impl/node/step_list.h"

namespace kelpie::node {

inline constexpr const char* kNodeAgentsSpec = "KelpieNodeAgents";

class NodeAgentEmitter {
 public:
  // Requires: agents and writer outlive the emitter.
  NodeAgentEmitter(const std::set<std::string>& agents, EventWriter& writer) : agents_(agents), writer_(writer) {}

  // Both are steps of the store, and nothing for an actor that is no agent.
  void Activated(const std::string& node, const std::string& actor);
  void Committed(const std::string& node, const std::vector<machines::CallFact>& facts);
  // Requires: the fact is about a request to a tool or about its reply.
  void Fact(const Tag& tag, const machines::CallFact& fact);

 private:
  const std::set<std::string>& agents_;
  EventWriter& writer_;
};

}  // namespace kelpie::node
