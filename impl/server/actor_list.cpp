#include "impl/server/actor_list.h"

#include <algorithm>
#include <map>
#include <set>

#include "impl/machines/node/node_rows.h"
#include "impl/machines/registry/registry_rows.h"
#include "impl/server/posix.h"
#include "impl/wire/schema.h"

namespace kelpie::server {
namespace {

struct ActorList {
  std::vector<std::string> names;
  bool is_complete = true;
};

// By node, the number of its newest grant that has not been read.
using UnreadGrants = std::map<std::string, std::uint64_t>;

// Returns the keys of one read, from all nodes in turn.
std::vector<store::Key> TakeGrantKeys(UnreadGrants& unread) {
  std::vector<store::Key> keys;
  while (!unread.empty() && (keys.empty() || keys.size() + unread.size() <= store::Limits{}.operations_max)) {
    for (auto& [node, number] : unread) keys.push_back(machines::GrantKey(node, number--));
    std::erase_if(unread, [](const auto& entry) { return entry.second == 0; });
  }
  return keys;
}

RequestResult<ActorList> ListActors(ClusterClient& client, std::int64_t deadline_ms) {
  const auto members = client.Members(deadline_ms);
  if (!members) return tl::make_unexpected(members.error());
  // The first stores have no grants, and only the actors of their founding.
  const std::vector<std::string> defaults = DefaultFoundingActors();
  std::vector<store::Key> keys;
  keys.reserve(defaults.size() + members->size());
  for (const std::string& actor : defaults) keys.push_back(machines::LeaseKey(actor));
  for (const std::string& node : *members) keys.push_back(machines::LoadKey(node));
  const auto rows = client.Read(keys, deadline_ms);
  if (!rows) return tl::make_unexpected(rows.error());

  ActorList list;
  if (client.cluster().actors != defaults) list.names = client.cluster().actors;
  std::set<std::string> found(list.names.begin(), list.names.end());
  for (const std::string& actor : defaults) {
    if (rows->at(machines::LeaseKey(actor)).version != 0) found.insert(actor);
  }
  UnreadGrants unread;
  for (const std::string& node : *members) {
    const std::uint64_t newest = store::CounterOf(rows->at(machines::LoadKey(node)).version);
    if (newest != 0) unread[node] = newest;
  }
  const std::int64_t end_ms = (NowMs() + deadline_ms) / 2;
  while (!unread.empty() && found.size() <= wire::kActorsMax && NowMs() <= end_ms) {
    const auto grants = client.Read(TakeGrantKeys(unread), deadline_ms);
    if (!grants) return tl::make_unexpected(grants.error());
    for (const auto& [key, row] : *grants) found.merge(machines::DecodeRoster(row));
  }
  list.is_complete = unread.empty() && found.size() <= wire::kActorsMax;
  for (const std::string& actor : list.names) found.erase(actor);
  list.names.insert(list.names.end(), found.begin(), found.end());
  list.names.resize(std::min(list.names.size(), wire::kActorsMax));
  return list;
}

}  // namespace

RequestResult<ClusterStatus> StatusOfAll(ClusterClient& client, std::int64_t deadline_ms) {
  const auto list = ListActors(client, deadline_ms);
  if (!list) return tl::make_unexpected(list.error());
  auto status = client.Status(list->names, deadline_ms);
  if (status) status->is_truncated = !list->is_complete;
  return status;
}

}  // namespace kelpie::server
