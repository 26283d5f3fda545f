// Sets and functions that are given by a rule, and what has such a part: <<Nat, 1>>, [f EXCEPT ![2] = 5] of a function
// on Nat. They are asked and applied, never stored.
//
// A rule is a Value of kind kLazy: a node with what it needs of its frame (LazyRule in compiled.h).
#pragma once

#include <algorithm>
#include <utility>

#include "checker/eval/interpreter.h"

namespace kelpie::eval {

Value MakeLazy(Interpreter& in, NodeId id, Value* f);
// Whether the rule is finite, so that Force can build it.
bool HasEnd(Interpreter& in, const Value& lazy);
// Builds the value of a rule; returns any other value as it is.
Value Force(Interpreter& in, Value value);
Value ApplyRule(Interpreter& in, const Value& lazy, const Value& argument, NodeId at);
Value DomainOfRule(Interpreter& in, const Value& function, NodeId at);
bool IsInDomainOf(Interpreter& in, const Value& function, const Value& argument, NodeId at);
Value ChangedRule(Interpreter& in, const Value& function, const Value& argument, Value part, NodeId at);

// A part of a tuple, record, function or enumerated set: made, unless it has no end.
inline Value PartOf(Interpreter& in, NodeId id, Value* f) {
  Value value = in.Eval(id, f);
  if (value.is_lazy() && HasEnd(in, value)) [[unlikely]]
    return Force(in, std::move(value));
  return value;
}

// Constructors whose parts may have no end.
[[nodiscard]] inline bool HasParts(Opcode op) {
  return op == Opcode::kTuple || op == Opcode::kRecord || op == Opcode::kSetEnumeration;
}

// Does a rule of this node give a function, not a set?
[[nodiscard]] inline bool IsFunctionNode(Opcode op) {
  return op == Opcode::kFunction || op == Opcode::kRecursiveFunction || op == Opcode::kTuple || op == Opcode::kRecord;
}

// Asks a rule, in its own code and a copy of the frame it was met in. Of a changed function there is none to ask.
template <typename Ask>
auto AskLazy(Interpreter& in, const Value& lazy, const Ask& ask) {
  const auto& rule = *static_cast<const LazyRule*>(lazy.lazy());
  // Rules may lead to rules without an operator in between.
  const Interpreter::CallScope scope(in, kNoNode, "a set or function given by a rule");
  const Interpreter::CodeScope code(in, *rule.compiled);
  if (!rule.changed.is_unset()) in.Fail(ErrorKind::kType, "a function is used as a set", rule.node);
  const Interpreter::FrameScope frame(in, rule.frame.size());
  rule.frame.CopyTo(frame.get());
  return ask(rule.node, frame.get());
}

}  // namespace kelpie::eval
