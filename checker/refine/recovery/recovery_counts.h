// How far a search has followed a trace past its rejected events.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>

#include "checker/refine/verdict.h"

namespace kelpie::refine {

struct RecoveryCounts {
  struct Events {
    std::uint64_t explained = 0;
    std::uint64_t rejected = 0;
  };
  std::map<std::string, Events> actions;
  std::map<std::string, std::uint64_t> suspended;  // by invariant: the events before which a conjunct was false already
  std::uint64_t dropped_guesses = 0;
};

struct RecoveryStop {
  enum Code : std::uint8_t { kLostTrack, kOrders, kOperations, kSolver, kLimit, kInput, kStart, kLiveness };

  Code code = kLimit;
  std::string reason;
  EventReference where = {};  // without an index: the search did not begin

  [[nodiscard]] const char* name() const {
    return std::array{"lost-track", "orders", "operations", "solver", "limit", "input", "start", "liveness"}[code];
  }
};

}  // namespace kelpie::refine
