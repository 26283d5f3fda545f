// Compares `check` with the oracle on a given specification and model file.
//
//   const std::string description = CompareModel(checker, {"Lock.tla", "Lock.cfg"}, {}, folder, report);
#pragma once

#include <cstdint>
#include <string>

#include "tests/semantics/oracle/comparison.h"

namespace kelpie::oracle {

struct ModelOptions {
  std::uint64_t seed = 1;
  std::size_t trace_count = 60;
  std::size_t steps_max = 12;
  std::size_t states_max = 2000;  // beyond it the graph is partial, and the traces stay near the initial states
  std::vector<Mode> modes = AllModes();
};

// Returns a line that describes the graph. Throws std::runtime_error if `explore` gives no graph to walk.
std::string CompareModel(const Checker& checker, Model model, const ModelOptions& options, const std::string& folder,
                         Report& report);

}  // namespace kelpie::oracle
