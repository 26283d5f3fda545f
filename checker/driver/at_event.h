// The value of an expression in the states that explain a trace up to an event (--at N --eval EXPR).
#pragma once

#include <functional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "checker/driver/trace_check.h"

namespace kelpie::driver {

using StateFunction = std::function<tl::expected<eval::Value, std::string>(const eval::State&)>;

// The expression as a function of the states of `c.program`. Errors call it `option`.
[[nodiscard]] tl::expected<StateFunction, std::string> CompileExpression(const report::CheckCase& c,
                                                                         const std::string& expression,
                                                                         const std::string& option,
                                                                         const CheckOptions& options);

// One value for each state of `c.frontier`, or the text of an error with its place in the expression. The first 16
// states in which an ENABLED is false get its false guards.
[[nodiscard]] tl::expected<report::StatesAt, std::string> EvaluateInFrontier(const report::CheckCase& c,
                                                                             const std::string& expression,
                                                                             const CheckOptions& options);

}  // namespace kelpie::driver
