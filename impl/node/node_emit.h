// What a run of nodes shows beyond OwnershipEmitter's events: leases, logs, agents, the data of calls, fences and
// rules.
//
//   NodeRunNames names;
//   names.Add(node, record.body);            // for every record, before the first event
//   NodeEmitter emitter(nodes, names, view, writer);
//
// Only the projector drives it, for simulated and real runs alike.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "impl/node/node_agent_emit.h"
#include "impl/node/node_call_emit.h"
#include "impl/node/node_fence_emit.h"
#include "impl/node/node_lease_emit.h"
#include "impl/node/node_log_emit.h"
#include "impl/node/node_rule_emit.h"
#include "impl/wire/record.h"

namespace kelpie::node {

// A trace's header must name what its nodes met only while they ran.
struct NodeRunNames {
  std::set<std::string> nodes;
  std::set<std::string> actors;
  std::set<std::string> agents;
  CallNames calls;
  LogClients log_clients;
  bool has_log = false;
  bool has_digests = true;  // in the records of every node
  bool has_request = false;
  bool has_session = false;

  // `node`: of the process that wrote the record.
  void Add(const std::string& node, const wire::RecordBody& record);
  // Adds the specifications that the run has events of, and their constants.
  void Extend(trace::Header& header, std::uint64_t window) const;
};

class NodeEmitter {
 public:
  // Requires: names, view and writer outlive the emitter.
  NodeEmitter(const std::vector<std::string>& nodes, const NodeRunNames& names, const WorldView& view,
              EventWriter& writer);

  // A fact that announces the transaction. `commits`: it will take effect.
  void Request(const Tag& tag, const machines::MembershipFact& fact, const store::Transaction& transaction,
               bool commits);
  void Request(const Tag& tag, const machines::MigrationFact& fact, const store::Transaction& transaction,
               bool commits);
  void Fact(const Tag& tag, const machines::MembershipFact& fact);
  void Fact(const Tag&, const machines::MigrationFact&) {}
  void Fact(const Tag& tag, const machines::WalFact& fact) { logs_.Fact(tag, fact); }
  void Fact(const Tag& tag, const machines::CallFact& fact);
  void Committed(const store::Transaction& transaction);

 private:
  // A transaction about an actor that will commit.
  struct Commit {
    std::string node;
    machines::MigrationRequest request;
    std::vector<machines::CallFact> steps;
  };

  const NodeRunNames& names_;
  NodeLeaseEmitter leases_;
  NodeLogEmitter logs_;
  NodeAgentEmitter agents_;
  std::optional<NodeCallEmitter> calls_;  // none, as the next two: the records have no digests
  std::optional<NodeFenceEmitter> fences_;
  std::optional<NodeRuleEmitter> rules_;
  std::map<store::OperationId, Commit> commits_;
};

}  // namespace kelpie::node
