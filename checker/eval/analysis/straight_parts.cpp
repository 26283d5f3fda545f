#include "checker/eval/analysis/straight_parts.h"

#include <bit>

#include "checker/eval/scopes.h"

namespace kelpie::eval {

std::vector<StraightPart> FindStraightParts(const Code& code) {
  std::vector<StraightPart> parts(code.nodes.size());
  for (NodeId id = 0; id < parts.size(); ++id) {
    const Node& node = code.node(id);
    StraightPart& part = parts[id];
    if (node.op == Opcode::kUnchanged && node.a < StraightPart::kSlotsMax) {
      part = {true, std::uint64_t{1} << node.a};
    } else if (!node.is_step()) {
      part.is_straight = node.is_single_way();
    } else if (node.op == Opcode::kAnd) {
      part.is_straight = true;
      bool says_more = false;
      for (const NodeId conjunct : code.list(node)) {
        part.is_straight = part.is_straight && parts[conjunct].is_straight;
        part.unchanged |= parts[conjunct].unchanged;
        says_more = says_more || parts[conjunct].unchanged == 0;
      }
      if (says_more) part.unchanged = 0;
    } else if (node.op == Opcode::kInline) {
      part.is_straight = code.node(node.a).is_step() && parts[node.a].is_straight;
    } else {
      part.is_straight = node.op == Opcode::kAssign;
    }
  }
  return parts;
}

// Does it hold? Variables that get their next value are added to `given`, also where it does not.
bool Machine::ActStraight(NodeId id, Value* f, std::uint64_t& given) {
  const Node& node = nodes_[id];
  if (!node.is_step()) return TestWhole(id, f);
  if (std::uint64_t left = now_.compiled->straight[id].unchanged; left != 0) {
    const std::uint64_t all = left;
    const Value* const state = now_.state;
    Value* const next = now_.next;
    std::uint8_t* const assigned = now_.assigned;
    for (; left != 0; left &= left - 1) {
      const auto slot = static_cast<std::uint32_t>(std::countr_zero(left));
      if (assigned[slot] != 0) break;  // to be compared, which may fail: in text order, below
      if (!next[slot].is_same_object(state[slot])) next[slot] = state[slot];
    }
    if (left == 0) {
      given |= all;
      for (left = all; left != 0; left &= left - 1) assigned[std::countr_zero(left)] = 1;
      for (left = now_.reads != nullptr ? all : 0; left != 0; left &= left - 1) NoteUnchanged(std::countr_zero(left));
      return true;
    }
  }
  switch (node.op) {
    case Opcode::kUnchanged: return AgreesWith(node.a, now_.state[node.a], id);
    case Opcode::kAssign:
      if (now_.assigned[node.a] != 0) return AgreesWith(node.a, Finite(node.b, f), id);
      now_.next[node.a] = GivenValue(node.a, node.b, f);
      now_.assigned[node.a] = 1;
      given |= std::uint64_t{1} << node.a;
      return true;
    case Opcode::kInline: return InCall(node, f, [&](NodeId body) { return ActStraight(body, f, given); });
    default: break;
  }
  for (const NodeId conjunct : code_->list(node)) {
    if (!ActStraight(conjunct, f, given)) return false;
  }
  return true;
}

}  // namespace kelpie::eval
