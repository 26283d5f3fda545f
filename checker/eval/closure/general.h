// The functions that evaluate each opcode, whatever its operands are. They define the results and the errors, and
// `--no-caches` runs on them alone.
#pragma once

#include "checker/eval/closure/closure.h"

namespace kelpie::eval {

// Sets the three functions of the closure.
void LinkGeneral(const Node& node, Closure& closure);

// The `eval` of a formula, which calls its `test`, and the `test` of any other node, which calls its `eval`.
Value EvalTruth(Interpreter& in, const Closure& self, Value* f);
bool TestValue(Interpreter& in, const Closure& self, Value* f);

// What specialized functions fall back to.
Value EvalName(Interpreter& in, const Closure& self, Value* f);
Closure::Eval GeneralEval(Opcode op);
Closure::Test GeneralTest(Opcode op);

}  // namespace kelpie::eval
