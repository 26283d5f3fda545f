// Functions: made, applied, changed.
#pragma once

#include <initializer_list>
#include <span>

#include "checker/eval/context.h"

namespace kelpie::eval {

Value EvalFunction(Interpreter& in, NodeId id, const Node& node, Value* f);
Value EvalRecord(Interpreter& in, NodeId id, const Node& node, Value* f);
Value EvalExcept(Interpreter& in, const Node& node, Value* f);
// One update of an EXCEPT, from element `step` of its path on.
Value UpdateAt(Interpreter& in, Value base, const program::Update& update, std::size_t step, Value* f);

// f[x] as a node; `scratch` holds the result if no value does.
const Value& ApplyRef(Interpreter& in, NodeId id, const Node& node, Value* f, Value& scratch);
// f[x] of a function that is a value. Fails outside its DOMAIN.
const Value& ApplyTo(Interpreter& in, const Value& function, const Value& argument, NodeId at);
// Applies an operator that was passed as an argument.
Value CallLambda(Interpreter& in, NodeId lambda, Value* f, std::initializer_list<const Value*> args);

// For a function constructor with these binders: its DOMAIN, membership in it, and binding an argument.
Value DomainOf(Interpreter& in, std::span<const Binder> binders, Value* f, NodeId at);
bool IsArgument(Interpreter& in, std::span<const Binder> binders, const Value& argument, Value* f, NodeId at);
void BindArgument(Interpreter& in, std::span<const Binder> binders, const Value& argument, Value* f);

}  // namespace kelpie::eval
