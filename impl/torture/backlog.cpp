#include "impl/torture/backlog.h"

#include <algorithm>
#include <cstddef>
#include <future>
#include <utility>
#include <vector>

namespace kelpie::torture {
namespace {

constexpr std::size_t kBacklogCounters = 4;
constexpr std::size_t kClientsPerCounter = 4;
// Each batch gets the whole of --wait-ms, so that a slow machine does not count as a stalled node.
constexpr std::uint64_t kBatchCallsPerClient = 25;

}  // namespace

void WaitWhileProgressing(const std::function<void()>& wait, const std::function<std::string()>& read_progress) {
  constexpr int kWaitsMax = 10;
  std::string before;
  for (int waits = 1;; ++waits) {
    try {
      return wait();
    } catch (const StalledError&) {
      const std::string progress = read_progress();
      if (std::exchange(before, progress) == progress || waits == kWaitsMax) throw;
    }
  }
}

Backlog::Backlog(LocalCluster& cluster, CallBook& book) : cluster_(cluster) {
  // A log that opens again drops the calls that wait, so an attempt is short.
  const std::int64_t timeout_ms = cluster.options().ttl_ms / 4;
  for (std::size_t index = 0; index < kBacklogCounters * kClientsPerCounter; ++index) {
    clients_.push_back({.caller = Caller(cluster, book, Caller::kAlternating, timeout_ms),
                        .name = "nemesis" + std::to_string(index % kClientsPerCounter),
                        .counter = "backlog" + std::to_string(index / kClientsPerCounter)});
  }
}

bool Backlog::Offer(Client& client, const std::string& node) {
  const machines::ClientCall call{client.counter, client.name, client.accepted_count + 1, "add", true};
  client.is_open = client.caller.Call(node, call).outcome != service::Outcome::kAccepted;
  if (!client.is_open) ++client.accepted_count;
  return !client.is_open;
}

bool Backlog::Offer(const std::string& node) {
  const bool is_accepted = Offer(clients_[turn_ % kClientsPerCounter], node);
  if (is_accepted) ++turn_;
  return is_accepted;
}

void Backlog::Accept(const std::string& node, std::uint64_t count) {
  for (; count > 0; --count) cluster_.Await(node + " to accept a call", [&] { return Offer(node); });
}

void Backlog::AcceptConcurrently(const std::string& node, std::uint64_t count) {
  for (std::uint64_t done = 0; done < count; done += kBatchCallsPerClient * clients_.size()) {
    std::vector<std::uint64_t> missing(clients_.size(), kBatchCallsPerClient);
    cluster_.Await(node + " to accept a batch of calls", [&] {
      std::vector<std::future<void>> senders;
      senders.reserve(clients_.size());
      for (std::size_t index = 0; index < clients_.size(); ++index) {
        senders.push_back(std::async(std::launch::async, [&, index] {
          while (missing[index] > 0 && Offer(clients_[index], node)) --missing[index];
        }));
      }
      for (std::future<void>& sender : senders) sender.get();
      return std::ranges::max(missing) == 0;
    });
  }
}

std::string Backlog::ReadCount(const std::string& node, const std::string& counter) {
  std::string count;
  cluster_.Await(node + " to answer a read", [&] {
    const service::Reply reply = clients_.front().caller.Call(node, ReadOf(counter));
    count = reply.text;
    return reply.outcome == service::Outcome::kCommitted;
  });
  return count;
}

void Backlog::AwaitReplay(const std::string& node) {
  const auto is_drained = [&] { return cluster_.CountLogged(node, "wal_replayed") > 0; };
  const auto read_counts = [&] {
    std::string counts;
    for (std::size_t index = 0; index < clients_.size(); index += kClientsPerCounter) {
      if (clients_[index].accepted_count > 0) counts += ReadCount(node, clients_[index].counter) + " ";
    }
    return counts;
  };
  WaitWhileProgressing([&] { cluster_.Await(node + " to drain its backlog", is_drained); }, read_counts);
}

void Backlog::Verify(const std::string& node) {
  AwaitReplay(node);
  for (std::size_t index = 0; index < clients_.size(); index += kClientsPerCounter)
    VerifyCounter(node, clients_[index].counter);
}

void Backlog::VerifyCounter(const std::string& node, const std::string& counter) {
  std::uint64_t accepted_count = 0;
  std::uint64_t open_count = 0;
  for (const Client& client : clients_) {
    if (client.counter != counter) continue;
    accepted_count += client.accepted_count;
    open_count += client.is_open ? 1 : 0;
  }
  if (accepted_count + open_count == 0) return;
  const std::string count = ReadCount(node, counter);
  for (std::uint64_t executed = 0; executed <= open_count; ++executed) {
    if (count == std::to_string(accepted_count + executed)) return;
  }
  if (!anomaly_.empty()) return;
  anomaly_ = counter + ": " + std::to_string(accepted_count) +
             " calls were accepted during outages, and the count is " + count;
}

}  // namespace kelpie::torture
