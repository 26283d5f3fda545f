#include "checker/eval/analysis/code_footprint.h"

#include "checker/eval/analysis/captured_slots.h"

namespace kelpie::eval {

using program::Node;
using program::Opcode;

void CodeFootprint::Walk(NodeId id, SlotId shared_count) {
  if (!is_pure_ || !seen_.emplace(id, shared_count).second) return;
  const Node& node = code_.node(id);
  is_pure_ = !node.has_effects();
  if (!is_pure_) return;
  is_step_ = is_step_ || node.is_step();
  switch (node.op) {
    case Opcode::kConstant:
      if (node.c == 1) return;
      break;
    case Opcode::kLiteral:
    case Opcode::kOnce: return;
    case Opcode::kUnchanged:
    case Opcode::kVariable: variables_.insert(node.a); return;
    case Opcode::kLocal:
      if (node.a < shared_count) locals_.insert(node.a);
      return;
    case Opcode::kCompose:  // gives values to variables of the state between, too
    case Opcode::kCount: is_pure_ = false; return;
    case Opcode::kEnabled: is_pure_ = node.b == 0; break;
    case Opcode::kCall: {
      const program::Unit& unit = code_.units[node.a];
      shares_frame_ = shares_frame_ || unit.inherited_count > 0;
      Walk(unit.body, std::min(shared_count, unit.inherited_count));
      break;
    }
    default: break;
  }
  if (shared_count == kWholeFrame) {
    for (const SlotId slot : SlotsBoundBy(code_, node)) bound_.insert(slot);
  }
  program::ForEachChild(code_, node, [&](NodeId child) { Walk(child, shared_count); });
}

}  // namespace kelpie::eval
