// The one place where events of the store's transactions are made (tla/specs/KelpieFDBTransaction.tla).
//
//   TransactionEmitter emitter(time, sink);
//   emitter.Answering(read);              // the store reads the rows: that is the moment of the read
//   emitter.Fact(fact);                   // the client heard of it, and says what it learned
//   emitter.Over(read);                   // nobody says more of this read
//
// docs/instrumenting.md: R2: facts are handed over before what follows from them leaves. R7: EventWriter. R8: rows and
// versions are those that the store showed. A read takes effect where it is answered and is told by whoever hears the
// answer, so its place in the order is kept free until then; what nobody heard was no read. The emitter does not know
// which bug is planted, judges nothing, and repeats no guard of the spec. Memory: O(reads under way, and what happened
// since).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "impl/machines/transaction/committer.h"
#include "impl/machines/transaction/transaction_types.h"
#include "impl/node/event_writer.h"
#include "impl/node/store_witness.h"

namespace kelpie::node {

inline constexpr const char* kTransactionSpec = "KelpieFDBTransaction";

struct TransactionNames {
  std::vector<std::string> clients;
  std::uint64_t transactions = 0;  // of each client
  std::vector<store::Key> keys;    // those of the range among them
  store::Key range;                // its prefix
  std::vector<std::string> values;
};

// CONSTANTS of the spec for the header of a run.
[[nodiscard]] std::vector<std::pair<std::string, trace::Value>> TransactionConstants(const TransactionNames& names);

// What a client's step, and the append of a transaction, say of themselves, wherever they happen.
[[nodiscard]] trace::Claim ClaimOf(const machines::ClientFact& fact);
[[nodiscard]] trace::Claim AppendOf(const store::OperationId& transaction);
[[nodiscard]] trace::Claim RefusalOf(const store::OperationId& transaction);

class TransactionEmitter {
 public:
  // Requires: time and sink outlive the emitter.
  TransactionEmitter(const TrueTime& time, EventSink& sink) : writer_(kTransactionSpec, time, sink) {}

  void Fact(const machines::ClientFact& fact);
  // `visible`: the rows that readers see behind it.
  void Fact(const machines::CommitterFact& fact, const store::MemoryStore& visible);
  // The request was not looked at and never will be.
  void Lost(const store::OperationId& transaction);
  // The store's process died. Requires: what it left on the disk is what was visible.
  void Crashed();

  void Answering(const store::OperationId& read);
  void Over(const store::OperationId& read);
  // The end of the run: what nobody has heard by now is over.
  void Finish() { writer_.GiveUpAll(); }
  // Of transactions: what nodes ask and hear, and what the store says.
  [[nodiscard]] StoreWitness& witness() { return witness_; }
  [[nodiscard]] std::uint64_t events() const { return writer_.events(); }

 private:
  void Step(const Tag& tag, trace::Claim claim) { writer_.Step(tag, std::move(claim)); }
  void Exchange(const Tag& tag, const machines::ClientFact& fact);

  EventWriter writer_;
  StoreWitness witness_{writer_};
  std::map<store::OperationId, EventWriter::PlaceId> reads_;  // that somebody may still tell of
  std::set<store::Key> unsynced_;                             // rows that were appended since the last sync
  std::deque<store::CommitRecord> appended_;                  // commits since then, which a crash may take back
  std::set<store::OperationId> called_;                       // transactions without a return yet
};

}  // namespace kelpie::node
