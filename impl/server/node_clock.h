// The clock that a node's state machines read: the machine's, or one that `torture` has set off from it.
#pragma once

#include <cstdint>
#include <string>

#include "impl/server/posix.h"

namespace kelpie::server {

struct NodeClock {
  std::int64_t offset_ms = 0;
  std::int64_t drift_ppm = 0;

  [[nodiscard]] std::int64_t ReadNs() const {
    const std::int64_t now_ns = NowNs();
    const std::int64_t drift_ns = now_ns / kNsPerMs * drift_ppm + now_ns % kNsPerMs * drift_ppm / kNsPerMs;
    return offset_ms * kNsPerMs + now_ns + drift_ns;
  }
  [[nodiscard]] std::int64_t ReadMs() const { return ReadNs() / kNsPerMs; }
  // What distinguishes its name from that of the machine's clock.
  [[nodiscard]] std::string suffix() const {
    return offset_ms == 0 && drift_ppm == 0 ? "" : " " + std::to_string(offset_ms) + " " + std::to_string(drift_ppm);
  }
};

}  // namespace kelpie::server
