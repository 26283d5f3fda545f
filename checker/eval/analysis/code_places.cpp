#include "checker/eval/analysis/code_places.h"

#include <algorithm>
#include <set>

#include "checker/eval/analysis/code_footprint.h"
#include "checker/eval/context.h"

namespace kelpie::eval {

namespace {

bool IsBoundName(const Node& node, const std::vector<SlotId>& bound) {
  return node.op == Opcode::kLocal && std::find(bound.begin(), bound.end(), node.a) != bound.end();
}

void AddConjuncts(const Code& code, NodeId id, std::vector<NodeId>& conjuncts) {
  const NodeId behind = BehindOperators(code, id);
  if (code.node(behind).op != Opcode::kAnd) return conjuncts.push_back(behind);
  for (const NodeId part : code.list(code.node(behind))) AddConjuncts(code, part, conjuncts);
}

}  // namespace

bool ReadsVariables(const Code& code, NodeId id) {
  const CodeFootprint footprint(code, id);
  return !footprint.is_clean() || footprint.is_step() || !footprint.variables().empty();
}

std::vector<SlotId> FreeSlots(const Code& code, NodeId id) {
  std::set<SlotId> read;
  std::vector<SlotId> set;
  std::vector<NodeId> open{id};
  while (!open.empty()) {
    const Node& node = code.node(open.back());
    open.pop_back();
    if (node.op == Opcode::kLocal || node.op == Opcode::kMemo) read.insert(node.a);
    if (node.op == Opcode::kInline) {
      const std::vector<SlotId>& memories = code.calls[node.b].memo_slots;
      set.insert(set.end(), memories.begin(), memories.end());
    }
    if (program::ChildrenOf(node.op).find('B') != std::string_view::npos) {
      for (const Binder& binder : code.bound(node)) set.insert(set.end(), binder.slots.begin(), binder.slots.end());
    }
    program::ForEachChild(code, node, [&](NodeId child) { open.push_back(child); });
  }
  for (const SlotId slot : set) read.erase(slot);
  return {read.begin(), read.end()};
}

NodeId BehindOperators(const Code& code, NodeId id) {
  while (code.node(id).op == Opcode::kInline && code.calls[code.node(id).b].memo_slots.empty()) id = code.node(id).a;
  return id;
}

NodeId BehindNames(const Code& code, NodeId id) {
  const Node& node = code.node(id);
  if (node.op == Opcode::kMemo || node.op == Opcode::kOnce) return BehindNames(code, node.b);
  return node.op == Opcode::kInline ? BehindNames(code, node.a) : id;
}

NodeId RootOf(const Code& code, NodeId id, const std::vector<SlotId>& bound, Increment::Place& place) {
  const Node& node = code.node(id);
  if (node.op != Opcode::kApply) return id;
  const NodeId root = RootOf(code, node.a, bound, place);
  if (place.size() == Increment::kPlaceMax) return root;
  const Node& argument = code.node(node.b);
  const bool is_literal = argument.op == Opcode::kLiteral;
  place.push_back({is_literal, is_literal || argument.op == Opcode::kLocal ? argument.a : Increment::kNoSlot,
                   !is_literal && !IsBoundName(argument, bound)});
  return root;
}

bool IsWholeWay(const Code& code, NodeId id, const Increment::Place& place) {
  std::size_t depth = 0;
  for (; code.node(id).op == Opcode::kApply; id = code.node(id).a) ++depth;
  return depth == place.size() && std::ranges::none_of(place, &Increment::Access::is_inner);
}

std::optional<Increment::Selection> FindSelection(const Code& code, const Node& node, const std::vector<SlotId>& bound,
                                                  std::size_t key_count_max) {
  if (node.op != Opcode::kSetFilter && node.op != Opcode::kExists && node.op != Opcode::kForAll) return std::nullopt;
  const Binder& binder = code.bound(node)[0];
  if (node.c != 1 || binder.is_tuple || binder.slots.size() != 1 || binder.set == kNoNode) return std::nullopt;
  NodeId condition = BehindOperators(code, node.a);
  if (node.op == Opcode::kForAll) {
    if (code.node(condition).op != Opcode::kImplies) return std::nullopt;
    condition = code.node(condition).a;
  }
  std::vector<NodeId> conjuncts;
  AddConjuncts(code, condition, conjuncts);
  const auto is_of_element = [&](NodeId id) {
    return !ReadsVariables(code, id) && FreeSlots(code, id) == binder.slots;
  };
  Increment::Selection selection{binder.slots[0], {}};
  std::size_t key_count = 0;
  for (const NodeId id : conjuncts) {
    if (is_of_element(id)) {
      selection.tests.push_back({id, Increment::kNoSlot});
      continue;
    }
    const Node& equal = code.node(id);
    if (equal.op != Opcode::kEqual || key_count == key_count_max) break;
    const auto [name, value] =
        IsBoundName(code.node(equal.a), bound) ? std::pair(equal.a, equal.b) : std::pair(equal.b, equal.a);
    if (!IsBoundName(code.node(name), bound) || !is_of_element(value)) break;
    selection.tests.push_back({value, code.node(name).a});
    ++key_count;
  }
  return key_count > 0 ? std::optional(std::move(selection)) : std::nullopt;
}

}  // namespace kelpie::eval
