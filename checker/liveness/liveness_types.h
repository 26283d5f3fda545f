// The options of a liveness check, and the state of a liveness property at the end of a trace.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/eval_types.h"

namespace kelpie::liveness {

struct LivenessOptions {
  std::size_t tableau_max = 10'000;  // --max-tableau: nodes of the automaton of one property
  // Told before an atom is evaluated in a state, or in a step from it; null: nobody wants to know.
  std::function<void(std::uint32_t state)> look_at;
};

enum class LivenessStatus : std::uint8_t { kSatisfied, kPending, kViolated, kUndecided };

using BoundNames = std::vector<std::pair<std::string, eval::Value>>;

struct Obligation {
  tla::Span span;           // of what has to come true; unknown where the text does not have it by itself
  std::uint64_t since = 0;  // event; 0: the beginning
  BoundNames bound;         // for whom
};

struct PropertyProgress {
  std::string name;
  LivenessStatus status = LivenessStatus::kPending;
  std::vector<Obligation> owed;  // of the shortest set
  std::uint64_t at = 0;          // kViolated: the event that settled it; 0: the end
  std::string reason;            // kUndecided
};

}  // namespace kelpie::liveness
