// Finds the variables that steps only write, such as a counter or a history. No verdict depends on their values, so a
// step of one id may change them.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/program/program.h"
#include "checker/slice/sort.h"

namespace kelpie::slice {

// `init`: its conjuncts. An invariant may demand that an unread variable is in Int, or in Nat if it only grows.
[[nodiscard]] Slots FindUnreadVariables(const program::Program& spec, const std::vector<ExprId>& init,
                                        const std::vector<ExprId>& properties);

// The slot v of a formula v' = e, and that of v \in Nat or v \in Int.
[[nodiscard]] std::optional<std::uint32_t> AssignedVariable(const program::Program& program, const resolve::Expr& e);
[[nodiscard]] std::optional<std::uint32_t> TypedVariable(const program::Program& program, const resolve::Expr& e);

}  // namespace kelpie::slice
