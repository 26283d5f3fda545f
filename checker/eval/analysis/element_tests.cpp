#include "checker/eval/analysis/element_tests.h"

#include <algorithm>
#include <span>
#include <utility>

#include "checker/eval/analysis/code_footprint.h"

namespace kelpie::eval {

namespace {

class ElementTestFinder {
 public:
  ElementTestFinder(const Code& code, std::vector<SlotId> element) : code_(code), element_(std::move(element)) {}

  // Each of these returns whether further tests may follow.
  bool VisitBinders(std::span<const program::Binder> binders) {
    return std::ranges::all_of(binders, [this](const program::Binder& binder) {
      if (binder.set == program::kNoNode || Inspect(binder.set) > Reach::kContext) return false;
      found_.all.push_back({ElementTest::Kind::kSet, binder.set});
      AddUnbound(binder.slots);
      return true;
    });
  }

  // `truth`: the value of the node with which an element matters.
  bool Visit(NodeId id, bool truth) {
    using program::Opcode;
    const program::Node& node = code_.node(id);
    if (node.op == (truth ? Opcode::kAnd : Opcode::kOr))
      return std::ranges::all_of(code_.list(node), [&](NodeId part) { return Visit(part, truth); });
    if (node.op == Opcode::kImplies && !truth) return Visit(node.a, true) && Visit(node.b, false);
    if (node.op == Opcode::kNot) return Visit(node.a, !truth);
    if (node.op == Opcode::kInline) {
      const std::vector<SlotId>& slots = code_.calls[node.b].memo_slots;
      found_.memo_slots.insert(found_.memo_slots.end(), slots.begin(), slots.end());
      return Visit(node.a, truth);
    }
    if (node.op == (truth ? Opcode::kExists : Opcode::kForAll) && Inspect(id) > Reach::kContext) {
      if (VisitBinders(code_.bound(node))) Visit(node.a, truth);
      return false;
    }
    return AddTest(id, truth);
  }

  void AddUnbound(std::span<const SlotId> slots) { unbound_.insert(unbound_.end(), slots.begin(), slots.end()); }
  ElementTests Take() { return std::move(found_); }

 private:
  // What a node reads.
  enum class Reach : std::uint8_t { kConstants, kContext, kElement, kMore };

  [[nodiscard]] Reach Inspect(NodeId id) const {
    CodeFootprint footprint(code_);
    footprint.Add(id);
    const std::vector<SlotId> read = footprint.FreeLocals();
    const auto reads = [&](const std::vector<SlotId>& slots) {
      return std::ranges::find_first_of(read, slots) != read.end();
    };
    if (!footprint.is_clean() || footprint.is_step() || reads(unbound_)) return Reach::kMore;
    if (reads(element_)) return Reach::kElement;
    return read.empty() && footprint.variables().empty() ? Reach::kConstants : Reach::kContext;
  }

  // The f of f[element]. kNoNode: the node has another form.
  [[nodiscard]] NodeId AppliedFunction(NodeId id) const {
    using program::Opcode;
    const program::Node& node = code_.node(id);
    if (node.op == Opcode::kInline && code_.calls[node.b].memo_slots.empty()) return AppliedFunction(node.a);
    if (node.op != Opcode::kApply) return program::kNoNode;
    const program::Node& key = code_.node(node.b);
    const bool is_element = key.op == Opcode::kLocal && key.a == element_[0];
    return is_element && Inspect(node.a) <= Reach::kContext ? node.a : program::kNoNode;
  }

  bool AddTest(NodeId id, bool truth) {
    const Reach reach = Inspect(id);
    if (reach == Reach::kMore) return false;
    ElementTest test{reach == Reach::kElement ? ElementTest::Kind::kOfElement : ElementTest::Kind::kOfContext, id,
                     truth};
    const program::Node& node = code_.node(id);
    using program::Opcode;
    const bool is_order = node.op >= Opcode::kLess && node.op <= Opcode::kGreaterEqual;
    if (reach == Reach::kElement && (is_order || node.op == Opcode::kEqual || node.op == Opcode::kNotEqual)) {
      const ElementTest::Kind kind = node.op == (truth ? Opcode::kEqual : Opcode::kNotEqual)
                                         ? ElementTest::Kind::kEquality
                                         : ElementTest::Kind::kComparison;
      if (Inspect(node.b) == Reach::kContext) test = {kind, id, truth, node.a, node.b, is_order};
      if (Inspect(node.a) == Reach::kContext) test = {kind, id, truth, node.b, node.a, is_order};
    }
    if (node.op == (truth ? Opcode::kNotEqual : Opcode::kEqual)) {
      const std::pair functions(AppliedFunction(node.a), AppliedFunction(node.b));
      if (functions.first != program::kNoNode && functions.second != program::kNoNode) test.differing = functions;
    }
    found_.all.push_back(test);
    return true;
  }

  const Code& code_;
  std::vector<SlotId> element_;
  std::vector<SlotId> unbound_;  // variables that are bound after the element
  ElementTests found_;
};

}  // namespace

std::vector<SlotId> SlotsOfElement(const program::Binder& binder, std::size_t slot) {
  return binder.is_tuple ? binder.slots : std::vector{binder.slots[slot]};
}

ElementTests FindElementTests(const Code& code, const program::Node& loop, std::size_t binder, std::size_t slot,
                              NodeId body) {
  const std::span<const program::Binder> binders = code.bound(loop).subspan(binder);
  ElementTestFinder finder(code, SlotsOfElement(binders[0], slot));
  if (body == program::kNoNode) {
    if (!binders[0].is_tuple) finder.AddUnbound(std::span(binders[0].slots).subspan(slot + 1));
    if (!finder.VisitBinders(binders.subspan(1))) return {};
    body = loop.a;
  }
  finder.Visit(body, loop.op != program::Opcode::kForAll);
  return finder.Take();
}

}  // namespace kelpie::eval
