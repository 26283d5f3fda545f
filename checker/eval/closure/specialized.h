// Functions for nodes whose operands can be found without evaluation: m.type = "ack", clock[n] + 1 < Len(log[n]).
//
// Each handles the usual case and calls the general function otherwise. Finding has no effects, so the general function
// can start again, and the results and errors are its own.
#pragma once

#include "checker/eval/closure/closure.h"

namespace kelpie::eval {

// Replaces the general functions of the closure where it can. Requires: the closures of its children are final.
void Specialize(const Code& code, Closure& closure);

}  // namespace kelpie::eval
