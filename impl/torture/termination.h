// The fault `terminate`: a node gets SIGTERM, and a client that knows all nodes goes on without it.
//
//   has_evidence = TerminateOwner(cluster, book, client, "n2");
//
// The node first gets a new counter. While it is down, the client repeats that call, makes another and lists the
// actors, each time beginning at the stopped node. KelpieClients checks the replies, and takes the list as a read of
// the counter.
#pragma once

#include <string>

#include "impl/torture/caller.h"

namespace kelpie::torture {

// Restarts the node, and returns whether it had logged `handed_over`. Throws what LocalCluster::Await throws, and
// CrashedError if the node logged that and still owns an actor. Requires: `client` is open, and at another node.
[[nodiscard]] bool TerminateOwner(LocalCluster& cluster, CallBook& book, server::ClusterClient& client,
                                  const std::string& victim);

}  // namespace kelpie::torture
