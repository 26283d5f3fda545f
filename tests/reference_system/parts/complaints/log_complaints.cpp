#include "impl/cluster/log_cluster.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "tests/reference_system/parts/complaints/complaints.h"

namespace kelpie::impl_test {

using cluster::LogCluster;
using machines::Operation;
using machines::Verdict;

namespace {

// The highest number that each client has given to an operation.
std::map<std::string, std::uint64_t> NumbersOf(const LogCluster& cluster) {
  std::map<std::string, std::uint64_t> numbers;
  const auto add = [&numbers](const Operation& operation) {
    std::uint64_t& number = numbers[operation.client];
    number = std::max(number, operation.key);
  };
  for (const auto& [operation, verdicts] : cluster.clients().heard()) add(operation);
  for (const Operation& operation : cluster.clients().Unanswered()) add(operation);
  return numbers;
}

// Of the operations that are new since then, most are committed.
bool AreMostCommittedSince(const std::map<std::string, std::uint64_t>& numbers, const LogCluster& cluster) {
  std::uint64_t asked = 0;
  for (const auto& [client, number] : NumbersOf(cluster)) {
    const auto before = numbers.find(client);
    asked += number - (before == numbers.end() ? 0 : before->second);
  }
  std::set<std::pair<std::string, std::uint64_t>> committed;
  for (const auto& [operation, verdicts] : cluster.clients().heard()) {
    const auto before = numbers.find(operation.client);
    if (before != numbers.end() && operation.key <= before->second) continue;
    if (std::find(verdicts.begin(), verdicts.end(), Verdict::kCommitted) != verdicts.end()) {
      committed.emplace(operation.client, operation.key);
    }
  }
  return asked > 0 && committed.size() * 10 >= asked * 6;
}

}  // namespace

std::string UntrueOfLog(const LogCluster& cluster) {
  std::map<std::pair<std::string, std::uint64_t>, Operation> executed;
  for (const Operation& operation : cluster.executed()) {
    const auto [known, is_new] = executed.emplace(std::pair{operation.client, operation.key}, operation);
    if (!cluster.clients().asked().contains(operation)) return "nobody asked for " + ToText(operation);
    if (!is_new) return "executed twice: " + ToText(operation) + " and " + ToText(known->second);
  }
  for (const auto& [operation, verdicts] : cluster.clients().heard()) {
    const auto known = executed.find({operation.client, operation.key});
    const bool is_executed = known != executed.end() && known->second == operation;
    for (const Verdict verdict : verdicts) {
      if (verdict == Verdict::kCommitted && !is_executed) return "committed and not executed: " + ToText(operation);
      if (verdict == Verdict::kMismatch && is_executed) return "executed and called a mismatch: " + ToText(operation);
    }
  }
  return "";
}

// What clients were told, held against what they may rely on; empty: all is well.
std::string ComplaintAboutLog(std::uint64_t seed, machines::Bug bug) {
  node::VectorSink sink;
  auto options = OptionsFor<cluster::LogClusterOptions>(seed, bug);
  options.steps = 2000;
  LogCluster cluster(options, sink);
  cluster.Run();
  cluster.Heal(3'000);
  const std::map<std::string, std::uint64_t> healed = NumbersOf(cluster);
  cluster.Heal(2'000);
  cluster.Settle(20'000);
  if (const std::string untrue = UntrueOfLog(cluster); !untrue.empty()) return untrue;
  for (const Operation& operation : cluster.clients().Unanswered()) {
    const auto heard = cluster.clients().heard().find(operation);
    if (heard != cluster.clients().heard().end()) return "accepted and lost: " + ToText(operation);
    return "never answered: " + ToText(operation);
  }
  return AreMostCommittedSince(healed, cluster) ? "" : "most operations are not committed any more";
}

}  // namespace kelpie::impl_test
