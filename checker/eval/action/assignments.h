// Conjuncts that give variables their next values, and those that test them. None of these functions branches;
// SuccessorGenerator does that.
#pragma once

#include <cstdint>

#include "checker/eval/interpreter.h"

namespace kelpie::eval {

// The value of the node `id` for the variable `slot`. Records how it derives from the old one, where reads are
// recorded.
Value GivenValue(Interpreter& in, std::uint32_t slot, NodeId id, Value* f);
// Runs a part that has at most one branch (straight_parts.h).
bool ActStraight(Interpreter& in, NodeId id, Value* f, std::uint64_t& given);

// Does the slot's value agree with what the spec says? What cannot be compared with an observed one is different.
bool AgreesWith(Interpreter& in, std::uint32_t slot, const Value& value, NodeId at);
// The same for x' \in S and x' \subseteq S.
bool IsInSet(Interpreter& in, std::uint32_t slot, const Node& node, Value* f, NodeId at);
// Whether `value` satisfies such a node.
bool InAssigned(Interpreter& in, const Node& node, Value* f, const Value& value, NodeId at);

inline void NoteUnchanged(const Interpreter& in, std::uint32_t slot) {
  if (in.now().reads != nullptr && in.now().notes_changes) in.now().reads->SetUnchanged(slot);
}

}  // namespace kelpie::eval
