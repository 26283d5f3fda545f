#include "checker/eval/analysis/captured_slots.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace kelpie::eval {

std::vector<program::SlotId> SlotsBoundBy(const program::Code& code, const program::Node& node) {
  using program::Opcode;
  if (node.op == Opcode::kInline) return code.calls[node.b].memo_slots;
  std::vector<program::SlotId> slots;
  if (node.op == Opcode::kLambda || node.op == Opcode::kRecursiveFunction)
    slots.assign(code.list(node).begin(), code.list(node).end());
  if (node.op == Opcode::kExcept) {
    for (const program::Update& update : code.updates_of(node)) slots.push_back(update.at);
  } else if (program::ChildrenOf(node.op).ends_with('B')) {
    for (const program::Binder& binder : code.bound(node))
      slots.insert(slots.end(), binder.slots.begin(), binder.slots.end());
  }
  return slots;
}

namespace {

struct SlotUses {
  std::set<program::SlotId> read;
  std::set<program::SlotId> memoized;
  std::set<program::SlotId> bound;
};

SlotUses FindSlotUses(const program::Code& code, program::NodeId id) {
  using program::NodeId;
  using program::Opcode;
  using program::SlotId;
  // A node, and how many slots at the start of its frame are copies of ours: a unit inherits only those.
  using Visit = std::pair<NodeId, SlotId>;
  std::set<Visit> seen;
  std::vector<Visit> open;
  const auto add = [&](NodeId next, SlotId shared_count) {
    if (next != program::kNoNode && shared_count > 0 && seen.emplace(next, shared_count).second)
      open.emplace_back(next, shared_count);
  };
  SlotUses uses;
  for (add(id, UINT32_MAX); !open.empty();) {
    const program::Node& node = code.node(open.back().first);
    const SlotId shared_count = open.back().second;
    open.pop_back();
    if ((node.op == Opcode::kLocal || node.op == Opcode::kMemo) && node.a < shared_count) uses.read.insert(node.a);
    if (node.op == Opcode::kMemo && node.a < shared_count) uses.memoized.insert(node.a);
    // What a unit binds is in another frame.
    if (shared_count == UINT32_MAX) {
      for (const SlotId slot : SlotsBoundBy(code, node)) uses.bound.insert(slot);
    }
    if (node.op == Opcode::kCall) {
      const program::Unit& unit = code.units[node.a];
      add(unit.body, std::min(shared_count, unit.inherited_count));
    } else if (node.op == Opcode::kInline) {
      for (const NodeId parameter : code.calls[node.b].parameters) add(parameter, shared_count);
    }
    program::ForEachChild(code, node, [&](NodeId child) { add(child, shared_count); });
  }
  return uses;
}

}  // namespace

std::vector<program::SlotId> FindCapturedSlots(const program::Code& code, program::NodeId id) {
  const SlotUses uses = FindSlotUses(code, id);
  std::vector<program::SlotId> captured;
  std::ranges::set_difference(uses.read, uses.bound, std::back_inserter(captured));
  return captured;
}

std::vector<program::SlotId> FindMemoSlots(const program::Code& code, program::NodeId id) {
  const SlotUses uses = FindSlotUses(code, id);
  return {uses.memoized.begin(), uses.memoized.end()};
}

}  // namespace kelpie::eval
