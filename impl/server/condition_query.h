// Asks nodes for their conditions.
//
//   for (const ReportedCondition& one : QueryConditions(address, status.members, status.id, tls)) ...
//
// A node cannot report that nobody can reach it, so the client adds what it observes itself: `certificate_refused` if
// it refuses the node's certificate, and `unreachable` if an active member does not answer.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "impl/rpc/transport.h"
#include "impl/server/cluster_client.h"
#include "impl/wire/envelope.h"

namespace kelpie::server {

struct ReportedCondition {
  std::string node;
  wire::NodeCondition condition;
};

// Asks the members, and the node at the address, which the store may not know after a rollback. Each is asked on a
// thread of its own, for at most one second. The result has the order of the members.
[[nodiscard]] std::vector<ReportedCondition> QueryConditions(const std::string& address,
                                                             const std::vector<MemberStatus>& members,
                                                             const std::string& cluster,
                                                             const std::optional<rpc::Tls>& tls);

// "NODE: NAME: REASON"
[[nodiscard]] std::string TextOf(const ReportedCondition& one);
// Appends the conditions, which may explain the problem.
[[nodiscard]] std::string WithConditions(std::string problem, const std::vector<ReportedCondition>& conditions);

}  // namespace kelpie::server
