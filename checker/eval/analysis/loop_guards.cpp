#include "checker/eval/analysis/loop_guards.h"

#include <algorithm>
#include <utility>

#include "checker/eval/analysis/code_footprint.h"
#include "checker/eval/analysis/code_places.h"

namespace kelpie::eval {

namespace {

using program::Opcode;

class GuardFinder {
 public:
  explicit GuardFinder(const Code& code) : code_(code) {}

  LoopGuards Run(const program::Node& exists, SlotId slot) {
    for (const program::Binder& binder : code_.bound(exists)) {
      // The set of a later variable is evaluated for each value of the slot, and may fail or have effects.
      if (!varying_.empty() && (binder.set == program::kNoNode || !IsInvariant(binder.set))) return {};
      const auto first =
          varying_.empty() ? std::find(binder.slots.begin(), binder.slots.end(), slot) : binder.slots.begin();
      varying_.insert(varying_.end(), first, binder.slots.end());
      if (!binder.is_tuple && binder.set != program::kNoNode &&
          code_.node(BehindNames(code_, binder.set)).op == Opcode::kInterval)
        integers_.insert(integers_.end(), binder.slots.begin(), binder.slots.end());
    }
    Visit(exists.a);
    return std::move(found_);
  }

 private:
  [[nodiscard]] bool IsInvariant(NodeId id) const {
    const CodeFootprint footprint(code_, id);
    const std::vector<SlotId> read = footprint.FreeLocals();
    return footprint.is_clean() && !footprint.is_step() &&
           std::find_first_of(read.begin(), read.end(), varying_.begin(), varying_.end()) == read.end();
  }

  // Is it an integer for every binding? So are literals, variables over intervals, their sums, and <<a, b>>[1].
  [[nodiscard]] bool IsInteger(NodeId id) const {
    const program::Node& node = code_.node(BehindNames(code_, id));
    switch (node.op) {
      case Opcode::kLiteral: return code_.literals[node.a].kind == program::Literal::Kind::kInt;
      case Opcode::kLocal: return std::find(integers_.begin(), integers_.end(), node.a) != integers_.end();
      case Opcode::kPlus:
      case Opcode::kMinus: return IsInteger(node.a) && IsInteger(node.b);
      case Opcode::kApply: {
        const program::Node& tuple = code_.node(BehindNames(code_, node.a));
        const program::Node& index = code_.node(BehindNames(code_, node.b));
        if (tuple.op != Opcode::kTuple || index.op != Opcode::kLiteral || !IsInteger(node.b)) return false;
        const std::int64_t position = code_.literals[index.a].integer;
        return position >= 1 && position <= std::int64_t{tuple.list_size} &&
               std::ranges::all_of(code_.list(tuple), [this](NodeId item) { return IsInteger(item); });
      }
      default: return false;
    }
  }

  // False: the conjunct may fail for some binding, so no later one is a guard.
  bool Visit(NodeId id) {
    const program::Node& node = code_.node(id);
    if (!node.is_step() && IsInvariant(id)) {
      found_.guards.push_back(id);
      return true;
    }
    switch (node.op) {
      case Opcode::kAnd:
        return std::ranges::all_of(code_.list(node), [this](NodeId conjunct) { return Visit(conjunct); });
      case Opcode::kInline: {
        const std::vector<SlotId>& slots = code_.calls[node.b].memo_slots;
        found_.memo_slots.insert(found_.memo_slots.end(), slots.begin(), slots.end());
        return Visit(node.a);
      }
      default: return IsComparison(node.op) && IsInteger(node.a) && IsInteger(node.b);
    }
  }

  const Code& code_;
  std::vector<SlotId> varying_;
  std::vector<SlotId> integers_;  // the quantifier's variables that range over an interval
  LoopGuards found_;
};

}  // namespace

LoopGuards FindLoopGuards(const Code& code, const program::Node& exists, SlotId slot) {
  return GuardFinder(code).Run(exists, slot);
}

}  // namespace kelpie::eval
