// Sets as values: constructors and operators. enumeration.h and membership.h use a set without building it.
//
// `at` is the node that an error is reported at. A function named Eval... evaluates the node `id` and may return a rule
// (rules.h) where the set is infinite.
#pragma once

#include <vector>

#include "checker/eval/context.h"

namespace kelpie::eval {

Value EvalSetOperation(Interpreter& in, NodeId id, const Node& node, Value* f);
Value EvalSetFilter(Interpreter& in, NodeId id, const Node& node, Value* f);
Value EvalSetMap(Interpreter& in, NodeId id, const Node& node, Value* f);
Value EvalBigUnion(Interpreter& in, NodeId id, const Node& node, Value* f);
Value DomainOfValue(Interpreter& in, const Value& function, NodeId id);
Value EvalDomain(Interpreter& in, NodeId id, const Node& node, Value* f);

// The set of these elements. Fails if they cannot be compared, or are too many.
Value SetOf(Interpreter& in, std::vector<Value> elements, NodeId at);
Value SetOf(Interpreter& in, ValueBuilder& elements, NodeId at);
// The union, intersection or difference of two finite sets.
Value CombineSets(Interpreter& in, NodeId id, Opcode op, const Value& a, const Value& b);
// Builds a described set.
Value Listed(Interpreter& in, NodeId id, Value* f);
// As Interpreter::Ref; fails unless the value is a set or a rule.
const Value& SetRef(Interpreter& in, NodeId id, Value* f, Value& scratch);
// As Interpreter::Finite; fails unless the value is a set.
Value FiniteSet(Interpreter& in, NodeId id, Value* f);
// The DOMAIN of a record constructor, or of the elements of a set of records.
Value FieldNamesOf(const Interpreter& in, const Node& node);
bool IsFinite(Interpreter& in, NodeId id, Value* f);
// Visits the nodes of the sets that a described UNION is made of. False: the visitor stopped.
bool ForEachPart(Interpreter& in, const Node& big_union, Value* f, FunctionRef<bool(NodeId)> visit);
// Fails if a set or function of that size exceeds EvalLimits::set_size_max.
void CheckSize(const Interpreter& in, std::size_t size, NodeId at);

}  // namespace kelpie::eval
