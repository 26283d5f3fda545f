// The one place where events of processes with sessions, members and actors are made (tla/specs/KelpieOwnership.tla).
//
//   OwnershipEmitter emitter(names, view, sink);
//   emitter.Asks(outputs.transactions);  emitter.Fact({"n1", 2}, fact);   // a machine's own step
//   emitter.BeforeDecision(transaction);                                  // the store, around each decision
//   emitter.AfterDecision(transaction, reply);
//
// What is a step of membership MembershipEmitter tells; what it is for ownership, too, follows as an event of its own.
// Grants, activations and commits are also steps of KelpieSingleActivation (placement_claims.h).
// docs/instrumenting.md: R1, R2, R6: as there. R7: a belief starts when its node has heard of the session; that it is
// over follows from the node's clock, and is told before whatever comes next. Until then a start that was asked for
// under it may take effect: nobody can say which of the two was first, before somebody takes an actor from the node,
// after which the start lands no more. R8: a commit shows the rows as they stand in the store after it. The
// specification starts with the first process of each node and the first term, so their commits are observations. The
// emitter does not know which bug is planted, judges nothing, and repeats no guard of the spec.
// Memory: O(transactions under way + nodes * actors).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "impl/machines/migration/migration_types.h"
#include "impl/node/membership_emit.h"
#include "impl/node/migration_emit.h"
#include "impl/node/ownership_observer.h"
#include "impl/node/placement_claims.h"

namespace kelpie::node {

inline constexpr const char* kOwnershipSpec = "KelpieOwnership";

// Of a run, without its name and without what KelpieStoreWitness adds.
[[nodiscard]] trace::Header OwnershipHeader(const MigrationNames& names, std::uint64_t capacity, std::int64_t ttl_ms,
                                            std::int64_t rho_per_thousand);

class OwnershipEmitter final : public OwnershipObserver {
 public:
  // Requires: view and sink outlive the emitter.
  OwnershipEmitter(MigrationNames names, const WorldView& view, EventSink& sink);

  // Shows the initial state. Requires: no event was written yet.
  void Begin();
  void Heard(const store::TransactionReply& reply) override { witness().Heard(reply); }
  void Asks(const std::vector<store::Transaction>& transactions) override;
  void Fact(const Tag& tag, const machines::MembershipFact& fact) override;
  void Fact(const Tag& tag, const machines::MigrationFact& fact) override;
  void BeforeDecision(const store::Transaction& transaction);
  void AfterDecision(const store::Transaction& transaction, const store::TransactionReply& reply);
  // The transaction ended on its way. Nothing happens for one that was decided.
  void Lost(const store::OperationId& operation);
  [[nodiscard]] StoreWitness& witness() { return membership_.witness(); }
  // For emitters of further specifications in the same run.
  [[nodiscard]] EventWriter& writer() { return writer_; }
  [[nodiscard]] std::uint64_t events() const { return membership_.events(); }

 private:
  using Tokens = std::map<std::string, std::set<std::int64_t>>;  // by actor
  struct UnderWay {
    std::string node;
    machines::MigrationRequest request;
    std::vector<store::Compare> compares;
    bool is_believed = false;  // its node believed in its session when it asked
    bool is_left = false;      // the activation that it was sent under has ended
  };
  [[nodiscard]] trace::Claim MakeClaim(const char* action,
                                       std::vector<std::pair<std::string, trace::Value>> args) const;
  // What has happened by now without anybody's doing: sessions ran out, and commits were lost.
  void CatchUp();
  [[nodiscard]] bool IsLive(const std::string& node) const;
  [[nodiscard]] bool CanLand(const UnderWay& under_way) const;
  [[nodiscard]] bool HasStartUnderWay(const std::string& node) const;
  // Tokens of activations that have ended and may still commit.
  [[nodiscard]] Tokens Unsettled() const;
  void ShowUnsettled(trace::Claim& claim);
  void End(const std::string& node, const std::string& actor);
  void EndAll(const std::string& node);
  void Holds(const Tag& tag, const std::string& actor, const machines::Activation& activation);
  void Opened(const std::string& node);
  void Elected();
  // For membership a node that leases name has actors, whatever its member row says.
  void ShowHost(const std::string& node);
  [[nodiscard]] trace::Claim StepOf(const UnderWay& under_way);
  void AddRowsAfter(trace::Claim& claim, const UnderWay& under_way, const store::Transaction& transaction) const;

  MigrationNames names_;
  const WorldView& view_;
  MembershipEmitter membership_;
  EventWriter& writer_;
  PlacementClaims placements_;
  std::map<store::OperationId, std::vector<store::Compare>> asked_;  // of the transactions about to leave
  std::map<store::OperationId, UnderWay> requests_;
  std::map<std::string, std::int64_t> deadlines_;  // by node, on its clock
  std::set<std::string> opened_;                   // nodes that have had a session
  bool has_elected_ = false;
  // As told.
  std::set<std::string> believing_;
  std::set<std::string> expired_;
  Tokens unsettled_;
  std::set<std::pair<std::string, std::string>> active_;  // node and actor
};

}  // namespace kelpie::node
