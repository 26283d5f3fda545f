#include "impl/torture/last_calls.h"

#include <algorithm>
#include <iterator>
#include <string>

#include "impl/torture/caller.h"

namespace kelpie::torture {
namespace {

constexpr std::int64_t kSalvageTtlsMax = 8;

}  // namespace

void SettleCalls(LocalCluster& cluster, CallBook& book, const std::vector<server::ActorStatus>& rows) {
  const std::vector<std::string>& nodes = cluster.options().members;
  Caller caller(cluster, book, Caller::kAlternating, cluster.options().ttl_ms);
  std::size_t turn = 0;
  for (const server::ActorStatus& actor : rows) {
    cluster.Await(actor.name + " to answer a last read",
                  [&] { return caller.Commits(nodes[++turn % nodes.size()], ReadOf(actor.name)); });
    book.Settle(actor.name, {.is_moving = IsOpen(actor.migration), .awaits_tool = actor.awaits_tool});
  }
  // Without a read before it, a repeat would explain the effect of a request that was refused.
  std::vector<machines::ClientCall> calls;
  for (const std::string& actor : book.Actors()) {
    if (std::ranges::count(rows, actor, &server::ActorStatus::name) == 0) calls.push_back(ReadOf(actor));
  }
  std::ranges::copy(book.Unanswered(), std::back_inserter(calls));
  for (const machines::ClientCall& call : calls) {
    cluster.Await(call.actor + " to answer a last call", [&] {
      const service::Outcome outcome = caller.Call(nodes[++turn % nodes.size()], call, false).outcome;
      return outcome != service::Outcome::kUnknown && outcome != service::Outcome::kRefused;
    });
  }
}

void ReadWhatIsLeft(LocalCluster& cluster, CallBook& book) {
  const LocalClusterOptions& options = cluster.options();
  cluster.RestartAcceptingLoss();
  Caller caller(cluster, book, Caller::kService, options.ttl_ms / 2);
  std::vector<std::string> actors = book.Actors();
  const std::int64_t end_ms = server::NowMs() + std::min(kSalvageTtlsMax * options.ttl_ms, options.wait_ms_max);
  for (std::size_t turn = 0; !actors.empty() && server::NowMs() < end_ms; ++turn) {
    const std::string& node = options.members[turn % options.members.size()];
    std::erase_if(actors, [&](const std::string& actor) {
      return server::NowMs() < end_ms && caller.Commits(node, ReadOf(actor));
    });
    server::SleepMs(options.ttl_ms / 4);
  }
  cluster.KillAll();
}

}  // namespace kelpie::torture
