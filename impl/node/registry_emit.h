// The one place where events of places, calls and activations are made. A run is judged by three specifications at
// once, KelpieRegistry, KelpieActorLifecycle and KelpieSingleActivation (activation_claims.h); where one step of the
// system is a step of several, one event claims all.
//
//   RegistryEmitter emitter(names, view, sink);
//   emitter.Fact({"n1", 2}, fact);              // a machine's own step
//   emitter.BeforeDecision(transaction);        // the store, around each decision
//   emitter.AfterDecision(transaction, reply);
//
// docs/instrumenting.md: R1, R2: a call is recorded before its transaction leaves, a return before what depends on it.
// R7: EventWriter. R8: a commit shows the rows as they stand in the store before and after it.
// What is the world's in the specifications is kept here: true time, which sessions have lapsed (their processes said
// until when they believe in them, and their clocks went on), and which are known to have. An end of an activation that
// the store has recorded is not told again when its process learns of it. The emitter does not know which bug is
// planted. Memory: O(transactions under way + nodes * actors).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "impl/machines/registry/registry_types.h"
#include "impl/node/activation_claims.h"
#include "impl/node/event_writer.h"
#include "impl/node/store_witness.h"
#include "impl/store/transaction.h"

namespace kelpie::node {

inline constexpr const char* kRegistrySpec = "KelpieRegistry";
inline constexpr const char* kLifecycleSpec = "KelpieActorLifecycle";

// CONSTANTS of all for the header of a run.
[[nodiscard]] std::vector<std::pair<std::string, trace::Value>> RegistryConstants(
    const machines::RegistryOptions& options);

class RegistryView : public TrueTime {
 public:
  // Thousandths of a millisecond.
  [[nodiscard]] virtual std::int64_t NodeClock(const std::string& node) const = 0;
  // A row of the store as it stands now.
  [[nodiscard]] virtual store::Row RowAt(const store::Key& key) const = 0;
};

class RegistryEmitter {
 public:
  // Requires: view and sink outlive the emitter. Of the options nodes, and how long the first session lasts.
  RegistryEmitter(const machines::RegistryOptions& options, const RegistryView& view, EventSink& sink);

  void Fact(const Tag& tag, const machines::RegistryFact& fact);
  void BeforeDecision(const store::Transaction& transaction);
  void AfterDecision(const store::Transaction& transaction, const store::TransactionReply& reply);
  // The transaction ended on its way. Nothing happens for a mere read, or one that was decided.
  void Lost(const store::OperationId& operation) {
    requests_.erase(operation);
    activations_.Lost(operation);
  }
  // The store reads rows; nobody begins a claim any more from what a read has shown.
  void Answering(const store::ReadRequest& read) { activations_.Answering(read); }
  void Over(const store::OperationId& read) { activations_.Over(read); }
  // The end of the run.
  void Finish() { writer_.GiveUpAll(); }
  // Of transactions: what nodes ask and hear, and what the store says.
  [[nodiscard]] StoreWitness& witness() { return witness_; }
  [[nodiscard]] std::uint64_t events() const { return writer_.events(); }

 private:
  using Args = std::vector<std::pair<std::string, trace::Value>>;
  struct UnderWay {
    std::string node;
    machines::RegistryRequest request;
  };

  void SeatFact(const Tag& tag, const machines::RegistryFact& fact);
  void CallerFact(const Tag& tag, const machines::RegistryFact& fact);
  void ActorFact(const Tag& tag, const machines::RegistryFact& fact);
  void Answered(const Tag& tag, const machines::RegistryFact& fact);

  void SeatCommit(const UnderWay& under_way);
  void ActorCommit(const UnderWay& under_way, const store::Transaction& transaction);
  [[nodiscard]] trace::Claim Entry(const UnderWay& under_way) const;
  // How an actor's rows stand now, for the specification whose variables are named.
  void ShowRows(trace::Claim& claim, const std::string& actor) const;
  void ShowActivation(trace::Claim& claim, const std::string& node, const machines::RegistryFact& fact) const;

  [[nodiscard]] trace::Claim Registry(const char* action, Args args) const {
    return writer_.MakeClaim(action, std::move(args));
  }
  // A step of KelpieActorLifecycle sees all the time that passed before it.
  [[nodiscard]] trace::Claim Lifecycle(const char* action, Args args);
  void PassTime();

  std::vector<std::string> nodes_;
  const RegistryView& view_;
  EventWriter writer_;
  StoreWitness witness_{writer_};
  ActivationClaims activations_;
  std::map<store::OperationId, UnderWay> requests_;
  // As the store is ahead of the decision under way.
  bool was_evicted_ = false;
  std::set<std::string> counted_;  // who asks, and who has the actor: their loads may change
  std::int64_t clock_ms_ = 0;
  std::map<std::string, std::int64_t> beliefs_;         // until when live sessions are believed in, on the node's clock
  std::set<std::string> expired_;                       // evicted, and not known to be back
  std::set<std::pair<std::string, std::string>> over_;  // activations whose end the store has recorded
};

}  // namespace kelpie::node
