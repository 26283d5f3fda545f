// The session of one process, and what it sees of the others'.
//
//   SessionKeeper keeper(options);
//   keeper.Pursue(now, out);                          // whenever it is due
//   if (keeper.Take(now, reply, out) == SessionNews::kLapsed) ...
//   if (keeper.IsLive(now.reading_ms)) ...
//
// The part of KelpieLease's protocol that membership needs: deadlines count from the send, waits from the answer, and
// the margins of lease_rules.h lie between. INVARIANT: one transaction of the session is under way, unless an earlier
// one is unknown; each compares the row's version, so that of those one lands.
// The row's incarnation never decreases: a process that has opened the session and finds a later incarnation there is
// superseded, and its owner must not step the keeper again.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>

#include "impl/env/env.h"
#include "impl/machines/membership/membership_types.h"

namespace kelpie::machines {

enum class SessionNews : std::uint8_t {
  kNotMine,    // the reply is somebody else's
  kNone,       // nothing changed
  kConfirmed,  // opened or renewed
  kLapsed,     // the same, but it had run out in between: whatever depended on it is over
};

class SessionKeeper {
 public:
  struct Seen {
    std::uint64_t version = 0;
    std::uint64_t incarnation = 0;
    std::int64_t at_ms = 0;
    std::int64_t ttl_ms = 0;  // the peer's own, from its row
  };

  explicit SessionKeeper(const MembershipOptions& options) : options_(options) {}

  void SetNodes(const std::vector<std::string>& nodes) { options_.nodes = nodes; }
  void Pursue(const env::Moment& now, MembershipOutputs& out);
  [[nodiscard]] SessionNews Take(const env::Moment& now, const store::TransactionReply& reply, MembershipOutputs& out);
  [[nodiscard]] SessionNews Take(const env::Moment& now, const store::ReadReply& reply, MembershipOutputs& out);

  [[nodiscard]] bool is_open() const { return incarnation_ != 0; }
  [[nodiscard]] bool is_superseded() const { return is_superseded_; }
  // A row shows this incarnation of the own node. If it is a later one, the session is over for good.
  void NoteIncarnation(std::uint64_t incarnation);
  [[nodiscard]] std::uint64_t incarnation() const { return incarnation_; }
  // Every transaction of the process compares it, so that none of a dead one lands once the next has opened. That of a
  // host has another version, too, when it is back after its session lapsed.
  [[nodiscard]] store::Compare Identity() const;
  [[nodiscard]] bool IsLive(std::int64_t reading_ms) const { return reading_ms < deadline_ms_; }
  [[nodiscard]] std::int64_t deadline_ms() const { return deadline_ms_; }
  // It has been live ever since.
  [[nodiscard]] std::int64_t since_ms() const { return since_ms_; }
  [[nodiscard]] Seen SeenOf(const std::string& peer) const;
  // The peer's session stood still for longer than the peer can have believed in it.
  [[nodiscard]] bool HasWaited(const std::string& peer, std::int64_t reading_ms) const;
  // Two renewals of the peer were missed.
  [[nodiscard]] bool IsSuspected(const std::string& peer, std::int64_t reading_ms) const;
  // Peers are watched once the session is open.
  [[nodiscard]] std::int64_t NextDue() const { return is_open() ? std::min(due_ms_, watch_due_ms_) : due_ms_; }

  // Ids are drawn here for the whole process.
  [[nodiscard]] store::OperationId NextOperation() { return {options_.node, options_.process, ++operations_}; }

 private:
  enum class Phase : std::uint8_t { kUnread, kReading, kReady, kCommitting };
  void ReadOwn(const env::Moment& now, MembershipOutputs& out);
  void Commit(const env::Moment& now, MembershipOutputs& out);
  void Watch(const env::Moment& now, MembershipOutputs& out);
  void TakePeers(const env::Moment& now, const store::Rows& rows, MembershipOutputs& out);
  [[nodiscard]] bool Has(Bug bug) const { return options_.bug == bug; }

  MembershipOptions options_;
  std::uint64_t operations_ = 0;
  Phase phase_ = Phase::kUnread;
  store::OperationId operation_;  // of the exchange about the own session
  std::int64_t due_ms_ = 0;       // the next step of it, or the end of the wait for a reply
  std::int64_t sent_at_ms_ = 0;
  std::uint64_t row_version_ = 0;
  std::uint64_t row_incarnation_ = 0;
  std::uint64_t identity_version_ = 0;
  std::uint64_t incarnation_ = 0;  // 0: not open
  bool is_superseded_ = false;
  std::int64_t deadline_ms_ = 0;
  std::int64_t since_ms_ = 0;
  store::OperationId watch_;
  std::int64_t watch_due_ms_ = 0;
  std::map<std::string, Seen> seen_;
};

}  // namespace kelpie::machines
