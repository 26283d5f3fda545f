// Finds a logged value that its place in the specification can never hold, such as "1,250" among integers.
//
//   if (std::optional<BadInput> bad = FindMisfit(program, evaluator, rejected_step)) ...
//
// No behavior has such a value, so its rejection says nothing about the system. Ask only about a step that was
// rejected: each call infers the types anew, and a step may never compare the value.
#pragma once

#include <optional>

#include "checker/observe/observation.h"

namespace kelpie::observe {

inline constexpr const char* kMisfitCode = "wrong-kind";

// Of a step with several branches, each must have one. `evaluator` gives the constants of `program`.
[[nodiscard]] std::optional<BadInput> FindMisfit(const program::Program& program, eval::Evaluator& evaluator,
                                                 const ObservedStep& step);

}  // namespace kelpie::observe
