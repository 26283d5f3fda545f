#include "checker/eval/analysis/mirrored.h"

#include <vector>

#include "checker/eval/analysis/code_places.h"

namespace kelpie::eval {

namespace {

using program::Code;
using program::kNoNode;
using program::Node;
using program::NodeId;
using program::Opcode;
using program::SlotId;

class Mirror {
 public:
  Mirror(const Code& code, SlotId one, SlotId other) : code_(code), one_(one), other_(other) {}

  bool AreMirrored(NodeId a, NodeId b) {
    if (++asked_count_ > kAskedMax) return false;
    const Node& x = code_.node(BehindNames(code_, a));
    const Node& y = code_.node(BehindNames(code_, b));
    if (x.op != y.op) return false;
    switch (x.op) {
      case Opcode::kLocal: return y.a == (x.a == one_ ? other_ : x.a == other_ ? one_ : x.a);
      case Opcode::kLiteral: return AreOneLiteral(code_.literals[x.a], code_.literals[y.a]);
      case Opcode::kVariable:
      case Opcode::kNextVariable: return x.a == y.a;
      case Opcode::kConstant: return x.a == y.a && x.b == kNoNode && y.b == kNoNode;
      case Opcode::kNot: return AreMirrored(x.a, y.a);
      case Opcode::kEqual:
      case Opcode::kNotEqual:
        return (AreMirrored(x.a, y.a) && AreMirrored(x.b, y.b)) || (AreMirrored(x.a, y.b) && AreMirrored(x.b, y.a));
      case Opcode::kImplies:
      case Opcode::kEquivalent:
      case Opcode::kLess:
      case Opcode::kLessEqual:
      case Opcode::kGreater:
      case Opcode::kGreaterEqual:
      case Opcode::kPlus:
      case Opcode::kMinus:
      case Opcode::kTimes:
      case Opcode::kDiv:
      case Opcode::kMod:
      case Opcode::kApply: return AreMirrored(x.a, y.a) && AreMirrored(x.b, y.b);
      case Opcode::kAnd:
      case Opcode::kOr: return AreListsMirrored(x, y);
      default: return false;
    }
  }

 private:
  static constexpr std::size_t kAskedMax = 400;
  static constexpr std::uint32_t kListMax = 8;

  bool AreListsMirrored(const Node& x, const Node& y) {
    if (x.list_size != y.list_size || x.list_size > kListMax) return false;
    std::uint32_t taken = 0;
    for (std::uint32_t i = 0; i < x.list_size; ++i) {
      const NodeId part = code_.lists[x.list + i];
      if ((taken >> i & 1U) == 0 && AreMirrored(part, code_.lists[y.list + i])) {
        taken |= 1U << i;
        continue;
      }
      std::uint32_t j = 0;
      while (j < y.list_size && ((taken >> j & 1U) != 0 || !AreMirrored(part, code_.lists[y.list + j]))) ++j;
      if (j == y.list_size || (Reads(part, one_) && Reads(part, other_))) return false;
      taken |= 1U << j;
    }
    return true;
  }

  bool Reads(NodeId id, SlotId slot) {
    const Node& node = code_.node(BehindNames(code_, id));
    if (node.op == Opcode::kLocal) return node.a == slot;
    bool reads = ++asked_count_ > kAskedMax;
    program::ForEachChild(code_, node, [&](NodeId child) { reads = reads || Reads(child, slot); });
    return reads;
  }

  const Code& code_;
  SlotId one_;
  SlotId other_;
  std::size_t asked_count_ = 0;
};

}  // namespace

bool AreMirrored(const Code& code, NodeId a, NodeId b, SlotId one, SlotId other) {
  return Mirror(code, one, other).AreMirrored(a, b);
}

bool IsMirrored(const Code& code, NodeId formula, SlotId one, SlotId other) {
  return AreMirrored(code, formula, formula, one, other);
}

}  // namespace kelpie::eval
