#include "impl/torture/backlog.h"

namespace kelpie::torture {
namespace {

constexpr const char* kBacklogCounter = "backlog";
constexpr std::uint64_t kBacklogClients = 4;

}  // namespace

bool Backlog::Offer(const std::string& node) {
  const std::string name = "nemesis" + std::to_string(accepted_count_ % kBacklogClients);
  const machines::ClientCall call{kBacklogCounter, name, accepted_count_ / kBacklogClients + 1, "add", true};
  is_open_ = caller_.Call(node, call).outcome != service::Outcome::kAccepted;
  if (!is_open_) ++accepted_count_;
  return !is_open_;
}

void Backlog::Accept(const std::string& node, std::uint64_t count) {
  for (; count > 0; --count) cluster_.Await(node + " to accept a call", [&] { return Offer(node); });
}

void Backlog::AwaitReplay(const std::string& node) {
  cluster_.Await(node + " to drain its backlog", [&] { return cluster_.CountLogged(node, "wal_replayed") > 0; });
}

void Backlog::Verify(const std::string& node) {
  AwaitReplay(node);
  std::string count;
  cluster_.Await(node + " to answer a read", [&] {
    const service::Reply reply = caller_.Call(node, ReadOf(kBacklogCounter));
    count = reply.text;
    return reply.outcome == service::Outcome::kCommitted;
  });
  const bool is_right =
      count == std::to_string(accepted_count_) || (is_open_ && count == std::to_string(accepted_count_ + 1));
  if (is_right || !anomaly_.empty()) return;
  anomaly_ = std::string(kBacklogCounter) + ": " + std::to_string(accepted_count_) +
             " calls were accepted during outages, and the count is " + count;
}

}  // namespace kelpie::torture
