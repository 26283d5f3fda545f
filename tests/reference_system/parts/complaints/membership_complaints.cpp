#include "impl/cluster/membership_cluster.h"

#include <map>
#include <set>

#include "tests/reference_system/parts/complaints/complaints.h"

namespace kelpie::impl_test {

using cluster::MembershipAnswer;
using cluster::MembershipCluster;

namespace {

// What two answers say must fit together, in the order in which they were given. Empty: it does.
class Ledger {
 public:
  std::string Add(const MembershipAnswer& answer) {
    const machines::MembershipStatus& said = answer.status;
    const std::string who = answer.node + " ";
    if (said.term != 0) {
      const std::string& winner = winners_.emplace(said.term, answer.node).first->second;
      if (winner != answer.node) return who + "and " + winner + " were primary for term " + std::to_string(said.term);
      if (said.term < winners_.rbegin()->first) return who + "was primary when a later one was known";
    }
    if (said.view.number != 0) {
      const auto& members = views_.emplace(said.view.number, said.view.members).first->second;
      if (members != said.view.members) return "two views are number " + std::to_string(said.view.number);
    }
    if (!said.is_serving) return "";
    for (auto known = views_.lower_bound(said.view.number); known != views_.end(); ++known) {
      if (!known->second.contains(answer.node)) return who + "served, and was no member";
    }
    return said.view.number == 0 ? who + "served and knew no view" : "";
  }

 private:
  std::map<std::uint64_t, std::string> winners_;
  std::map<std::uint64_t, std::set<std::string>> views_;
};

// After the last fault everybody is what it shall be, and says so.
std::string ComplaintAboutTheEnd(MembershipCluster& cluster) {
  cluster.Settle(12'000);
  const std::size_t healed = cluster.workload().answers().size();
  cluster.Settle(4'000);
  std::map<std::string, machines::MembershipStatus> last;
  std::set<std::string> joined;  // messages go on being lost, so that one may be evicted, and join again
  std::set<std::string> serving;
  bool has_primary = false;
  for (std::size_t i = healed; i < cluster.workload().answers().size(); ++i) {
    const MembershipAnswer& answer = cluster.workload().answers()[i];
    last[answer.node] = answer.status;
    if (answer.status.view.members.contains(answer.node)) joined.insert(answer.node);
    if (answer.status.is_serving) serving.insert(answer.node);
    has_primary = has_primary || answer.status.term != 0;
  }
  if (!has_primary) return "nobody is primary any more";
  for (const std::string& node : cluster.names()) {
    const bool shall_be = node != cluster.names().back();
    const bool is_member = shall_be ? joined.contains(node) : last[node].view.members.contains(node);
    if (is_member != shall_be) return node + (shall_be ? " never joins" : " never leaves");
    if (shall_be && !serving.contains(node)) return node + " never serves";
  }
  return "";
}

}  // namespace

std::string ComplaintAboutMembership(std::uint64_t seed, machines::Bug bug) {
  return ComplaintAboutMembership(OptionsFor<cluster::MembershipClusterOptions>(seed, bug));
}

std::string ComplaintAboutMembership(const cluster::MembershipClusterOptions& options) {
  node::VectorSink sink;
  MembershipCluster cluster(options, sink);
  cluster.Run();
  std::string at_end = ComplaintAboutTheEnd(cluster);
  Ledger ledger;
  for (const MembershipAnswer& answer : cluster.workload().answers()) {
    if (std::string complaint = ledger.Add(answer); !complaint.empty()) return complaint;
  }
  return at_end;
}

}  // namespace kelpie::impl_test
