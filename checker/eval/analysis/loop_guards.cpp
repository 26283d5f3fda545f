#include "checker/eval/analysis/loop_guards.h"

#include <algorithm>
#include <utility>

#include "checker/eval/analysis/code_footprint.h"

namespace kelpie::eval {

namespace {

class GuardFinder {
 public:
  explicit GuardFinder(const Code& code) : code_(code) {}

  LoopGuards Run(const program::Node& exists, SlotId slot) {
    for (const program::Binder& binder : code_.bound(exists)) {
      // The set of a later variable is evaluated for each value of the slot, and may have effects.
      if (!varying_.empty() && (binder.set == program::kNoNode || !IsInvariant(binder.set))) is_leading_ = false;
      const auto first =
          varying_.empty() ? std::find(binder.slots.begin(), binder.slots.end(), slot) : binder.slots.begin();
      varying_.insert(varying_.end(), first, binder.slots.end());
    }
    Visit(exists.a);
    return std::move(found_);
  }

 private:
  [[nodiscard]] bool IsInvariant(NodeId id) const {
    CodeFootprint footprint(code_);
    footprint.Add(id);
    const std::vector<SlotId> read = footprint.FreeLocals();
    return footprint.is_clean() && !footprint.is_step() &&
           std::find_first_of(read.begin(), read.end(), varying_.begin(), varying_.end()) == read.end();
  }

  void Visit(NodeId id) {
    const program::Node& node = code_.node(id);
    if (!node.is_step() && IsInvariant(id)) {
      found_.guards.push_back(id);
      if (is_leading_) ++found_.leading_count;
    } else if (node.op == program::Opcode::kAnd) {
      for (const NodeId conjunct : code_.list(node)) Visit(conjunct);
    } else if (node.op == program::Opcode::kInline) {
      const std::vector<SlotId>& slots = code_.calls[node.b].memo_slots;
      found_.memo_slots.insert(found_.memo_slots.end(), slots.begin(), slots.end());
      Visit(node.a);
    } else {
      is_leading_ = false;
    }
  }

  const Code& code_;
  std::vector<SlotId> varying_;
  bool is_leading_ = true;
  LoopGuards found_;
};

}  // namespace

LoopGuards FindLoopGuards(const Code& code, const program::Node& exists, SlotId slot) {
  return GuardFinder(code).Run(exists, slot);
}

}  // namespace kelpie::eval
