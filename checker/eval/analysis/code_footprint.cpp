#include "checker/eval/analysis/code_footprint.h"

#include "checker/eval/analysis/captured_slots.h"

namespace kelpie::eval {

using program::Node;
using program::Opcode;

void CodeFootprint::Walk(NodeId id, bool is_in_unit) {
  if (!is_clean_ || !seen_.insert(id).second) return;
  const Node& node = code_.node(id);
  is_clean_ = !node.has_effects();
  if (!is_clean_) return;
  is_step_ = is_step_ || node.is_step();
  switch (node.op) {
    case Opcode::kConstant:
      if (node.c == 1) return;
      break;
    case Opcode::kLiteral:
    case Opcode::kOnce: return;
    case Opcode::kVariable: variables_.insert(node.a); return;
    case Opcode::kLocal:
      if (!is_in_unit) locals_.insert(node.a);
      return;
    case Opcode::kUnchanged: variables_.insert(node.a); return;
    case Opcode::kCompose:  // gives values to variables of the state between, too
    case Opcode::kCount: is_clean_ = false; return;
    case Opcode::kEnabled: is_clean_ = node.b == 0; break;
    case Opcode::kCall: {
      const program::Unit& unit = code_.units[node.a];
      is_clean_ = unit.inherited_count == 0;
      Walk(unit.body, true);
      break;
    }
    default: break;
  }
  if (!is_in_unit) {
    for (const SlotId slot : SlotsBoundBy(code_, node)) bound_.insert(slot);
  }
  program::ForEachChild(code_, node, [&](NodeId child) { Walk(child, is_in_unit); });
}

}  // namespace kelpie::eval
