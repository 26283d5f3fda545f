// Clients that call the counters of a cluster, each on a thread of its own, and keep what they see.
//
//   Workload workload(cluster, random);
//   cluster.Await("progress", [&] { return workload.HasServedAllSince(begin_ns); });
//   const std::vector<ClientCall> history = workload.Stop();
//
// A client does not ask the store who owns an actor. It stays with the node that served it last, and sometimes tries
// another, so nodes that have lost an actor still get calls for it.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "impl/sim/random.h"
#include "impl/torture/history.h"
#include "impl/torture/local_cluster.h"

namespace kelpie::torture {

class Workload {
 public:
  Workload(const LocalCluster& cluster, const sim::Random& random);
  ~Workload() { Join(); }

  // Every actor has committed a call that began after this reading of NowNs.
  [[nodiscard]] bool HasServedAllSince(std::int64_t time_ns) const;
  [[nodiscard]] std::uint64_t refused_count() const { return refused_count_; }
  [[nodiscard]] std::vector<ClientCall> Stop();

 private:
  void RunClient(sim::Random random, std::int64_t timeout_ms);
  void Join();

  std::vector<std::string> actors_;
  std::vector<std::string> addresses_;
  mutable std::mutex mutex_;
  std::vector<ClientCall> history_;
  std::map<std::string, std::int64_t> served_ns_;  // by actor: the latest begin of a committed call
  std::atomic<std::uint64_t> refused_count_ = 0;
  std::atomic<bool> is_stopping_ = false;
  std::vector<std::thread> threads_;
};

}  // namespace kelpie::torture
