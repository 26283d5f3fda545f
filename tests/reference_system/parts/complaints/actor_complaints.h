// What callers of actors that move can say after a run, whatever else the system does.
//
//   return ComplaintOfCallers<cluster::MigrationCluster>(options);
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "impl/cluster/migration_workload.h"
#include "impl/node/event_sink.h"
#include "tests/reference_system/parts/counter_history.h"

namespace kelpie::impl_test {

// Each call adds one to a counter and is told what it made of it: what clients heard must be the history of one counter
// (counter_history.h). What was lost, or executed twice, is heard by whoever calls next. Empty: all is well.
// `more' asks those who operate the cluster, behind its calls.
template <typename SomeCluster, typename Options>
[[nodiscard]] std::string ComplaintOfCallers(const Options& options,
                                             const std::function<std::string(SomeCluster& cluster)>& more = nullptr) {
  node::VectorSink sink;
  SomeCluster cluster(options, sink);
  cluster.Run();
  cluster.Settle(15'000);
  const std::size_t healed = cluster.workload().calls().size();
  cluster.Settle(5'000);
  std::vector<CounterCall> heard;
  for (const cluster::ActorCall& call : cluster.workload().calls()) {
    if (call.is_committed && call.version == 0) return call.actor + ": a call was told that it made nothing";
    heard.push_back({call.actor, call.begun, call.ended, call.is_committed ? call.version : 0});
  }
  const std::string complaint = ComplaintOf(heard);
  if (!complaint.empty()) return complaint;
  const std::string of_service = ComplaintAboutService(heard, healed);
  return of_service.empty() && more ? more(cluster) : of_service;
}

}  // namespace kelpie::impl_test
