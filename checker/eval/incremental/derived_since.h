// Functions and sets that are derived from the state, such as the variables of a refinement mapping: made of what they
// were in another state, by evaluating the entries that read something else now (increment.h).
#pragma once

#include "checker/eval/cache/state_values.h"
#include "checker/eval/context.h"

namespace kelpie::eval {

// The value of the operator `node` in the current state, from its value in `known`. Unset: it has to be evaluated
// whole.
Value DerivedSince(Interpreter& in, const Node& node, const StateValues::Entry& known, Value* f);

}  // namespace kelpie::eval
