#include "impl/cluster/ownership_cluster.h"
#include "tests/reference_system/parts/complaints/actor_complaints.h"
#include "tests/reference_system/parts/complaints/complaints.h"

namespace kelpie::impl_test {

std::string ComplaintAboutOwnership(std::uint64_t seed, machines::Bug bug) {
  return ComplaintOfCallers<cluster::OwnershipCluster>(OptionsFor<cluster::OwnershipClusterOptions>(seed, bug));
}

}  // namespace kelpie::impl_test
