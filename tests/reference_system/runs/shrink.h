// From a run that violates to a small one that violates for the same reason.
//
//   const Shrunk small = Shrink(runs, options, "");
//   FAIL() << small.Text();   // how much is left, and the command that replays it
//
// The end behind the violation goes first. Then, again and again: fewer nodes, actors and clients, half of the steps
// under another seed; at last faults are left out, for a fault has a name that stays its own whatever else is left out.
// Nothing is assumed: each candidate is simulated and checked.
#pragma once

#include <cstdint>
#include <string>

#include "tests/reference_system/runs/judged_run.h"

namespace kelpie::cli {

struct Shrunk {
  cluster::SystemOptions options;
  std::string reason;
  std::uint64_t steps_before = 0;  // until the run that was given violated
  std::size_t faults_before = 0;
  std::size_t faults = 0;
  int tries = 0;
  [[nodiscard]] std::string Text() const;
};

// Requires: the run of `options` violates. At most `tries_max` runs are tried.
[[nodiscard]] Shrunk Shrink(const JudgedRuns& runs, const cluster::SystemOptions& options, const std::string& spec = "",
                            int tries_max = 400);

}  // namespace kelpie::cli
