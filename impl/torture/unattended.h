// Work that nobody calls for: migrations of idle counters, and the tasks of an agent that is never asked for its
// status.
//
//   Unattended unattended(cluster);
//   unattended.Move(random);                      // again and again, during the faults
//   const Unattended::End end = unattended.AwaitEnd(cluster, actors, is_served_since);
//
// It watches the store's rows only, and calls an actor only when nothing of it is under way. So work that waits for a
// call is still there at the end of the run. One thread at a time.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "impl/server/cluster_client.h"
#include "impl/sim/random.h"
#include "impl/torture/local_cluster.h"

namespace kelpie::torture {

inline constexpr const char* kUnattendedAgent = "agent:alone";

class Unattended {
 public:
  struct End {
    std::string anomaly;                    // which work has stood still although the cluster was healthy; empty: none
    std::vector<server::ActorStatus> rows;  // as they were last read
  };

  explicit Unattended(const LocalCluster& cluster);

  // Asks for a migration of one of the actors, unless it is in one. Returns whether the agent can take a new task.
  bool Move(sim::Random& random);
  // Waits until neither its own actors nor these have work left. `is_served_since` is Workload::HasServedAllSince.
  // Throws what LocalCluster::Await throws.
  [[nodiscard]] End AwaitEnd(LocalCluster& cluster, std::vector<std::string> actors,
                             const std::function<bool(std::int64_t)>& is_served_since);

 private:
  [[nodiscard]] server::RequestResult<server::ClusterStatus> Status(const std::vector<std::string>& actors);
  [[nodiscard]] std::int64_t SoonMs() const { return server::NowMs() + ttl_ms_ / 2; }

  std::vector<std::string> nodes_;
  std::int64_t ttl_ms_;
  server::ClusterClient client_;
  bool is_open_ = false;
};

}  // namespace kelpie::torture
