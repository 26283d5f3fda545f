#include "impl/machines/membership/session_keeper.h"

#include <utility>

#include "impl/machines/lease/lease_rows.h"
#include "impl/machines/lease/lease_rules.h"
#include "impl/machines/membership/membership_rows.h"
#include "impl/machines/migration/migration_rows.h"

namespace kelpie::machines {

store::Compare SessionKeeper::Identity() const { return {ProcessKey(options_.node), identity_version_}; }

SessionKeeper::Seen SessionKeeper::SeenOf(const std::string& peer) const {
  const auto found = seen_.find(peer);
  return found == seen_.end() ? Seen{} : found->second;
}

bool SessionKeeper::HasWaited(const std::string& peer, std::int64_t reading_ms) const {
  const Seen seen = SeenOf(peer);
  return seen.version > 0 && reading_ms - seen.at_ms > ClaimerMs(seen.ttl_ms, options_.rho_per_thousand);
}

bool SessionKeeper::IsSuspected(const std::string& peer, std::int64_t reading_ms) const {
  const Seen seen = SeenOf(peer);
  return seen.version > 0 && reading_ms - seen.at_ms > 2 * options_.renew_every_ms;
}

void SessionKeeper::NoteIncarnation(std::uint64_t incarnation) {
  if (is_open() && incarnation > incarnation_) {
    is_superseded_ = true;
    deadline_ms_ = 0;
  }
}

void SessionKeeper::Pursue(const env::Moment& now, MembershipOutputs& out) {
  if (now.reading_ms >= due_ms_) {
    if (phase_ == Phase::kReady) {
      Commit(now, out);
    } else {
      if (phase_ == Phase::kCommitting) {
        out.facts.push_back({.kind = MembershipFactKind::kReturn, .operation = operation_});
      }
      ReadOwn(now, out);
    }
  }
  if (is_open() && now.reading_ms >= watch_due_ms_) Watch(now, out);
}

void SessionKeeper::ReadOwn(const env::Moment& now, MembershipOutputs& out) {
  phase_ = Phase::kReading;
  operation_ = NextOperation();
  due_ms_ = now.reading_ms + options_.reply_timeout_ms;
  out.reads.push_back({operation_, {SessionKey(options_.node), kClusterKey}});
}

void SessionKeeper::Commit(const env::Moment& now, MembershipOutputs& out) {
  const bool opens = !is_open();
  const std::uint64_t incarnation = opens ? row_incarnation_ + 1 : incarnation_;
  phase_ = Phase::kCommitting;
  operation_ = NextOperation();
  due_ms_ = now.reading_ms + options_.reply_timeout_ms;
  sent_at_ms_ = now.reading_ms;
  MembershipRequest request;
  request.action = opens ? MembershipAction::kOpenSession : MembershipAction::kRenewSession;
  request.sent_at_ms = now.reading_ms;
  store::Transaction transaction;
  transaction.operation = operation_;
  transaction.label = ToString(request.action);
  transaction.compares = {{SessionKey(options_.node), row_version_}};
  transaction.writes = {{SessionKey(options_.node), Encode(SessionRow{incarnation, options_.ttl_ms})}};
  if (opens || (options_.is_host && !IsLive(now.reading_ms))) {
    transaction.writes.push_back({ProcessKey(options_.node), Encode(ProcessRow{incarnation, options_.address})});
  }
  out.facts.push_back({.kind = MembershipFactKind::kRequest, .operation = operation_, .request = std::move(request)});
  out.transactions.push_back(std::move(transaction));
}

SessionNews SessionKeeper::Take(const env::Moment& now, const store::TransactionReply& reply, MembershipOutputs& out) {
  if (reply.operation != operation_ || phase_ != Phase::kCommitting) return SessionNews::kNotMine;
  out.facts.push_back({.kind = MembershipFactKind::kReturn, .operation = operation_, .outcome = reply.outcome});
  if (reply.outcome != store::Outcome::kOk) {
    phase_ = Phase::kUnread;
    due_ms_ = now.reading_ms + options_.retry_ms;
    return SessionNews::kNone;
  }
  phase_ = Phase::kReady;
  const auto jitter = static_cast<std::int64_t>(now.random % static_cast<std::uint64_t>(options_.renew_jitter_ms + 1));
  due_ms_ = std::max(sent_at_ms_ + options_.renew_every_ms - jitter, now.reading_ms + 1);
  row_version_ = reply.versions.at(SessionKey(options_.node));
  if (!is_open()) incarnation_ = row_incarnation_ + 1;
  const bool has_lapsed = !IsLive(now.reading_ms);
  const auto identity = reply.versions.find(ProcessKey(options_.node));
  if (identity != reply.versions.end()) {
    identity_version_ = identity->second;
  } else if (has_lapsed && options_.is_host) {
    due_ms_ = now.reading_ms;  // it ran out on the way: once more, as somebody who is back
    return SessionNews::kNone;
  }
  if (has_lapsed) since_ms_ = now.reading_ms;
  const std::int64_t from_ms = Has(Bug::deadline_from_reply) ? now.reading_ms : sent_at_ms_;
  deadline_ms_ = from_ms + HolderMs(options_.ttl_ms, options_.rho_per_thousand);
  return has_lapsed ? SessionNews::kLapsed : SessionNews::kConfirmed;
}

SessionNews SessionKeeper::Take(const env::Moment& now, const store::ReadReply& reply, MembershipOutputs& out) {
  if (reply.operation == operation_ && phase_ == Phase::kReading) {
    const store::Row& row = reply.rows.at(SessionKey(options_.node));
    const auto session = DecodeSession(row);
    row_version_ = row.version;
    row_incarnation_ = session ? session->incarnation : 0;
    if (Has(Bug::renew_without_ownership)) incarnation_ = row_incarnation_;
    phase_ = Phase::kReady;
    due_ms_ = now.reading_ms;
    NoteIncarnation(row_incarnation_);
    if (!is_superseded_) Pursue(now, out);
    return SessionNews::kNone;
  }
  if (reply.operation != watch_) return SessionNews::kNotMine;
  watch_due_ms_ = now.reading_ms + options_.watch_every_ms;
  TakePeers(now, reply.rows, out);
  return SessionNews::kNone;
}

void SessionKeeper::Watch(const env::Moment& now, MembershipOutputs& out) {
  watch_ = NextOperation();
  watch_due_ms_ = now.reading_ms + options_.reply_timeout_ms;
  store::ReadRequest read{watch_, {}};
  for (const std::string& node : options_.nodes) {
    if (node != options_.node) read.keys.push_back(SessionKey(node));
  }
  if (!read.keys.empty()) out.reads.push_back(std::move(read));
}

void SessionKeeper::TakePeers(const env::Moment& now, const store::Rows& rows, MembershipOutputs& out) {
  for (const std::string& peer : options_.nodes) {
    const auto found = rows.find(SessionKey(peer));
    if (found == rows.end() || found->second.version <= SeenOf(peer).version) continue;
    const SessionRow session = DecodeSession(found->second).value_or(SessionRow{0, options_.ttl_ms});
    seen_[peer] = {found->second.version, session.incarnation, now.reading_ms, session.ttl_ms};
    out.facts.push_back({.kind = MembershipFactKind::kObserveSession,
                         .peer = peer,
                         .version = found->second.version,
                         .reading_ms = now.reading_ms});
  }
}

}  // namespace kelpie::machines
