// Recognises by their text the actions that set a variable to an argument, and those that keep it.
//
//   ParameterOfClock(program, issue, slot_of_now)      // 1 for Issue(i, t) == t >= now /\ now' = t /\ ...
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "checker/program/program.h"

namespace kelpie::observe {

// Whether the definition is evaluated by its body, without recursion.
[[nodiscard]] bool HasPlainBody(const program::Program& program, resolve::DefinitionId id);

// The slot v of a formula v' = t, where t is a parameter or a bound name.
[[nodiscard]] std::optional<std::uint32_t> ClockOfSetting(const program::Program& program, const resolve::Expr& e);

// The position of the parameter t for which each branch of the action has the conjunct clock' = t.
[[nodiscard]] std::optional<std::size_t> ParameterOfClock(const program::Program& program, resolve::DefinitionId action,
                                                          std::uint32_t clock);
// The clock of an action with one parameter.
[[nodiscard]] std::optional<std::uint32_t> FindClockOf(const program::Program& program, resolve::DefinitionId action);
// Whether each branch of the action has a conjunct that leaves the clock unchanged.
[[nodiscard]] bool KeepsClock(const program::Program& program, resolve::DefinitionId action, std::uint32_t clock);

}  // namespace kelpie::observe
