// Which variables a formula about a step wants to stay as they are.
//
//   const FrameConditions conditions = FindFrameConditions(code, variable_count, false);
//   if ((conditions.stays[disjunct] & changed) != 0) ...          // false, whatever else it says
//
// Most disjuncts of a next-state relation end with what is UNCHANGED, which is asked last and settles most. A step that
// some disjunct allows is found without looking at those. What no disjunct allows is looked at again in text order,
// since what was passed over may have had no value: so errors are told as ever, but not those of a disjunct that
// another one made unnecessary. Nothing is skipped under a negation or in a condition.
#pragma once

#include <cstdint>
#include <vector>

#include "checker/program/code.h"
#include "checker/value/value.h"

namespace kelpie::eval {

struct FrameConditions {
  // Of the first 64 variables, a bit each, by node; empty: nothing is gained, or evaluating the formula has effects
  // that would be missed.
  std::vector<std::uint64_t> stays;
  // UNCHANGED of functions and sets that have a name, as a refinement mapping makes them: one node for each. They have
  // the bits behind the variables', as long as there are some.
  std::vector<program::NodeId> derived;
};

// `follows_changes`: of EvalOptions; then what is derived counts, too, and an \E about the step is a gain.
// Cost: O(nodes).
[[nodiscard]] FrameConditions FindFrameConditions(const program::Code& code, std::size_t variable_count,
                                                  bool follows_changes);
// The bits of those that differ.
[[nodiscard]] std::uint64_t ChangedVariables(const Value* state, const Value* next, std::size_t variable_count);

}  // namespace kelpie::eval
