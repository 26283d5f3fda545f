// The simulated form: one linearizable service, reached by messages.
//
//   SimStore store(network);
//   store.OnDecided([&](const Decision& d) { witness.Store(d); });
//
// A request takes effect when it arrives, if it arrives; its reply then has a way of its own
// to go. So a client meets all three outcomes: a reply, or silence that may mean lost, late,
// or done with the reply lost. A request that is overtaken (sim::FaultOptions) waits at the door
// until something that it compares has changed, or half of the time something that was read
// for it, and is decided in the same moment: that is when a comparison that was forgotten does harm.
//
// With FaultOptions::store_error_per_thousand the store also answers with errors, as a real one does: a read fails and
// has no rows; a transaction is refused as kUnavailable; or its outcome is kUnknown, and it has been decided, is
// decided later or never is.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "impl/sim/network.h"
#include "impl/store/comparisons.h"
#include "impl/store/store.h"

namespace kelpie::store {

// One transaction at the point where it was decided, with the rows as they were read back.
struct Decision {
  const Transaction& transaction;
  const TransactionReply& reply;
};

class SimStore {
 public:
  using DecisionHook = std::function<void(const Decision& decision)>;

  explicit SimStore(sim::Network& network, Limits limits = {}, std::vector<Key> ranges = {});

  // `before` runs ahead of each commit and `after` at it, before the reply leaves: what the
  // witness reads with RowAt() is the table before and after that one transaction.
  void OnDecided(std::function<void(const Transaction&)> before, DecisionHook after);
  // The store's own account of its commits (MemoryStore).
  void OnCommit(std::function<void(const CommitRecord&)> hook) { table_.OnCommit(std::move(hook)); }
  // Runs ahead of each read of single rows.
  void OnRead(std::function<void(const ReadRequest& read)> hook) { on_read_ = std::move(hook); }
  [[nodiscard]] const MemoryStore& table() const { return table_; }
  // For tests that change a row behind the machines' backs.
  [[nodiscard]] MemoryStore& table() { return table_; }

  // From now on no request is overtaken, and those that wait land at once.
  void EndWaiting();

  [[nodiscard]] const std::set<std::string>& comparisons() const { return comparisons_.comparisons(); }
  // To find out what a comparison is worth: transactions are decided as if they did not make it, and those that are
  // overtaken wait for a change of what it is about.
  void LeaveOut(std::string comparison) { comparisons_.LeaveOut(std::move(comparison)); }

 private:
  struct Waiting {
    std::string from;
    std::string label;
    std::vector<Compare> watched;
    bool is_stalled = false;  // whatever else comes from there waits, too
    std::vector<env::MessagePtr> messages;
  };
  void Receive(const std::string& from, const env::MessagePtr& message);
  [[nodiscard]] bool Waits(const std::string& from, const env::MessagePtr& message);
  [[nodiscard]] bool IsOvertaken(const Waiting& waiting) const;
  [[nodiscard]] std::vector<Compare> ReadFor(const std::string& from, const Transaction& transaction) const;
  void LetGo(std::uint64_t number);
  void LetOvertakenGo();
  void Answer(const std::string& from, const env::MessagePtr& message);
  // False: the request gets no error, and nothing was done.
  [[nodiscard]] bool AnswersWithError(const std::string& from, const env::MessagePtr& message);
  [[nodiscard]] env::MessagePtr Decide(const Transaction& transaction);
  // What a process was shown, for requests that are overtaken.
  void Remember(const std::string& from, const Rows& rows);

  sim::Network& network_;
  sim::Random random_;
  MemoryStore table_;
  std::function<void(const Transaction&)> before_;
  DecisionHook after_;
  std::function<void(const ReadRequest&)> on_read_;
  Comparisons comparisons_;
  std::map<std::uint64_t, Waiting> waiting_;  // in the order of their arrival
  std::uint64_t waited_ = 0;
  bool may_wait_;
  std::map<std::string, std::deque<std::vector<Compare>>> reads_;  // the last ones of each process
};

}  // namespace kelpie::store
