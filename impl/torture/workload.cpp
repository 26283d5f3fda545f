#include "impl/torture/workload.h"

#include <algorithm>
#include <utility>

#include "impl/server/client.h"

namespace kelpie::torture {
namespace {

constexpr int kClientCount = 6;
constexpr std::int64_t kThinkMsMax = 40;  // keeps a trace small enough to check in a fraction of the run's time
constexpr std::int64_t kStrayPerThousand = 100;

}  // namespace

Workload::Workload(const LocalCluster& cluster, const sim::Random& random) : actors_(cluster.options().actors) {
  for (const std::string& node : cluster.options().members) addresses_.push_back(cluster.ClientAddress(node));
  const std::int64_t ttl_ms = cluster.options().ttl_ms;
  for (int client = 0; client < kClientCount; ++client) {
    // Patient clients hear what a node says after a pause, and the others keep the cluster busy meanwhile.
    const std::int64_t timeout_ms = client % 3 == 0 ? 3 * ttl_ms : ttl_ms / 2;
    threads_.emplace_back(&Workload::RunClient, this, random.Split("client/" + std::to_string(client)), timeout_ms);
  }
}

void Workload::RunClient(sim::Random random, std::int64_t timeout_ms) {
  server::Client client;
  std::map<std::string, std::size_t> served_by;
  while (!is_stopping_) {
    server::SleepMs(random.Between(0, kThinkMsMax));
    const std::string& actor = actors_[random.Below(actors_.size())];
    const auto known = served_by.find(actor);
    const bool is_stray = known == served_by.end() || random.Chance(kStrayPerThousand);
    const std::size_t node = is_stray ? random.Below(addresses_.size()) : known->second;
    ClientCall call{.actor = actor, .message = "add", .begin_ns = server::NowNs()};
    const auto reply = client.Ask<wire::CallReply>(addresses_[node], wire::CallRequest{actor}, timeout_ms);
    if (reply && reply->is_committed) {
      call.end_ns = server::NowNs();
      call.reply = std::to_string(reply->count);
      served_by[actor] = node;
    } else {
      if (!is_stray) served_by.erase(actor);
      if (reply || reply.error().kind != server::RequestError::kUnknown) {
        ++refused_count_;
        continue;
      }
    }
    const std::lock_guard lock(mutex_);
    if (call.reply) served_ns_[actor] = std::max(served_ns_[actor], call.begin_ns);
    history_.push_back(std::move(call));
  }
}

bool Workload::HasServedAllSince(std::int64_t time_ns) const {
  const std::lock_guard lock(mutex_);
  return served_ns_.size() == actors_.size() &&
         std::all_of(served_ns_.begin(), served_ns_.end(), [time_ns](const auto& one) { return one.second > time_ns; });
}

void Workload::Join() {
  is_stopping_ = true;
  for (std::thread& thread : std::exchange(threads_, {})) thread.join();
}

std::vector<ClientCall> Workload::Stop() {
  Join();
  return std::move(history_);
}

}  // namespace kelpie::torture
