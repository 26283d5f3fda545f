// The one place where events of membership are made (tla/specs/KelpieClusterMembership.tla).
//
//   MembershipEmitter emitter(nodes, view, sink);
//   emitter.Fact({"n1", 2}, fact);              // a machine's own step
//   emitter.BeforeDecision(transaction);        // the store, around each decision
//   emitter.AfterDecision(transaction, reply);
//
// docs/instrumenting.md: R1, R2: a call is recorded before its transaction leaves, a return before what depends on it.
// R6: a process that dies is no event: its successor's opening of the session is. R7: EventWriter. R8: a commit shows
// the rows as they stand in the store before and after it; a node's step shows what the machine holds. The emitter does
// not know which bug is planted, judges nothing, and repeats no guard of the spec. It remembers what the transactions
// under way are meant to do. Memory: O(transactions under way).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "impl/machines/membership/membership_types.h"
#include "impl/node/emit.h"
#include "impl/node/event_writer.h"
#include "impl/node/store_witness.h"
#include "impl/store/transaction.h"

namespace kelpie::node {

inline constexpr const char* kMembershipSpec = "KelpieClusterMembership";

// CONSTANTS of the spec for the header of a run.
[[nodiscard]] std::vector<std::pair<std::string, trace::Value>> MembershipConstants(
    const std::vector<std::string>& nodes, std::int64_t ttl_ms, std::int64_t rho_per_thousand);

class MembershipEmitter {
 public:
  // Requires: view and sink outlive the emitter.
  MembershipEmitter(std::vector<std::string> nodes, const WorldView& view, EventSink& sink)
      : nodes_(std::move(nodes)), view_(view), writer_(kMembershipSpec, view, sink) {}

  void Fact(const Tag& tag, const machines::MembershipFact& fact);
  void BeforeDecision(const store::Transaction& transaction);
  void AfterDecision(const store::Transaction& transaction, const store::TransactionReply& reply);
  // The transaction ended on its way. Nothing happens for one that was decided.
  void Lost(const store::OperationId& operation);
  // Of transactions: what nodes ask and hear, and what the store says.
  [[nodiscard]] StoreWitness& witness() { return witness_; }
  // For who tells more of the same run.
  [[nodiscard]] EventWriter& writer() { return writer_; }
  [[nodiscard]] std::uint64_t events() const { return writer_.events(); }

 private:
  struct UnderWay {
    std::string node;
    machines::MembershipRequest request;
  };
  void AdvanceClock();
  void Step(const Tag& tag, trace::Claim claim);
  void Request(const Tag& tag, const machines::MembershipFact& fact);
  void Drop(const Tag& tag, const UnderWay& under_way);
  [[nodiscard]] trace::Claim ClaimOf(const UnderWay& under_way) const;
  void AddRowsAfter(trace::Claim& claim, const UnderWay& under_way, const store::Transaction& transaction) const;

  std::vector<std::string> nodes_;
  const WorldView& view_;
  EventWriter writer_;
  StoreWitness witness_{writer_};
  std::int64_t clock_ms_ = 0;  // of the last AdvanceClock
  std::map<store::OperationId, UnderWay> requests_;
  std::vector<trace::Read> before_;  // rows ahead of the decision under way
};

}  // namespace kelpie::node
