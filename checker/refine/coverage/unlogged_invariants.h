// Finds the invariants whose premise only the actions that a log does not show can make true.
//
//   for (const std::string& name : FindUnloggedInvariants(program, constants, {"Replicate"}, starts, trivial)) ...
//
// Abstract interpretation gives each variable the values that the logged actions can give it, whatever the other
// variables hold. An invariant is found if its premise is false for all those values, but not for those that all
// actions can give. What the interpreter cannot decide is not found.
#pragma once

#include <set>
#include <span>
#include <string>
#include <vector>

#include "checker/eval/evaluator.h"

namespace kelpie::refine {

// Returns some of `invariants`. `starts`: the first states, or none for those of Init.
[[nodiscard]] std::vector<std::string> FindUnloggedInvariants(const program::Program& program,
                                                              const eval::ConstantValues& constants,
                                                              const std::set<std::string>& unlogged_actions,
                                                              std::span<const eval::State> starts,
                                                              const std::vector<std::string>& invariants);

}  // namespace kelpie::refine
