// The one place where events of agents are made (tla/specs/KelpieAgentActor.tla).
//
//   AgentEmitter emitter(names, view, sink);
//   emitter.Fact({"n1", 2}, fact);              // a machine's own step
//   emitter.BeforeDecision(transaction);        // the store, around each decision
//   emitter.AfterDecision(transaction, reply);
//   emitter.Executed(message, answer, 1, 2);    // a tool, for the first time; it will answer twice
//   emitter.Ended(answer);                      // one of the answers has arrived, or is lost
//
// docs/instrumenting.md: R1, R2: a call is recorded before its transaction leaves, a return before what depends on it;
// a message to a tool before it leaves, what the tool did before it answers. R7: EventWriter. R8: a commit shows the
// rows as they stand in the store before and after it; what an incarnation knows is shown when it has learned it. The
// emitter does not know which bug is planted, judges nothing, and repeats no guard of the spec. Memory: O(what is under
// way).
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "impl/machines/agent/agent_types.h"
#include "impl/node/event_writer.h"
#include "impl/node/store_witness.h"
#include "impl/store/transaction.h"

namespace kelpie::node {

inline constexpr const char* kAgentSpec = "KelpieAgentActor";

struct AgentNames {
  std::vector<std::string> nodes;
  std::vector<std::string> agents;
  std::vector<machines::Tool> tools;
};

// CONSTANTS of the spec for the header of a run.
[[nodiscard]] std::vector<std::pair<std::string, trace::Value>> AgentConstants(const AgentNames& names);

class AgentView : public TrueTime {
 public:
  // A row of the store as it stands now.
  [[nodiscard]] virtual store::Row RowAt(const store::Key& key) const = 0;
};

class AgentEmitter {
 public:
  // Requires: view and sink outlive the emitter.
  AgentEmitter(const AgentView& view, EventSink& sink) : view_(view), writer_(kAgentSpec, view, sink) {}

  void Fact(const Tag& tag, const machines::AgentFact& fact);
  void BeforeDecision(const store::Transaction& transaction);
  void AfterDecision(const store::Transaction& transaction, const store::TransactionReply& reply);
  // The transaction ended on its way. Nothing happens for a mere read, or one that was decided.
  void Lost(const store::OperationId& operation) { requests_.erase(operation); }

  // The tool has done what the message says: a call is executed, a question answered. So many answers are on their way.
  // `runs': how often the tool has executed the call by now.
  void Executed(const machines::ToolMessage& message, const machines::ToolMessage& answer, std::uint64_t runs,
                std::size_t answers);
  // A message to a tool, or one of its answers, is no more.
  void Ended(const machines::ToolMessage& message);
  // Of transactions: what nodes ask and hear, and what the store says.
  [[nodiscard]] StoreWitness& witness() { return witness_; }
  [[nodiscard]] std::uint64_t events() const { return writer_.events(); }

 private:
  struct UnderWay {
    std::string node;
    machines::AgentRequest request;
  };
  [[nodiscard]] trace::Claim ClaimOf(const UnderWay& under_way) const;
  void Drop(const machines::ToolMessage& message);

  const AgentView& view_;
  EventWriter writer_;
  StoreWitness witness_{writer_};
  std::map<store::OperationId, UnderWay> requests_;
  std::vector<trace::Read> before_;                       // rows ahead of the decision under way
  std::map<machines::ToolMessage, std::size_t> answers_;  // on their way
};

}  // namespace kelpie::node
