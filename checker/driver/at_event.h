// The value of an expression in the states that explain a trace up to an event (--at N --eval EXPR).
//
// The expression is TLA+ over the names of the specification: it is read as a definition of a module that extends it.
// It may also name the model values of the model file and of the trace's header.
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

// One value for each state of `c.frontier`, or the text of an error with its place in the expression.
[[nodiscard]] tl::expected<std::vector<eval::Value>, std::string> EvaluateInFrontier(const report::CheckCase& c,
                                                                                     const std::string& expression,
                                                                                     const CheckOptions& options);

}  // namespace kelpie::driver
