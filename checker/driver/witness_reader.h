// Reads the file of `check --witness` and validates each of its steps against the specification and the trace.
#pragma once

#include <string>
#include <vector>

#include "checker/report/results.h"

namespace kelpie::driver {

struct WitnessOptions {
  std::string trace;  // empty: those that the witness names
  std::string spec;
  std::string config;
  std::vector<std::string> library;
  eval::EvalOptions eval;
  std::vector<std::string> maps;
};

[[nodiscard]] report::WitnessVerdict RecheckWitness(const std::string& file, const WitnessOptions& options);

}  // namespace kelpie::driver
