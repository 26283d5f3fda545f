#include "impl/torture/call_patterns.h"

#include <atomic>
#include <future>
#include <span>
#include <vector>

#include "impl/machines/node/node_rows.h"
#include "impl/server/client_names.h"
#include "impl/torture/caller.h"

namespace kelpie::torture {
namespace {

constexpr int kRaces = 3;
constexpr int kCountersPerRace = 3;

// Returns whether a call has committed.
bool AwaitWithSlowSyncs(LocalCluster& cluster, std::vector<std::future<bool>>& calls,
                        const std::atomic<int>& open_count) {
  disk::FaultyDisk& disk = cluster.DiskOf(cluster.options().members.front());
  while (open_count > 0) {
    disk.Inject(disk::Fault::kHeldSyncs, "store");
    server::SleepMs(cluster.options().ttl_ms / 25);
    disk.Inject(disk::Fault::kNone);
    server::SleepMs(2);
  }
  bool has_committed = false;
  for (std::future<bool>& call : calls) has_committed = call.get() || has_committed;
  return has_committed;
}

}  // namespace

bool RaceForNewActors(LocalCluster& cluster, CallBook& book, const std::string& stem) {
  const LocalClusterOptions& options = cluster.options();
  cluster.EnsureSmallLimits(options.members.front());
  // The store's own node would always be first.
  const auto rivals = std::span(options.members).last(2);
  Caller reader(cluster, book, Caller::kService, options.ttl_ms);
  for (const std::string& node : rivals)
    cluster.Await(node + " to answer a read", [&] { return reader.Commits(node, ReadOf(stem)); });
  std::atomic<int> open_count = 0;
  const auto add = [&](const std::string& node, const std::string& counter) {
    const bool commits =
        Caller(cluster, book, Caller::kService, options.ttl_ms).Commits(node, {counter, "at" + node, 1, "add"});
    --open_count;
    return commits;
  };
  bool has_committed = false;
  for (int race = 0; race < kRaces; ++race) {
    std::vector<std::future<bool>> calls;
    for (int index = 0; index < kCountersPerRace; ++index) {
      const std::string counter = stem + "x" + std::to_string(race * kCountersPerRace + index);
      open_count += static_cast<int>(rivals.size());
      for (const std::string& node : rivals) calls.push_back(std::async(std::launch::async, add, node, counter));
    }
    has_committed = AwaitWithSlowSyncs(cluster, calls, open_count) || has_committed;
  }
  return has_committed;
}

bool KillDuringCall(LocalCluster& cluster, CallBook& book, const std::string& node, const std::string& client) {
  const std::int64_t ttl_ms = cluster.options().ttl_ms;
  cluster.DiskOf(node).Inject(disk::Fault::kHeldSyncs, "wal");
  std::future<void> call = std::async(std::launch::async, [&] {
    Caller(cluster, book, Caller::kCommand, ttl_ms / 2).Call(node, {"interrupted", client, 1, "add", true});
  });
  server::SleepMs(ttl_ms / 10);
  const bool has_died = cluster.Kill(node);
  cluster.DiskOf(node).Inject(disk::Fault::kNone);
  call.get();
  return has_died;
}

void ExhaustSpaceInGroup(LocalCluster& cluster, CallBook& book, const std::string& node, const std::string& counter) {
  constexpr std::size_t kFillers = 19;  // they exceed the largest segment
  const std::string filler(4096, 'x');
  const std::int64_t ttl_ms = cluster.options().ttl_ms;
  cluster.DiskOf(node).Inject(disk::Fault::kHeldSyncs, "wal");
  std::vector<std::future<void>> calls;
  for (std::size_t index = 0; index < 2 * kFillers; ++index) {
    const bool adds = index % 2 == 0;  // a filler has no effect that would show
    const machines::ClientCall call{adds ? counter : "filler", counter + "x" + std::to_string(index), 1,
                                    adds ? "add" : filler, true};
    calls.push_back(std::async(std::launch::async,
                               [&, call] { Caller(cluster, book, Caller::kService, ttl_ms).Call(node, call, false); }));
  }
  server::SleepMs(ttl_ms / 4);
  cluster.DiskOf(node).Inject(disk::Fault::kNoSpace, "wal");
  for (std::future<void>& call : calls) call.get();
}

bool RepeatForgottenCall(LocalCluster& cluster, CallBook& book) {
  const std::string& node = cluster.options().members.front();
  Caller caller(cluster, book, Caller::kService, cluster.options().ttl_ms);
  const auto new_call = [] { return machines::ClientCall{"forgetful", server::NewClientName(true), 1, "add"}; };
  const machines::ClientCall first = new_call();
  machines::ClientCall call = first;
  for (std::size_t count = 0; count <= machines::SharedClientsMax(machines::NodeOptions().window); ++count) {
    cluster.Await("a temporary client's call to commit", [&] { return caller.Commits(node, call); });
    do {
      call = new_call();
    } while (machines::ResultsKey(call) != machines::ResultsKey(first));
  }
  Caller(cluster, book, Caller::kCommand, cluster.options().ttl_ms).Call(node, first, false);
  return caller.Call(node, first, false).outcome == service::Outcome::kExpired;
}

}  // namespace kelpie::torture
