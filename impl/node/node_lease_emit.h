// The events of KelpieLease in a run of nodes (docs/adr/0019-traces-of-the-node.md).
//
//   emitter.Request(tag, fact.request, transaction, commits);
//   emitter.Committed(transaction);
//
// Sessions map step by step. KelpieLease has no migration, so a transaction about an actor is shown as what it does to
// the right to serve: a claim or an activation acquires the lease unless the node has it, a source's stop or a release
// gives it back, and a commit or a read needs it. Such a transaction is placed at its request, which the projector can
// do because it knows whether the transaction commits. Tokens are numbered anew, so the tokens in the store are checked
// by KelpieOwnership only.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "impl/machines/membership/membership_types.h"
#include "impl/machines/migration/migration_types.h"
#include "impl/node/emit.h"
#include "impl/node/step_list.h"

namespace kelpie::node {

class NodeLeaseEmitter {
 public:
  // Requires: view and writer outlive the emitter.
  NodeLeaseEmitter(std::vector<std::string> nodes, const WorldView& view, EventWriter& writer)
      : nodes_(std::move(nodes)), view_(view), writer_(writer) {}

  // A transaction is about to leave. `commits`: it will take effect.
  void Request(const Tag& tag, const machines::MembershipRequest& request, const store::Transaction& transaction,
               bool commits);
  void Request(const Tag& tag, const machines::MigrationRequest& request, const store::Transaction& transaction,
               bool commits);
  void Committed(const store::Transaction& transaction);
  // Takes what a node learns about sessions, and ignores other facts.
  void Fact(const Tag& tag, const machines::MembershipFact& fact);
  void Read(const Tag& tag, const std::string& actor);

 private:
  struct Process {
    std::uint64_t incarnation = 0;
    std::int64_t deadline_ms = 0;
    std::map<std::string, std::int64_t> tokens;     // by actor
    std::optional<machines::LeaseRequest> renewal;  // the one that is among the specification's requests
    store::OperationId renewal_id;
  };
  struct Lease {
    std::string holder;
    std::int64_t token = 0;
  };

  [[nodiscard]] machines::LeaseRequest RequestOf(const std::string& node, machines::RequestKind kind,
                                                 const std::string& actor);
  void Acquire(StepList& steps, const std::string& node, const std::string& actor, const std::string& waited_for);
  void Release(StepList& steps, const std::string& node, const std::string& actor);
  // `state` is the row that the write commits, or null.
  void Serve(StepList& steps, const std::string& node, const std::string& actor, const store::Write* state);
  void Write(const Tag& tag, StepList& steps);

  std::vector<std::string> nodes_;
  const WorldView& view_;
  EventWriter& writer_;
  std::int64_t clock_ms_ = 0;
  std::map<std::string, Process> processes_;  // by node
  std::map<std::string, Lease> leases_;       // by actor
};

}  // namespace kelpie::node
