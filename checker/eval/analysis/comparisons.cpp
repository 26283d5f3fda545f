#include "checker/eval/analysis/comparisons.h"

#include <algorithm>
#include <set>

#include "checker/eval/analysis/code_footprint.h"
#include "checker/eval/analysis/code_places.h"

namespace kelpie::eval {

namespace {

using program::Binder;
using program::kNoNode;
using program::Node;
using program::Opcode;

class ComparisonFinder {
 public:
  ComparisonFinder(const Code& code, const std::vector<bool>& is_moving, Comparisons& found)
      : code_(code), is_moving_(is_moving), found_(found) {}

  void Run() {
    const CodeFootprint footprint(code_, code_.units[0].body);
    const bool is_plain = code_.units.size() == 1 && footprint.is_clean();
    MarkMoving();
    found_.is_complete = is_plain && Visit(code_.units[0].body);
    if (!found_.is_complete) found_.all.clear();
  }

 private:
  // Children come before their parents.
  void MarkMoving() {
    found_.moves.assign(code_.nodes.size(), false);
    for (NodeId id = 0; id < code_.nodes.size(); ++id) {
      const Node& node = code_.node(id);
      const bool is_variable = node.op == Opcode::kVariable && node.a < is_moving_.size();
      bool moves = is_variable ? is_moving_[node.a] : node.op == Opcode::kEnabled || node.is_step();
      program::ForEachChild(code_, node, [&](NodeId child) { moves = moves || found_.moves[child]; });
      found_.moves[id] = moves;
      if (is_variable) found_.variables |= VariableBit(node.a);
      if (node.op == Opcode::kEnabled || node.is_step()) found_.variables = UINT64_MAX;
    }
  }

  // False: something that moves is read where it is not compared.
  bool Visit(NodeId id) {
    if (!found_.moves[id]) return true;
    const Node& node = code_.node(id);
    if (IsOrder(node.op)) return IsReached(node.a) && IsReached(node.b) && Add(id);
    switch (node.op) {
      case Opcode::kIn: return !found_.moves[node.b] && IsReached(node.a) && IsAsked(node) && Add(id);
      case Opcode::kAnd:
      case Opcode::kOr:
      case Opcode::kNot:
      case Opcode::kImplies:
      case Opcode::kEquivalent:
      case Opcode::kIf: {
        bool is_compared = true;
        program::ForEachChild(code_, node, [&](NodeId child) { is_compared = is_compared && Visit(child); });
        return is_compared;
      }
      case Opcode::kInline: {
        const std::size_t known = cleared_.size();
        const std::vector<SlotId>& memories = code_.calls[node.b].memo_slots;
        cleared_.insert(cleared_.end(), memories.begin(), memories.end());
        const bool is_compared = Visit(node.a);
        cleared_.resize(known);
        return is_compared;
      }
      case Opcode::kForAll:
      case Opcode::kExists: return VisitQuantifier(node);
      default: return false;
    }
  }

  bool VisitQuantifier(const Node& node) {
    const std::size_t known = names_.size();
    for (const Binder& binder : code_.bound(node)) {
      if (binder.is_tuple || binder.set == kNoNode) return false;
      const CodeFootprint set(code_, binder.set);
      if (!set.is_clean() || !set.variables().empty() || set.ReadsOtherLocals({})) return false;
      for (const SlotId slot : binder.slots) names_.push_back({slot, binder.set});
    }
    const bool is_compared = Visit(node.a);
    names_.resize(known);
    return is_compared;
  }

  [[nodiscard]] bool IsVariable(NodeId id) const { return code_.node(id).op == Opcode::kVariable; }

  // Is it `i \in 1..9`, or `f \in [S -> 1..9]`?
  [[nodiscard]] bool IsAsked(const Node& node) const {
    if (RangeOf(code_, node.b) != kNoNode) return true;
    const Node& set = code_.node(SetBehind(code_, node.b));
    return IsVariable(node.a) && set.op == Opcode::kFunctionSet && RangeOf(code_, set.b) != kNoNode;
  }

  // Can it be told from the value how far what moves in it may go?
  [[nodiscard]] bool IsReached(NodeId id) const {
    if (!found_.moves[id]) return true;
    const Node& node = code_.node(id);
    switch (node.op) {
      case Opcode::kVariable: return true;
      case Opcode::kApply: return IsVariable(node.a) && !found_.moves[node.b];
      case Opcode::kInline:
      case Opcode::kNegate: return IsReached(node.a);
      case Opcode::kMemo: return IsReached(node.b);
      case Opcode::kPlus:
      case Opcode::kMinus: return IsReached(node.a) && IsReached(node.b);
      case Opcode::kTimes:
        return (!found_.moves[node.a] && IsReached(node.b)) || (!found_.moves[node.b] && IsReached(node.a));
      case Opcode::kDiv: return !found_.moves[node.b] && IsReached(node.a);
      default: return false;
    }
  }

  bool Add(NodeId id) {
    Comparison comparison;
    comparison.node = id;
    comparison.cleared = cleared_;
    const CodeFootprint footprint(code_, id);
    if (!footprint.is_clean()) return false;
    std::set<SlotId> bound(cleared_.begin(), cleared_.end());
    for (const Comparison::Name& name : names_) bound.insert(name.slot);
    if (footprint.ReadsOtherLocals(bound)) return false;
    const std::vector<SlotId> free = footprint.FreeLocals();
    std::vector<SlotId> slots;
    for (const Comparison::Name& name : names_) {
      if (std::ranges::count(free, name.slot) == 0) continue;
      comparison.names.push_back(name);
      slots.push_back(name.slot);
    }
    const auto reads = FindReads(code_, id, slots, static_cast<std::uint32_t>(is_moving_.size()));
    if (!reads) return false;
    for (const Increment::Read& read : *reads) {
      if (is_moving_[read.slot]) continue;
      comparison.reads.push_back(read);
      comparison.variables |= VariableBit(read.slot);
    }
    found_.all.push_back(std::move(comparison));
    return true;
  }

  const Code& code_;
  const std::vector<bool>& is_moving_;
  Comparisons& found_;
  std::vector<Comparison::Name> names_;
  std::vector<SlotId> cleared_;
};

}  // namespace

NodeId SetBehind(const Code& code, NodeId id) {
  id = BehindOperators(code, id);
  return code.node(id).op == Opcode::kOnce ? SetBehind(code, code.node(id).b) : id;
}

NodeId RangeOf(const Code& code, NodeId id) {
  const NodeId set = SetBehind(code, id);
  const Opcode op = code.node(set).op;
  return op == Opcode::kNatSet || op == Opcode::kIntSet || op == Opcode::kInterval ? set : kNoNode;
}

Comparisons FindComparisons(const Code& code, const std::vector<bool>& is_moving) {
  Comparisons found;
  ComparisonFinder(code, is_moving, found).Run();
  return found;
}

}  // namespace kelpie::eval
