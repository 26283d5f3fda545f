// Elements of sets one after another, in a fixed order. A described set such as SUBSET S is not built first.
//
//   const bool all = ForEach(in, set, f, [&](const Value& element) { return IsGood(element); });
//
// Each ForEach... returns false if the visitor stopped it by returning false.
#pragma once

#include <span>

#include "checker/eval/context.h"

namespace kelpie::eval {

bool ForEach(Interpreter& in, NodeId id, Value* f, ElementVisitor visit);
// Of a set that is a value, or a rule.
bool ForEachValue(Interpreter& in, const Value& set, NodeId at, ElementVisitor visit);
// By the node's description, even where the set could be built.
bool ForEachDescribed(Interpreter& in, NodeId id, Value* f, ElementVisitor visit);
// The subsets of the set `of`.
bool ForEachSubset(Interpreter& in, NodeId id, NodeId of, Value* f, ElementVisitor visit);
// Binds the names of `binders` in `f` to each combination of elements.
bool ForEachBinding(Interpreter& in, std::span<const Binder> binders, Value* f, NodeId at, FunctionRef<bool()> visit);
Value EvalChoose(Interpreter& in, NodeId id, const Node& node, Value* f);

}  // namespace kelpie::eval
