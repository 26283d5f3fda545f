#include "impl/cluster/migration_cluster.h"

#include <algorithm>

#include "impl/machines/lease/lease_rows.h"
#include "tests/reference_system/parts/complaints/actor_complaints.h"
#include "tests/reference_system/parts/complaints/complaints.h"

namespace kelpie::impl_test {

using cluster::MigrationCluster;

namespace {

std::string OwnerOf(MigrationCluster& cluster, const std::string& actor) {
  const auto lease = machines::DecodeLease(cluster.store().table().RowAt(machines::LeaseKey(actor)));
  return lease ? lease->holder : "";
}

// Asks for each actor to be moved to the node behind its own, until it is there.
std::string ComplaintOfOperators(MigrationCluster& cluster) {
  const std::vector<std::string>& nodes = cluster.names().nodes;
  for (const std::string& actor : cluster.names().actors) {
    const auto owner = std::find(nodes.begin(), nodes.end(), OwnerOf(cluster, actor));
    const std::string& target = owner == nodes.end() || owner + 1 == nodes.end() ? nodes.front() : *(owner + 1);
    for (int asked = 0; OwnerOf(cluster, actor) != target; ++asked) {
      if (asked == 50) return actor + " is never moved to " + target;
      cluster.Move(actor, target);
      cluster.Settle(100);
    }
  }
  return "";
}

}  // namespace

std::string ComplaintAboutMigration(std::uint64_t seed, machines::Bug bug) {
  return ComplaintOfCallers<MigrationCluster>(OptionsFor<cluster::MigrationClusterOptions>(seed, bug),
                                              ComplaintOfOperators);
}

}  // namespace kelpie::impl_test
