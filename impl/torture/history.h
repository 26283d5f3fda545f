// What the clients saw, and whether one correct copy of each actor explains it.
//
//   const HistoryVerdict verdict = CheckHistory(calls, actors::SampleTypes());
//
// The check uses nothing but the clients' own observations, so it does not depend on the records or the projector. The
// actor's type is the sequential model. A lost or repeated call shows in a later reply.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "impl/actors/registry.h"

namespace kelpie::torture {

inline constexpr std::int64_t kNeverNs = std::numeric_limits<std::int64_t>::max();

// One attempt of a call. An attempt that was certainly not executed is no part of the history.
struct ClientCall {
  std::string actor;
  std::string message = {};
  std::string id = {};  // the same in all attempts of a call; empty: the call has no other attempt
  std::int64_t begin_ns = 0;
  // The call has taken effect by this time. With kNeverNs it takes effect once or never.
  std::int64_t end_ns = kNeverNs;
  std::optional<std::string> reply = std::nullopt;
};

struct HistoryVerdict {
  std::string anomaly;    // why the history is not linearizable
  std::string undecided;  // the actor for which the search reached its limit
};

// Decides linearizability of each actor's calls. The search keeps at most `candidates_max` orders of concurrent calls.
// Requires: the actors' types are registered, and call no tools.
[[nodiscard]] HistoryVerdict CheckHistory(std::vector<ClientCall> attempts, const actors::Registry& types,
                                          std::size_t candidates_max = 100'000);

}  // namespace kelpie::torture
