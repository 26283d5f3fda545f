// What the clients of the counters saw, and whether one correct counter for each actor explains it.
//
//   const std::string anomaly = FindAnomaly(calls);   // empty: the history is linearizable
//
// The check uses nothing but the clients' own observations, so it does not depend on the records or the projector. A
// lost commit shows as a count that is returned twice, or that is lower than an earlier one.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace kelpie::torture {

// A call that was committed or has an unknown outcome. One that was certainly not executed is no part of the history.
struct ClientCall {
  std::string actor;
  std::int64_t begin_ns = 0;
  std::int64_t end_ns = 0;
  std::optional<std::uint64_t> count;  // none: unknown; it may take effect once, at any time after it began
};

// Decides linearizability exactly, in O(n log n): the counts fix the order of the committed calls.
[[nodiscard]] std::string FindAnomaly(std::vector<ClientCall> calls);

}  // namespace kelpie::torture
