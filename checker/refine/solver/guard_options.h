// Which engine finds the steps of a check (--guards), and the limits of the solver.
#pragma once

#include <cstdint>

#include "checker/symbolic/solver_types.h"

namespace kelpie::refine {

enum class GuardEngine : std::uint8_t {
  kConcrete,
  kAuto,  // the concrete search; the solver where a set has no end
  kZ3,
  kBoth,
};

struct GuardOptions {
  GuardEngine engine = GuardEngine::kConcrete;  // --guards
  symbolic::GuardLimits limits;
  // Where states cannot be listed and those that are followed end; reaching one is inconclusive.
  std::uint64_t queries_max = 3'000;  // --max-queries: to find others, for one event
  std::uint64_t back_max = 512;       // --max-back: events that are kept for that
};

}  // namespace kelpie::refine
