// The place of one process among the members: entered, kept by renewals, lost when nobody hears of it; and a watch on
// the next nodes of the ring.
//
//   SeatKeeper keeper(options);
//   RegistryOutputs out = keeper.Step(now, TimerInput{});
//   if (keeper.seat().IsLive(now.reading_ms)) ...
//
// The half of KelpieRegistry that is about sessions. A session is believed in until its TTL, counted from the sending
// of the last renewal on the own clock (lease_rules.h). Whoever finds a peer's session unchanged in so many looks, over
// more than the peer's TTL as the fastest clock has it, evicts it; the transaction compares the session. A process
// whose session lapsed takes a new version of its seat, evicted or not: what it sent under the old one lands no more.
// A process that has had the seat and finds another process there takes no further step.
// Cost: O(peers) a look.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "impl/env/env.h"
#include "impl/machines/registry/registry_rows.h"
#include "impl/machines/registry/registry_types.h"

namespace kelpie::machines {

using SeatInput = std::variant<TimerInput, store::TransactionReply, store::ReadReply>;

class SeatKeeper {
 public:
  explicit SeatKeeper(RegistryOptions options);

  RegistryOutputs Step(const env::Moment& now, const SeatInput& input);
  [[nodiscard]] const Seat& seat() const { return seat_; }

 private:
  struct Peer {
    std::optional<std::uint64_t> beat;  // version of the session when the counting began
    std::uint64_t misses = 0;
    std::int64_t miss_from_ms = 0;  // an earlier look is too soon to count as a miss
    store::Row seat;  // at the last look
  };
  struct Entry {
    std::int64_t sent_ms = 0;
    RegistryAction action = RegistryAction::kEnter;
  };
  struct Context {
    env::Moment now;
    RegistryOutputs out;
  };

  void Take(Context& c, const TimerInput& input);
  void Take(Context& c, const store::TransactionReply& reply);
  void Take(Context& c, const store::ReadReply& reply);

  void LookAtOwn(Context& c);
  void Enter(Context& c, const store::Row& row);
  void Entered(Context& c, std::uint64_t version, std::uint64_t incarnation, const Entry& entry);
  void Beat(Context& c);
  void LookAtPeers(Context& c);
  void Judge(Context& c, const std::string& name, Peer& peer, const store::Rows& rows);
  void Evict(Context& c, const std::string& name, const Peer& peer);
  [[nodiscard]] store::Transaction Begin(Context& c, const RegistryRequest& request);

  [[nodiscard]] std::int64_t LookGapMs(std::int64_t ttl_ms) const;
  [[nodiscard]] store::OperationId Operation(std::uint64_t number) const {
    return {options_.node + ".seat", options_.process, number};
  }
  [[nodiscard]] bool Has(Bug bug) const { return options_.bug == bug; }

  RegistryOptions options_;
  Seat seat_;
  bool is_superseded_ = false;
  std::map<std::string, Peer> peers_;
  std::uint64_t operations_ = 0;
  std::uint64_t entering_ = 0;  // the read or transaction that is under way; 0: none
  std::int64_t enter_due_ms_ = 0;
  std::map<std::uint64_t, Entry> entries_;       // all attempts since the last one that landed
  std::uint64_t incarnation_ = 0;                // that the attempts would have
  std::pair<std::uint64_t, std::int64_t> beat_;  // the last renewal, and when it was sent
  std::int64_t beat_due_ms_ = 0;
  std::uint64_t look_ = 0;
  std::int64_t look_due_ms_ = 0;
};

}  // namespace kelpie::machines
