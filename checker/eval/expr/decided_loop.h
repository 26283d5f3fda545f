// Lets a large quantifier follow a change although one element decides it, so that its loop ends early.
//
//   FollowQuantifier(in, loop, elements, f, visit, is_useless, is_decided);
//
// A run keeps the elements that it could not rule out: a set of those that a change has affected, and all from some
// element on, which no run has reached. The next run visits these in order, so it finds the same decisive element and
// meets the same error as the whole loop.
#pragma once

#include "checker/eval/cache/loop_cache.h"

namespace kelpie::eval {

// `visit` returns false to end the loop, and then `is_decided` says whether its element has decided it; if not, no
// element does. `is_useless`: as in ForEachInLoop.
void FollowQuantifier(Interpreter& in, const Loop& loop, const LoopElements& elements, Value* f, ElementVisitor visit,
                      FunctionRef<bool()> is_useless, const bool& is_decided);

}  // namespace kelpie::eval
