// The value of an expression inside a false formula, from the values that a report shows of that formula.
//
//   const std::optional<eval::Value> key = ValueAmong(conjunct.parts, spec, update.path[0]);
#pragma once

#include <optional>
#include <vector>

#include "checker/eval/eval_types.h"

namespace kelpie::refine {

// Nothing: it is no part, no literal, and not made of these by a constructor, a selection, +, - or an operator on sets.
// Also nothing: it may have another value in each of several applications of its operator.
[[nodiscard]] std::optional<eval::Value> ValueAmong(const std::vector<eval::ConjunctValue::Part>& parts,
                                                    const resolve::ResolvedSpec& spec, resolve::ExprId id);

}  // namespace kelpie::refine
