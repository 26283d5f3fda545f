// Finds the variables that steps only write, such as a counter or a history. No verdict depends on their values, so a
// step of one id may change them.
//
// A step may overwrite such a variable, add to it, append to it or join a set to it, also below IF, CASE and EXCEPT. An
// invariant may give it a type that holds of the whole value exactly if it holds of each id's share.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "checker/program/program.h"
#include "checker/slice/sort.h"

namespace kelpie::slice {

// By slot: an expression that reads the variable. `init`: its conjuncts.
[[nodiscard]] std::map<std::uint32_t, ExprId> FindReaders(const program::Program& spec, const std::vector<ExprId>& init,
                                                          const std::vector<ExprId>& properties);

// The slot v of a formula v' = e, and that of v \in T or v \subseteq T with a constant T.
[[nodiscard]] std::optional<std::uint32_t> AssignedVariable(const program::Program& program, const resolve::Expr& e);
[[nodiscard]] std::optional<std::uint32_t> TypedVariable(const program::Program& program, const resolve::Expr& e);

// The parts of e in v' = e whose values go into the variable, or decide where they go.
[[nodiscard]] std::vector<ExprId> InputsOf(const program::Program& program, const resolve::Expr& assignment);

}  // namespace kelpie::slice
