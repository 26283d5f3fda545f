// The first states of a run that a mapping's `LogInit` describes.
#pragma once

#include "checker/observe/mapping/mapped_states.h"

namespace kelpie::observe {

// LogInit replaces the conjuncts of Init that mention only variables which it gives values. `frame`: with the first
// line. It is an error if there is no such state.
[[nodiscard]] eval::Status FindLogStart(MappedStates& states, const eval::ConstantValues& constants, ExprId log_init,
                                        const eval::State& frame, LogStart& start);

}  // namespace kelpie::observe
