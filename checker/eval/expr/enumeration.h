// Elements of sets one after another, in a fixed order. A described set such as SUBSET S is not built first.
//
//   const bool all = ForEach(in, set, f, [&](const Value& element) { return IsGood(element); });
//
// Each ForEach... returns false if the visitor stopped it by returning false.
#pragma once

#include <span>
#include <vector>

#include "checker/eval/context.h"

namespace kelpie::eval {

bool ForEach(Interpreter& in, NodeId id, Value* f, ElementVisitor visit);
// Of a set that is a value, or a rule.
bool ForEachValue(Interpreter& in, const Value& set, NodeId at, ElementVisitor visit);
// By the node's description, even where the set could be built.
bool ForEachDescribed(Interpreter& in, NodeId id, Value* f, ElementVisitor visit);
// The subsets of the set `of`.
bool ForEachSubset(Interpreter& in, NodeId id, NodeId of, Value* f, ElementVisitor visit);
// Requires: the items are sorted and distinct, and there are `most` of them or more.
bool ForEachSubsetOfSizes(std::span<const Value> items, std::size_t least, std::size_t most, ElementVisitor visit);
// An odometer over lists of choices; the last place turns fastest. The visitor gets one item of each list.
bool ForEachChoice(const std::vector<std::span<const Value>>& choices, FunctionRef<bool(ValueBuilder&)> visit);
// Binds the names of `binders` in `f` to each combination of elements.
bool ForEachBinding(Interpreter& in, std::span<const Binder> binders, Value* f, NodeId at, FunctionRef<bool()> visit);
Value EvalChoose(Interpreter& in, NodeId id, const Node& node, Value* f);

}  // namespace kelpie::eval
