// Evaluates the ASSUMEs of instantiated modules (tla/resolve/instance_assumptions.h) for the constants of a trace.
//
//   const InstanceAssumptions found = CheckInstanceAssumptions(side, sources);
#pragma once

#include <set>
#include <string>

#include "checker/driver/spec_side.h"

namespace kelpie::driver {

// Each is named by FILE:LINE.
struct InstanceAssumptions {
  std::string broken;               // the first false one; empty: there is none
  std::set<std::string> unchecked;  // these have no value without arguments or a state, or cannot be evaluated
};

// Those of the mapping too. Requires: `side` has a program.
[[nodiscard]] InstanceAssumptions CheckInstanceAssumptions(const SpecSide& side, const tla::SourceMap& sources);

}  // namespace kelpie::driver
