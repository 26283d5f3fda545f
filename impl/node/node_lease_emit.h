// The events of KelpieLease and KelpieNodeLeases in a run of nodes (docs/adr/0019-traces-of-the-node.md).
//
//   emitter.Request(tag, fact.request, transaction, commits);
//   emitter.Committed(transaction);
//
// A request is shown when it leaves, and a transaction when it commits, with the rows that it stored. Of the requests
// that never commit only writes are shown, because they need a lease.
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

inline constexpr const char* kNodeLeasesSpec = "KelpieNodeLeases";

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
  // Requires: the view has the transaction's writes.
  void Committed(const store::Transaction& transaction);
  // Takes what a node learns about sessions, and ignores other facts.
  void Fact(const Tag& tag, const machines::MembershipFact& fact);
  void Read(const Tag& tag, const std::string& actor);

 private:
  struct Process {
    std::uint64_t number = 0;                       // as in its tag; 0: the node has not run yet
    std::uint64_t incarnation = 0;                  // that it wrote into its session row
    std::optional<machines::LeaseRequest> renewal;  // the one that is among the specification's requests
    store::OperationId renewal_id;
  };
  // A transaction about an actor that will commit.
  struct Pending {
    std::string node;
    machines::MigrationAction action;
    machines::LeaseRequest request;
  };

  void AddCommit(StepList& steps, const Pending& pending) const;
  void ShowLease(trace::Claim& claim, const std::string& actor) const;
  void ShowActivation(trace::Claim& claim, const std::string& node, const std::string& actor) const;
  void Write(const Tag& tag, StepList& steps);

  std::vector<std::string> nodes_;
  const WorldView& view_;
  EventWriter& writer_;
  std::int64_t clock_ms_ = 0;
  std::map<std::string, Process> processes_;  // by node
  std::map<store::OperationId, Pending> pending_;
};

}  // namespace kelpie::node
