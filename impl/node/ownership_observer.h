// Receives the steps of an OwnershipNode, each before the node sends anything that depends on it.
//
// OwnershipEmitter writes events at once, which needs the simulator's view of all rows and clocks. StepRecorder writes
// raw records, which needs nothing but the process itself.
#pragma once

#include <functional>
#include <utility>
#include <vector>

#include "impl/machines/membership/membership_types.h"
#include "impl/machines/migration/migration_types.h"
#include "impl/node/event_writer.h"
#include "impl/wire/record.h"

namespace kelpie::node {

class OwnershipObserver {
 public:
  virtual ~OwnershipObserver() = default;
  // The reply that the next facts may be about.
  virtual void Heard(const store::TransactionReply& reply) = 0;
  // Transactions that are about to leave, before the facts about them.
  virtual void Asks(const std::vector<store::Transaction>& transactions) = 0;
  virtual void Fact(const Tag& tag, const machines::MembershipFact& fact) = 0;
  virtual void Fact(const Tag& tag, const machines::MigrationFact& fact) = 0;
};

// Of one process.
class StepRecorder final : public OwnershipObserver {
 public:
  using Sink = std::function<void(wire::RecordBody record)>;

  explicit StepRecorder(Sink sink) : sink_(std::move(sink)) {}

  void Heard(const store::TransactionReply& reply) override { sink_(reply); }
  void Asks(const std::vector<store::Transaction>& transactions) override {
    if (!transactions.empty()) sink_(wire::Requests{transactions});
  }
  void Fact(const Tag&, const machines::MembershipFact& fact) override { sink_(fact); }
  void Fact(const Tag&, const machines::MigrationFact& fact) override { sink_(fact); }

 private:
  Sink sink_;
};

}  // namespace kelpie::node
