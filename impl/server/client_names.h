// The names of clients, as far as they depend on the wall clock (impl/machines/node/call_results.h).
//
//   call.client = NewClientName(/*is_temporary=*/true);   // c8133@1798345264000
//   const std::string problem = CheckClientCall(call);
#pragma once

#include <cstdint>
#include <string>

#include "impl/machines/node/call_results.h"
#include "impl/server/posix.h"
#include "impl/wire/schema.h"

namespace kelpie::server {

// An actor that forgets a client refuses all older ones, so one from the future would shut out those of the present.
inline constexpr std::uint64_t kClientAheadMsMax = 60'000;

[[nodiscard]] inline std::string NewClientName(bool is_temporary) {
  std::string name = "c" + std::to_string(RandomBits());
  if (is_temporary) name += machines::kClientTimeSeparator + std::to_string(WallClockMs());
  return name;
}

// Returns why a node does not take this call from a client, or an empty string.
[[nodiscard]] inline std::string CheckClientCall(const machines::ClientCall& call) {
  if (std::string problem = wire::CheckCall(call); !problem.empty()) return problem;
  const std::uint64_t created_ms = machines::TimeOfClient(call.client);
  if (created_ms == 0 || created_ms <= WallClockMs() + kClientAheadMsMax) return "";
  return "the time of the client " + call.client + " is more than a minute ahead of the node's clock, which reads " +
         std::to_string(WallClockMs()) + "; set the clocks, or name a client without a time";
}

}  // namespace kelpie::server
