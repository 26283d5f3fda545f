// Whether an action is true, by its text alone, of every step that changes nothing: x'[k] >= x[k], P => P'.
#pragma once

#include <cstdint>

#include "checker/program/program.h"

namespace kelpie::slice {

enum class StutteringProof : std::uint8_t { kProved, kNotProved, kTooLarge };

// Visits at most 2,000 formulas.
[[nodiscard]] StutteringProof ProveForStuttering(const program::Program& program, resolve::ExprId action);

}  // namespace kelpie::slice
