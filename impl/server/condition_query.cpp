#include "impl/server/condition_query.h"

#include <algorithm>
#include <cstdint>
#include <future>

#include "impl/server/client.h"
#include "impl/server/conditions.h"

namespace kelpie::server {
namespace {

constexpr std::int64_t kConditionQueryMs = 1000;

// A node without a name is whichever one answers.
std::vector<ReportedCondition> QueryNode(const MemberStatus& node, const std::string& cluster,
                                         const std::optional<rpc::Tls>& tls) {
  const auto description = Client(tls).Connect(node.address, kConditionQueryMs);
  if (!description && !node.name.empty() && description.error().is_certificate_refused) {
    return {{node.name, {NameOf(Condition::kCertificateRefused), description.error().message}}};
  }
  // Another server may have the port of a node that died.
  if (!description || description->cluster.id != cluster || (!node.name.empty() && description->node != node.name)) {
    if (!IsHost(node.row)) return {};
    return {{node.name, {"unreachable", "it does not answer this client at " + node.address}}};
  }
  std::vector<ReportedCondition> reported;
  for (const wire::NodeCondition& condition : description->conditions)
    reported.push_back({description->node, condition});
  return reported;
}

}  // namespace

std::vector<ReportedCondition> QueryConditions(const std::string& address, const std::vector<MemberStatus>& members,
                                               const std::string& cluster, const std::optional<rpc::Tls>& tls) {
  std::vector<std::future<std::vector<ReportedCondition>>> answers;
  const auto ask = [&](const MemberStatus& node) {
    if (!node.address.empty()) answers.push_back(std::async(std::launch::async, QueryNode, node, cluster, tls));
  };
  std::for_each(members.begin(), members.end(), ask);
  ask({.address = address});
  std::vector<ReportedCondition> reported;
  for (auto& answer : answers) {
    for (ReportedCondition& one : answer.get()) {
      const auto is_same = [&one](const ReportedCondition& other) {
        return one.node == other.node && one.condition.name == other.condition.name;
      };
      if (std::none_of(reported.begin(), reported.end(), is_same)) reported.push_back(std::move(one));
    }
  }
  return reported;
}

std::string TextOf(const ReportedCondition& one) {
  return one.node + ": " + one.condition.name + ": " + one.condition.reason;
}

// No request fails for lack of tools.
std::string WithConditions(std::string problem, const std::vector<ReportedCondition>& conditions) {
  for (const ReportedCondition& one : conditions) {
    if (one.condition.name != NameOf(Condition::kNoTools)) problem.append("; ").append(TextOf(one));
  }
  return problem;
}

}  // namespace kelpie::server
