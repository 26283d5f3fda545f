// The events of KelpieNodeRules in a run of nodes: what a process does, and its clock at that moment.
//
//   emitter.Fact(tag, fact);
//   emitter.Committed(node, request);   // about an actor that calls tools
//
// A process that has a successor is left out. So are steps and tool requests in records that lack their digests.
#pragma once

#include <map>
#include <string>

#include "impl/machines/node/node_types.h"
#include "impl/node/emit.h"
#include "impl/node/step_list.h"

namespace kelpie::node {

inline constexpr const char* kNodeRulesSpec = "KelpieNodeRules";

class NodeRuleEmitter {
 public:
  // Requires: the arguments outlive the emitter.
  NodeRuleEmitter(const WorldView& view, EventWriter& writer) : view_(view), writer_(writer) {}

  void Fact(const Tag& tag, const machines::MembershipFact& fact);
  void Fact(const Tag& tag, const machines::CallFact& fact);
  void Request(const Tag& tag, const machines::MigrationRequest& request);
  // Requires: the view has the rows after the commit.
  void Committed(const std::string& node, const machines::MigrationRequest& request);

 private:
  void Write(const Tag& tag, const char* action, NamedValues args);
  // Adds the node and the reading of its clock to the arguments.
  void WriteTimed(const Tag& tag, const char* action, NamedValues args = {});

  const WorldView& view_;
  EventWriter& writer_;
  std::map<Tag, machines::CallFact> type_results_;  // whose step is the next fact of the process
};

}  // namespace kelpie::node
