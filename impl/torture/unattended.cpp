#include "impl/torture/unattended.h"

#include <algorithm>
#include <utility>

namespace kelpie::torture {
namespace {

// A tool call ends after four requests of one TTL each, and an owner is replaced in less than two.
constexpr int kStillRoundsMax = 15;

std::vector<std::string> IdleActors() { return {"idle1", "idle2", kUnattendedAgent}; }

// Returns an empty string if there is none.
std::string DescribeOpenWork(const server::ClusterStatus& status) {
  std::string work;
  for (const server::ActorStatus& actor : status.actors) {
    if (IsOpen(actor.migration)) {
      work.append("the migration of ")
          .append(actor.name)
          .append(" is ")
          .append(ToString(actor.migration.phase))
          .append("; ");
    }
    if (actor.awaits_tool) work.append(actor.name).append(" is in the state '").append(actor.state).append("'; ");
  }
  return work;
}

}  // namespace

Unattended::Unattended(const LocalCluster& cluster)
    : nodes_(cluster.options().members),
      ttl_ms_(cluster.options().ttl_ms),
      client_(cluster.ClientAddress(nodes_.front()), cluster.client_tls()) {}

server::RequestResult<server::ClusterStatus> Unattended::Status(const std::vector<std::string>& actors) {
  if (!is_open_) {
    if (const auto opened = client_.Open(SoonMs()); !opened) return tl::make_unexpected(opened.error());
    is_open_ = true;
  }
  return client_.Status(actors, SoonMs());
}

bool Unattended::Move(sim::Random& random) {
  const auto status = Status(IdleActors());
  if (!status) return false;
  const server::ActorStatus& agent = status->actors.back();
  const server::ActorStatus& actor = status->actors[random.Below(status->actors.size())];
  if (!IsOpen(actor.migration)) {
    // Only an actor with a live owner can migrate.
    if (&actor != &agent) (void)client_.Call({.actor = actor.name, .message = "get", .places_actor = true}, SoonMs());
    (void)client_.RequestMove(actor.name, nodes_[random.Below(nodes_.size())], SoonMs());
  }
  return !agent.awaits_tool && !IsOpen(agent.migration);
}

// A round lasts at least one TTL, and until every other actor has answered a call.
Unattended::End Unattended::AwaitEnd(LocalCluster& cluster, std::vector<std::string> actors,
                                     const std::function<bool(std::int64_t)>& is_served_since) {
  for (std::string& own : IdleActors()) {
    if (std::count(actors.begin(), actors.end(), own) == 0) actors.push_back(std::move(own));
  }
  End end;
  std::string work;
  std::uint64_t term = 0;
  int rounds = 0;
  std::int64_t round_ns = server::NowNs();
  cluster.Await("the migrations and the agent that nobody calls to finish", [&] {
    const auto status = Status(actors);
    if (!status) return false;
    end.rows = status->actors;
    if (const std::string open = DescribeOpenWork(*status); open != work || status->primary.term != term) {
      work = open;
      term = status->primary.term;
      rounds = 0;
    }
    if (server::NowNs() - round_ns >= ttl_ms_ * server::kNsPerMs && is_served_since(round_ns)) {
      ++rounds;
      round_ns = server::NowNs();
    }
    return work.empty() || rounds > kStillRoundsMax;
  });
  if (work.empty()) return end;
  end.anomaly =
      work + "without a call this has not changed in " + std::to_string(kStillRoundsMax) + " TTLs of a healthy cluster";
  return end;
}

}  // namespace kelpie::torture
