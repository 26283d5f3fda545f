#include "checker/eval/analysis/straight_parts.h"

#include <vector>

namespace kelpie::eval {

std::vector<StraightPart> FindStraightParts(const program::Code& code) {
  using program::NodeId;
  using program::Opcode;
  std::vector<StraightPart> parts(code.nodes.size());
  for (NodeId id = 0; id < parts.size(); ++id) {
    const program::Node& node = code.node(id);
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

}  // namespace kelpie::eval
