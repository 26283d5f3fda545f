// The first states of a run that a mapping's `LogInit` describes.
#pragma once

#include "checker/observe/mapping/mapped_states.h"

namespace kelpie::observe {

// LogInit replaces the conjuncts of Init that mention only variables which it gives values. `frame`: with the first
// line. It is an error if there is no such state.
[[nodiscard]] eval::Status FindLogStart(MappedStates& states, const eval::ConstantValues& constants, ExprId log_init,
                                        const eval::State& frame, LogStart& start);

inline constexpr std::size_t kStartStatesMax = 1'000'000;

// The conjuncts of a predicate, with those of Init that it does not replace.
[[nodiscard]] std::vector<ExprId> MergeWithInit(MappedStates& states, const std::vector<ExprId>& predicate,
                                                bool* is_any_replaced = nullptr);

// The states of those conjuncts. It stops at one more than kStartStatesMax.
[[nodiscard]] eval::Status ListStartStates(MappedStates& states, const eval::ConstantValues& constants,
                                           const std::vector<ExprId>& predicate, const eval::State& frame,
                                           LogStart& start);

}  // namespace kelpie::observe
