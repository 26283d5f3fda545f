#include "impl/cluster/registry_cluster.h"

#include <map>
#include <string>
#include <vector>

#include "impl/machines/registry/registry_rows.h"
#include "tests/reference_system/parts/complaints/complaints.h"
#include "tests/reference_system/parts/counter_history.h"

namespace kelpie::impl_test {

using cluster::PlacedCall;
using cluster::RegistryCluster;

namespace {

std::vector<CounterCall> HeardOf(const RegistryCluster& cluster) {
  std::vector<CounterCall> heard;
  for (const PlacedCall& call : cluster.workload().calls()) {
    heard.push_back({call.actor, call.begun, call.ended, call.is_done ? call.position : 0});
  }
  return heard;
}

// One node that has an actor is gone for good. At the others every actor is served after a while.
std::string ComplaintAboutLoss(RegistryCluster& cluster) {
  std::string lost;
  for (const std::string& actor : cluster.machine().actors) {
    const store::Row row = cluster.store().table().RowAt(machines::PlacementKey(actor));
    if (const std::string node = machines::DecodePlacement(row).node; !node.empty()) lost = node;
  }
  if (lost.empty()) return "";
  cluster.Remove(lost);
  cluster.Settle(3'000);
  const std::size_t over = cluster.workload().calls().size();
  cluster.Settle(6'000);
  std::map<std::string, bool> served;
  for (std::size_t i = over; i < cluster.workload().calls().size(); ++i) {
    const PlacedCall& call = cluster.workload().calls()[i];
    if (call.node != lost) served[call.actor] |= call.is_done;
  }
  for (const auto& [actor, is_served] : served) {
    if (!is_served) return "where a node is lost, nobody serves " + actor + " any more";
  }
  return "";
}

}  // namespace

// Empty, or what a client can say against the system.
std::string ComplaintAboutRegistry(std::uint64_t seed, machines::Bug bug) {
  node::VectorSink sink;
  RegistryCluster cluster(OptionsFor<cluster::RegistryClusterOptions>(seed, bug), sink);
  cluster.Run();
  cluster.Settle(6'000);
  const std::size_t healed = cluster.workload().calls().size();
  cluster.Settle(2'000);
  for (const PlacedCall& call : cluster.workload().calls()) {
    if (call.is_told_otherwise) return call.actor + ": a call was told two places";
  }
  const std::vector<CounterCall> heard = HeardOf(cluster);
  if (const std::string complaint = ComplaintOf(heard); !complaint.empty()) return complaint;
  const std::string complaint = ComplaintAboutService(heard, healed);
  return complaint.empty() ? ComplaintAboutLoss(cluster) : complaint;
}

}  // namespace kelpie::impl_test
