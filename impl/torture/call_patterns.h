// Calls that the steady clients seldom make. Each function returns whether the calls have had the intended outcome.
//
//   const bool has_evidence = RaceForNewActors(cluster, book, "raced1");
//
// They throw what LocalCluster::Await throws.
#pragma once

#include <string>

#include "impl/torture/call_book.h"
#include "impl/torture/local_cluster.h"

namespace kelpie::torture {

// Calls new counters at several nodes at once. The embedded store syncs slowly meanwhile, so rival claims share a
// batch. Requires: no actor's name starts with `stem`.
[[nodiscard]] bool RaceForNewActors(LocalCluster& cluster, CallBook& book, const std::string& stem);

// Kills the node after it has written a call to its log, and before it can reply. The client's further attempts are
// refused, and the node's next process executes the call. Returns what Kill does. Requires: the client is new.
[[nodiscard]] bool KillDuringCall(LocalCluster& cluster, CallBook& book, const std::string& node,
                                  const std::string& client);

// Lets temporary clients call a counter until it forgets the first one, and then repeats that client's call.
[[nodiscard]] bool RepeatForgottenCall(LocalCluster& cluster, CallBook& book);

// Lets calls of the new counter queue behind a sync of the node's log, which then has space for only the first of them.
// The disk keeps the fault kNoSpace.
void ExhaustSpaceInGroup(LocalCluster& cluster, CallBook& book, const std::string& node, const std::string& counter);

}  // namespace kelpie::torture
