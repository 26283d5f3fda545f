// The calls that end a run, and show the clients what has become of their earlier ones.
//
//   SettleCalls(cluster, book, status.actors);   // after a run that came to its end
//   ReadWhatIsLeft(cluster, book);               // after one that did not
#pragma once

#include <vector>

#include "impl/server/cluster_client.h"
#include "impl/torture/call_book.h"
#include "impl/torture/local_cluster.h"

namespace kelpie::torture {

// Reads and settles each actor, and repeats the calls that have no reply (impl/service/README.md). Throws what
// LocalCluster::Await throws. Requires: the logs were drained before these rows were read, and no other client runs.
void SettleCalls(LocalCluster& cluster, CallBook& book, const std::vector<server::ActorStatus>& rows);

// A node that finds acknowledged commits missing stops, so no client would see the loss. This starts the nodes as an
// operator does who accepts it, and reads each actor that answers within some TTLs. It kills the nodes again.
void ReadWhatIsLeft(LocalCluster& cluster, CallBook& book);

}  // namespace kelpie::torture
