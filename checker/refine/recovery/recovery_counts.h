// How far a search has followed a trace past its rejected events.
#pragma once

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
};

struct RecoveryStop {
  static constexpr const char* kLostTrack = "lost-track";

  std::string code;  // as docs/json-output.md lists them
  std::string reason;
  EventReference where = {};  // without an index: the search did not begin
};

}  // namespace kelpie::refine
