// What processes ask of the store and hear from it, beside what the store itself says that it committed.
//
//   witness.Asks(outputs.transactions);              // a process, before it tells what it did
//   witness.Call({"n1", 1}, operation);              // with arguments and compared versions, before the request leaves
//   witness.Committed(record);                       // the store, of each commit, before it answers
//   witness.Heard(reply);  witness.Return({"n1", 1}, operation, store::Outcome::kOk);
//
// KelpieStoreWitness judges that the two agree (docs/instrumenting.md, R1 to R4). Commit events have a file of their
// own: nothing in them comes from a process, or from who makes the events of the protocol.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "impl/node/event_writer.h"
#include "impl/store/commit_record.h"
#include "impl/store/transaction.h"

namespace kelpie::node {

inline constexpr const char* kStoreWitnessSpec = "KelpieStoreWitness";
inline const Tag kCommitsTag = {"commits", 1};

// The events, without id and order. Each is a step of KelpieStoreWitness, the call and the return too.
[[nodiscard]] trace::Event CallOf(const store::Transaction& transaction);
[[nodiscard]] trace::Event CommitOf(const store::CommitRecord& commit);
// What such an event tells; 0: it is another one.
[[nodiscard]] std::uint64_t PlaceOfCommit(const trace::Event& event);
// `place`: of the commit, if that is the outcome.
[[nodiscard]] trace::Event ReturnOf(const store::OperationId& operation, store::Outcome outcome, std::uint64_t place);

// Of a simulated run.
class StoreWitness {
 public:
  // Requires: the writer outlives the witness.
  explicit StoreWitness(EventWriter& writer) : writer_(writer) {}

  // Transactions that are about to leave. Each that is new is told by one Call.
  void Asks(const std::vector<store::Transaction>& transactions);
  void Call(const Tag& tag, const store::OperationId& operation);

  // The answer that the next Return may be about.
  void Heard(const store::TransactionReply& reply) { heard_ = {reply.operation, reply.commit_version}; }
  // `outcome`: what the process makes of it.
  void Return(const Tag& tag, const store::OperationId& operation, store::Outcome outcome);

  void Committed(const store::CommitRecord& commit) { writer_.Write(kCommitsTag, CommitOf(commit)); }

 private:
  EventWriter& writer_;
  std::map<store::OperationId, trace::Event> asked_;  // and not called yet
  std::pair<store::OperationId, std::uint64_t> heard_;
};

}  // namespace kelpie::node
