#include "impl/machines/node/node_types.h"

#include <algorithm>
#include <array>

namespace kelpie::machines {

MembershipOptions MemberOptionsOf(const NodeOptions& options) {
  MembershipOptions member = MembershipOptionsFor(options.ttl_ms, options.rho_per_thousand);
  member.renew_every_ms = std::max<std::int64_t>(2, options.ttl_ms / options.renewals_per_ttl);
  member.node = options.node;
  member.nodes = {options.node};
  member.process = options.process;
  member.address = options.address;
  member.is_host = true;
  member.cluster = options.cluster;
  member.is_founder = options.is_founder;
  member.is_wanted = options.is_wanted;
  member.bug = options.bug;
  return member;
}

MigrationOptions HostOptionsOf(const NodeOptions& options) {
  const MembershipOptions member = MemberOptionsOf(options);
  return {.node = options.node,
          .address = options.address,
          .process = options.process,
          .reply_timeout_ms = member.reply_timeout_ms,
          .poll_ms = member.renew_every_ms,
          .retry_ms = std::min<std::int64_t>(member.retry_ms, 30),
          .capacity = options.capacity,
          .bug = options.bug};
}

// CallLog repeats a submission until it has a verdict.
WalOptions WalOptionsOf(const NodeOptions& options) {
  return {.resubmit_ms = options.ttl_ms / 2,
          .group_max = options.appends_per_sync_max,
          .bug = options.bug,
          .resubmit_window = 0};
}

Verdict VerdictOf(CallOutcome outcome) {
  if (outcome == CallOutcome::kCommitted) return Verdict::kCommitted;
  return outcome == CallOutcome::kExpired ? Verdict::kExpired : Verdict::kMismatch;
}

const char* ToString(CallOutcome outcome) {
  constexpr std::array kOutcomes = {"unknown", "committed", "accepted", "expired", "mismatch", "conflict", "rejected"};
  return kOutcomes.at(static_cast<std::size_t>(outcome));
}

}  // namespace kelpie::machines
