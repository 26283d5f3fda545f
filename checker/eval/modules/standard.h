// The entry points from the interpreter into the built-in modules.
//
// A new operator of a community module goes into the table of library.h. One of a standard module is a case of the
// switch in that module's file, std_*.cpp. checker/eval/README.md lists the steps.
#pragma once

#include <cstdint>

#include "checker/eval/context.h"

namespace kelpie::eval {

// Any operator with Opcode::kModuleOperator.
Value EvalModuleOperator(Interpreter& in, NodeId id, const Node& node, Value* f);

// Sequences, whose operators have opcodes of their own.
Value EvalSequence(Interpreter& in, NodeId id, const Node& node, Value* f);
Value EvalSubSeq(Interpreter& in, NodeId id, const Node& node, Value* f);
// Evaluates an argument of the operator `op`; fails unless it is a sequence.
Value Concatenated(const Value& left, const Value& right);  // of two sequences
Value SequenceArgument(Interpreter& in, NodeId id, Value* f, const char* op);

// Bags.
Value EvalBagOperator(Interpreter& in, NodeId id, const Node& node, Value* f);

// RandomElement and Randomization.
Value EvalRandom(Interpreter& in, NodeId id, const Node& node, Value* f);
// The cardinality of a described set, computed from its parts.
std::int64_t CountOf(Interpreter& in, NodeId set, Value* f);

// Community modules, by the table of library.h. Some of their sets answer membership without being built.
Value EvalLibrary(Interpreter& in, NodeId id, const Node& node, Value* f);
bool IsFiniteLibrarySet(Interpreter& in, const Node& node, Value* f);
bool IsAskedLibrarySet(const Interpreter& in, const Node& node);
bool InLibrarySet(Interpreter& in, NodeId id, const Node& node, Value* f, const Value& value, NodeId at);

}  // namespace kelpie::eval
