// Membership, asked of sets without making them.
//
//   if (Contains(in, set, f, value, at)) ...      // fails at the node `at` where TLC refuses to compare
#pragma once

#include "checker/eval/context.h"

namespace kelpie::eval {

bool Contains(Interpreter& in, NodeId id, Value* f, const Value& value, NodeId at);
// The same for one of several parts of a value, which `place` tells apart for the cache of loops.
bool ContainsPart(Interpreter& in, NodeId id, Value* f, const Value& part, std::uint64_t place, NodeId at);
// Of a set that is a value, or a rule.
bool ContainsValue(Interpreter& in, const Value& set, const Value& value, NodeId at);
[[gnu::noinline]] bool IsSubset(Interpreter& in, NodeId id, NodeId left, NodeId right, Value* f);
// Evaluates the parts of a set without building it, so that their errors are raised.
void Touch(Interpreter& in, NodeId id, Value* f);
// Skips the names and memo nodes in front of a described set.
[[nodiscard]] NodeId DescriptionOf(const Interpreter& in, NodeId id);
// Reports that `value` cannot be compared with the elements of `what`.
[[noreturn, gnu::cold]] void FailMember(const Interpreter& in, const Value& value, const char* what, NodeId at);

// Is there no other way to ask this set for an element than to make it? Who asks often then makes it once.
[[nodiscard]] inline bool IsMadeToBeAsked(const Code& code, NodeId set) {
  const Node* node = &code.node(set);
  while (node->op == Opcode::kInline) node = &code.node(node->a);
  const bool may_be_described = node->op == Opcode::kSetFilter || node->op == Opcode::kBigUnion;
  return node->op == Opcode::kSetMap || (may_be_described && !node->is_described());
}

}  // namespace kelpie::eval
