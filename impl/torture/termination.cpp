#include "impl/torture/termination.h"

#include "impl/server/posix.h"

namespace kelpie::torture {

bool TerminateOwner(LocalCluster& cluster, CallBook& book, server::ClusterClient& client, const std::string& victim) {
  const std::int64_t timeout_ms = 2 * cluster.options().ttl_ms;
  const std::string counter = "handed" + std::to_string(book.Actors().size());
  const auto add = [&](Caller::Route route, std::uint64_t sequence) {
    cluster.Await(counter + " to commit a call", [&] {
      return Caller(cluster, book, route, timeout_ms).Commits(victim, {counter, "nemesis", sequence, "add"});
    });
  };
  add(Caller::kCommand, 1);
  cluster.Stop(victim);
  const bool has_handed_over = cluster.CountLogged(victim, "handed_over") > 0;
  // Nobody else calls the counter, so no takeover can hide that the node has kept it.
  server::RequestResult<server::ClusterStatus> status;
  cluster.Await("the store to answer", [&] {
    status = client.Status(book.Actors(), server::NowMs() + timeout_ms);
    return status.has_value();
  });
  for (const server::ActorStatus& actor : status->actors) {
    if (has_handed_over && actor.owner == victim) {
      throw CrashedError(victim + " logged handed_over, and ended as the owner of " + actor.name);
    }
  }
  add(Caller::kFailover, 1);
  add(Caller::kFailover, 2);
  cluster.Await("the list of actors",
                [&] { return Caller(cluster, book, Caller::kFailover, timeout_ms).ReadFromStatus(victim, counter); });
  cluster.Start(victim);
  return has_handed_over;
}

}  // namespace kelpie::torture
