// The names of clients, as far as they depend on the wall clock (impl/machines/node/call_results.h).
//
//   call.client = NewClientName(/*is_temporary=*/true);   // c8133@1798345264000
#pragma once

#include <string>

#include "impl/machines/node/call_results.h"
#include "impl/server/posix.h"

namespace kelpie::server {

[[nodiscard]] inline std::string NewClientName(bool is_temporary) {
  std::string name = "c" + std::to_string(RandomBits());
  if (is_temporary) name += machines::kClientTimeSeparator + std::to_string(WallClockMs());
  return name;
}

}  // namespace kelpie::server
