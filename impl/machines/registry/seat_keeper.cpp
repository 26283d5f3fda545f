#include "impl/machines/registry/seat_keeper.h"

#include <algorithm>
#include <limits>

#include "impl/machines/lease/lease_rules.h"

namespace kelpie::machines {

const char* ToString(RegistryAction action) {
  switch (action) {
    case RegistryAction::kEnter: return "enter";
    case RegistryAction::kReturn: return "return";
    case RegistryAction::kBeat: return "beat";
    case RegistryAction::kEvict: return "evict";
    case RegistryAction::kClaim: return "claim";
    case RegistryAction::kCommit: return "commit";
    case RegistryAction::kFailInvoke: return "fail_invoke";
    case RegistryAction::kFailActivation: return "fail_activation";
    case RegistryAction::kDeactivate: return "deactivate";
    case RegistryAction::kGiveBack: return "give_back";
    case RegistryAction::kPardon: return "pardon";
  }
  return "";
}

SeatKeeper::SeatKeeper(RegistryOptions options) : options_(std::move(options)) {
  const auto own = std::find(options_.nodes.begin(), options_.nodes.end(), options_.node);
  const std::size_t place = static_cast<std::size_t>(own - options_.nodes.begin());
  const std::size_t count = std::min(options_.peers_max, options_.nodes.size() - 1);
  for (std::size_t i = 1; i <= count; ++i) peers_[options_.nodes[(place + i) % options_.nodes.size()]];
}

// So many looks last longer than any belief in the session that they found.
std::int64_t SeatKeeper::LookGapMs(std::int64_t ttl_ms) const {
  const std::int64_t wait_ms = Has(Bug::hasty_eviction) ? ttl_ms / 2 : ClaimerMs(ttl_ms, options_.rho_per_thousand);
  return wait_ms / static_cast<std::int64_t>(options_.misses_max) + 1;
}

RegistryOutputs SeatKeeper::Step(const env::Moment& now, const SeatInput& input) {
  Context c{now, {}};
  if (!is_superseded_) std::visit([&](const auto& one) { Take(c, one); }, input);
  const bool is_live = seat_.IsLive(now.reading_ms);
  std::int64_t wake_ms = is_live ? std::min(beat_due_ms_, seat_.deadline_ms) : enter_due_ms_;
  if (seat_.version != 0) wake_ms = std::min(wake_ms, look_due_ms_);
  c.out.wake_at_ms = is_superseded_ ? std::numeric_limits<std::int64_t>::max() : std::max(wake_ms, now.reading_ms + 1);
  return std::move(c.out);
}

void SeatKeeper::Take(Context& c, const TimerInput&) {
  const std::int64_t reading_ms = c.now.reading_ms;
  if (seat_.IsLive(reading_ms)) {
    if (reading_ms >= beat_due_ms_) Beat(c);
  } else if (reading_ms >= enter_due_ms_ || entering_ == 0) {
    LookAtOwn(c);
  }
  if (seat_.version != 0 && reading_ms >= look_due_ms_) LookAtPeers(c);
}

store::Transaction SeatKeeper::Begin(Context& c, const RegistryRequest& request) {
  store::Transaction transaction;
  transaction.operation = Operation(++operations_);
  transaction.label = ToString(request.action);
  c.out.facts.push_back({.kind = RegistryFactKind::kRequest, .operation = transaction.operation, .request = request});
  return transaction;
}

// The own seat: whoever has no live session looks at it, and takes it.

void SeatKeeper::LookAtOwn(Context& c) {
  entering_ = ++operations_;
  enter_due_ms_ = c.now.reading_ms + options_.reply_timeout_ms;
  c.out.reads.push_back({Operation(entering_), {SeatKey(options_.node)}});
}

void SeatKeeper::Enter(Context& c, const store::Row& row) {
  const SeatRow seat = DecodeSeat(row);
  const bool is_mine = seat.address == options_.address;
  is_superseded_ = seat_.version != 0 && !is_mine;
  if (is_superseded_) return;
  const auto landed = entries_.find(row.writer.number);
  if (is_mine && !seat.is_evicted && row.version != seat_.version && landed != entries_.end()) {
    const Entry entry = landed->second;
    Entered(c, row.version, seat.incarnation, entry);
    if (entering_ == 0) return;
  }
  const std::int64_t sent_ms = c.now.reading_ms;
  const Entry entry{sent_ms, is_mine ? RegistryAction::kReturn : RegistryAction::kEnter};
  incarnation_ = seat.incarnation + (is_mine ? 0 : 1);
  store::Transaction transaction =
      Begin(c, {.action = entry.action, .deadline_ms = sent_ms + HolderMs(options_.ttl_ms, options_.rho_per_thousand)});
  entering_ = operations_;
  entries_[entering_] = entry;
  enter_due_ms_ = sent_ms + options_.reply_timeout_ms;
  transaction.compares = {{SeatKey(options_.node), row.version}};
  transaction.writes = {{SeatKey(options_.node), Encode(SeatRow{false, incarnation_, options_.address})},
                        {BeatKey(options_.node), EncodeBeat(options_.ttl_ms)}};
  c.out.transactions.push_back(std::move(transaction));
}

void SeatKeeper::Entered(Context& c, std::uint64_t version, std::uint64_t incarnation, const Entry& entry) {
  seat_.version = version;
  seat_.incarnation = incarnation;
  seat_.deadline_ms = entry.sent_ms + HolderMs(options_.ttl_ms, options_.rho_per_thousand);
  entries_.clear();
  if (!seat_.IsLive(c.now.reading_ms)) return;
  entering_ = 0;
  beat_due_ms_ = entry.sent_ms + options_.ttl_ms / 4;
  c.out.is_renewed = true;
  if (entry.action == RegistryAction::kReturn) {
    c.out.facts.push_back({.kind = RegistryFactKind::kRenewed, .deadline_ms = seat_.deadline_ms});
  }
}

void SeatKeeper::Beat(Context& c) {
  store::Transaction transaction = Begin(c, {.action = RegistryAction::kBeat});
  beat_ = {operations_, c.now.reading_ms};
  beat_due_ms_ = c.now.reading_ms + options_.ttl_ms / 4;
  transaction.compares = {{SeatKey(options_.node), seat_.version}};
  transaction.writes = {{BeatKey(options_.node), EncodeBeat(options_.ttl_ms)}};
  c.out.transactions.push_back(std::move(transaction));
}

void SeatKeeper::Take(Context& c, const store::TransactionReply& reply) {
  const std::uint64_t number = reply.operation.number;
  c.out.facts.push_back({.kind = RegistryFactKind::kReturn, .operation = reply.operation, .outcome = reply.outcome});
  const bool is_ok = reply.outcome == store::Outcome::kOk;
  if (number == entering_) {
    const auto entry = entries_.find(number);
    if (is_ok && entry != entries_.end()) {
      const Entry landed = entry->second;
      Entered(c, reply.versions.at(SeatKey(options_.node)), incarnation_, landed);
    }
    if (entering_ != 0) LookAtOwn(c);
  } else if (number == beat_.first && is_ok && seat_.IsLive(c.now.reading_ms)) {
    seat_.deadline_ms =
        std::max(seat_.deadline_ms, beat_.second + HolderMs(options_.ttl_ms, options_.rho_per_thousand));
    c.out.facts.push_back({.kind = RegistryFactKind::kBelief, .deadline_ms = seat_.deadline_ms});
  }
}

void SeatKeeper::Take(Context& c, const store::ReadReply& reply) {
  if (reply.outcome != store::Outcome::kOk) return;
  const std::uint64_t number = reply.operation.number;
  if (number == entering_) return Enter(c, reply.rows.at(SeatKey(options_.node)));
  if (number != look_) return;
  look_ = 0;
  look_due_ms_ = c.now.reading_ms + LookGapMs(options_.ttl_ms);
  for (auto& [name, peer] : peers_) Judge(c, name, peer, reply.rows);
}

// The others.

void SeatKeeper::LookAtPeers(Context& c) {
  look_ = ++operations_;
  look_due_ms_ = c.now.reading_ms + options_.reply_timeout_ms;
  store::ReadRequest read{Operation(look_), {}};
  for (const auto& [name, peer] : peers_) {
    // Decided by the last look; whether that still holds is the store's to say.
    if (peer.misses >= options_.misses_max && !DecodeSeat(peer.seat).is_evicted) Evict(c, name, peer);
    read.keys.push_back(SeatKey(name));
    read.keys.push_back(BeatKey(name));
  }
  if (!read.keys.empty()) c.out.reads.push_back(std::move(read));
}

void SeatKeeper::Judge(Context& c, const std::string& name, Peer& peer, const store::Rows& rows) {
  peer.seat = rows.at(SeatKey(name));
  const std::uint64_t beat = rows.at(BeatKey(name)).version;
  const std::int64_t gap_ms = LookGapMs(DecodeBeat(rows.at(BeatKey(name))).value_or(options_.ttl_ms));
  if (peer.beat != beat) {
    peer.beat = beat;
    peer.miss_from_ms = c.now.reading_ms + gap_ms;
    peer.misses = 0;
    c.out.facts.push_back({.kind = RegistryFactKind::kObserved, .peer = name, .count = beat});
    return;
  }
  if (DecodeSeat(peer.seat).is_evicted) return;
  if (peer.misses < options_.misses_max && c.now.reading_ms >= peer.miss_from_ms) {
    peer.miss_from_ms = c.now.reading_ms + gap_ms;
    c.out.facts.push_back({.kind = RegistryFactKind::kMissed, .peer = name, .count = ++peer.misses});
  }
}

void SeatKeeper::Evict(Context& c, const std::string& name, const Peer& peer) {
  store::Transaction transaction = Begin(c, {.action = RegistryAction::kEvict, .peer = name});
  SeatRow evicted = DecodeSeat(peer.seat);
  evicted.is_evicted = true;
  transaction.compares = {
      {SeatKey(options_.node), seat_.version}, {SeatKey(name), peer.seat.version}, {BeatKey(name), *peer.beat}};
  transaction.writes = {{SeatKey(name), Encode(evicted)}};
  c.out.transactions.push_back(std::move(transaction));
}

}  // namespace kelpie::machines
