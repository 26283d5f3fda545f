#include "checker/eval/analysis/element_tests.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "checker/eval/action/draw_enumerator.h"
#include "checker/eval/analysis/code_footprint.h"
#include "checker/eval/analysis/code_places.h"

namespace kelpie::eval {

namespace {

using program::Opcode;

class ElementTestFinder {
 public:
  // With `is_normal_form` it finds one alternative of that form. `choices` picks the disjuncts; without it, a
  // disjunction stays whole.
  ElementTestFinder(const Code& code, std::vector<SlotId> element, bool is_normal_form = false,
                    DrawEnumerator* choices = nullptr)
      : code_(code), element_(std::move(element)), is_normal_form_(is_normal_form), choices_(choices) {}

  ElementTests Run(const program::Node& loop, std::size_t binder, std::size_t slot, NodeId body) {
    const std::span<const program::Binder> binders = code_.bound(loop).subspan(binder);
    const bool seeks_false = loop.op == Opcode::kForAll || body == kNegatedBody;
    if (body == program::kNoNode) {
      if (!binders[0].is_tuple) AddUnbound(std::span(binders[0].slots).subspan(slot + 1), binders[0].set);
      if (!VisitBinders(binders.subspan(1))) return {};
      body = loop.a;
    }
    Visit(body == kNegatedBody ? loop.a : body, !seeks_false);
    return std::move(found_);
  }

  [[nodiscard]] ElementTest AsComparison(const ElementTest& test) const {
    const program::Node& node = code_.node(test.node);
    if (test.kind != ElementTest::Kind::kOfElement || (node.op != Opcode::kIn && node.op != Opcode::kNotIn))
      return test;
    // Another set may be much cheaper to ask than to build.
    if (!code_.node(node.b).is_place() && code_.node(node.b).op != Opcode::kSetEnumeration) return test;
    if (Inspect(node.b) <= Reach::kContext) return TestOfTypes(test.node, node.a, node.b, SetSide::kWanted);
    return Inspect(node.a) <= Reach::kContext ? TestOfTypes(test.node, node.b, node.a, SetSide::kKey) : test;
  }

 private:
  using SetSide = ElementTest::SetSide;

  [[nodiscard]] ElementTest TestOfTypes(NodeId id, NodeId key, NodeId wanted, SetSide side) const {
    return {ElementTest::Kind::kComparison, id, true, key, wanted, IsOrder(code_.node(id).op), {}, side};
  }

  // Each of these returns whether further tests may follow.
  bool VisitBinders(std::span<const program::Binder> binders) {
    return std::ranges::all_of(binders, [this](const program::Binder& binder) {
      if (binder.set == program::kNoNode) return false;
      const Reach reach = Inspect(binder.set);
      const program::Node* const minus =
          is_normal_form_ && reach == Reach::kElement ? AsSetWithoutFew(code_, binder.set) : nullptr;
      const NodeId set = minus != nullptr ? minus->a : binder.set;
      if (Inspect(set) > Reach::kContext) return false;
      found_.all.push_back({ElementTest::Kind::kSet, set});
      for (const NodeId item : minus != nullptr ? code_.list(code_.node(minus->b)) : std::span<const NodeId>())
        found_.all.push_back(TestOfTypes(binder.set, item, set, SetSide::kWanted));
      AddUnbound(binder.slots, binder.is_tuple ? program::kNoNode : set);
      return true;
    });
  }

  // `truth`: the value of the node with which an element matters.
  bool Visit(NodeId id, bool truth) {
    const program::Node& node = code_.node(id);
    if (node.is_step() && !HandsOnClaim(node)) has_claim_ = false;
    if (node.op == (truth ? Opcode::kAnd : Opcode::kOr))
      return std::ranges::all_of(code_.list(node), [&](NodeId part) { return Visit(part, truth); });
    if (node.op == Opcode::kImplies && !truth) return Visit(node.a, true) && Visit(node.b, false);
    if (node.op == Opcode::kNot) return Visit(node.a, !truth);
    if (node.op == Opcode::kInline) {
      const std::vector<SlotId>& slots = code_.calls[node.b].memo_slots;
      found_.memo_slots.insert(found_.memo_slots.end(), slots.begin(), slots.end());
      if (has_claim_ && node.is_step()) found_.branches.push_back({id, false});
      return Visit(node.a, truth);
    }
    if (node.op == (truth ? Opcode::kExists : Opcode::kForAll) && Inspect(id) > Reach::kContext) {
      if (VisitBinders(code_.bound(node))) Visit(node.a, truth);
      return false;
    }
    return IsSplit(id) ? VisitOneDisjunct(node, truth) : AddTest(id, truth);
  }

  // A disjunction that reads only the element and the state is better kept as one test.
  [[nodiscard]] bool IsSplit(NodeId id) const {
    const program::Node& node = code_.node(id);
    const bool is_list = (node.op == Opcode::kAnd || node.op == Opcode::kOr) && node.list_size > 0;
    if (choices_ == nullptr || Inspect(id) <= Reach::kContext) return false;
    const CodeFootprint footprint(code_, id);
    return (is_list || node.op == Opcode::kImplies || node.op == Opcode::kIf) &&
           (node.is_step() || footprint.ReadsOtherLocals({element_.begin(), element_.end()}));
  }

  bool VisitOneDisjunct(const program::Node& node, bool truth) {
    if (node.op == Opcode::kImplies || node.op == Opcode::kIf) {
      if (choices_->Below(2) == 0) return Visit(node.a, true) && Visit(node.b, truth);
      return Visit(node.a, false) && (node.op == Opcode::kImplies || Visit(node.c, truth));
    }
    const NodeId part = code_.list(node)[choices_->Below(node.list_size)];
    if (has_claim_ && node.is_step()) found_.branches.push_back({part, true});
    return Visit(part, truth);
  }

  // Whether the search for a claimed action enters the steps inside the node only to find that action there.
  [[nodiscard]] bool HandsOnClaim(const program::Node& node) const {
    if (node.op != Opcode::kAnd)
      return node.op == Opcode::kOr || node.op == Opcode::kInline || node.op == Opcode::kExists;
    return std::ranges::none_of(code_.list(node).first(node.list_size - 1),
                                [this](NodeId part) { return code_.node(part).is_step(); });
  }

  void AddUnbound(std::span<const SlotId> slots, NodeId set) {
    unbound_.insert(unbound_.end(), slots.begin(), slots.end());
    if (set == program::kNoNode || Inspect(set) > Reach::kContext) return;
    for (const SlotId slot : slots) later_sets_[slot] = set;
  }

  bool AddComparisonWithLater(NodeId id, NodeId key, NodeId later) {
    const program::Node& variable = code_.node(later);
    if (variable.op != Opcode::kLocal || !later_sets_.contains(variable.a) || Inspect(key) == Reach::kMore)
      return false;
    found_.all.push_back(TestOfTypes(id, key, later_sets_[variable.a], SetSide::kWanted));
    return true;
  }

  // What a node reads.
  enum class Reach : std::uint8_t { kConstants, kContext, kElement, kMore };

  [[nodiscard]] Reach Inspect(NodeId id) const {
    const CodeFootprint footprint(code_, id);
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
    const program::Node& node = code_.node(BehindOperators(code_, id));
    if (node.op != Opcode::kApply) return program::kNoNode;
    const program::Node& key = code_.node(node.b);
    const bool is_element = key.op == Opcode::kLocal && key.a == element_[0];
    return is_element && Inspect(node.a) <= Reach::kContext ? node.a : program::kNoNode;
  }

  bool AddTest(NodeId id, bool truth) {
    const Reach reach = Inspect(id);
    const program::Node& node = code_.node(id);
    if (reach == Reach::kMore) {
      return is_normal_form_ && IsComparison(node.op) &&
             (AddComparisonWithLater(id, node.a, node.b) || AddComparisonWithLater(id, node.b, node.a));
    }
    ElementTest test{reach == Reach::kElement ? ElementTest::Kind::kOfElement : ElementTest::Kind::kOfContext, id,
                     truth};
    const bool is_order = IsOrder(node.op);
    if (reach == Reach::kElement && IsComparison(node.op)) {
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
  std::vector<SlotId> unbound_;          // variables that are bound after the element
  std::map<SlotId, NodeId> later_sets_;  // of those: a set that has all their values
  bool is_normal_form_;
  DrawEnumerator* choices_;
  bool has_claim_ = true;  // all steps so far hand a claim on
  ElementTests found_;
};

}  // namespace

std::vector<SlotId> SlotsOfElement(const program::Binder& binder, std::size_t slot) {
  return binder.is_tuple ? binder.slots : std::vector{binder.slots[slot]};
}

ElementTests FindElementTests(const Code& code, const program::Node& loop, std::size_t binder, std::size_t slot,
                              NodeId body) {
  return ElementTestFinder(code, SlotsOfElement(code.bound(loop)[binder], slot)).Run(loop, binder, slot, body);
}

std::vector<ElementTests> FindAlternatives(const Code& code, const program::Node& loop, std::size_t binder,
                                           std::size_t slot, NodeId body) {
  constexpr std::size_t kAlternativesMax = 32;
  const std::vector<SlotId> element = SlotsOfElement(code.bound(loop)[binder], slot);
  DrawEnumerator choices;
  for (std::vector<ElementTests> alternatives; alternatives.size() < kAlternativesMax;) {
    alternatives.push_back(ElementTestFinder(code, element, true, &choices).Run(loop, binder, slot, body));
    if (!choices.Advance()) return alternatives;
  }
  return {ElementTestFinder(code, element, true).Run(loop, binder, slot, body)};
}

ElementTest MembershipAsComparison(const Code& code, const std::vector<SlotId>& element, const ElementTest& test) {
  return ElementTestFinder(code, element).AsComparison(test);
}

const program::Node* AsSetWithoutFew(const Code& code, NodeId set) {
  const program::Node& node = code.node(BehindOperators(code, set));
  return node.op == Opcode::kSetMinus && code.node(node.b).op == Opcode::kSetEnumeration ? &node : nullptr;
}

}  // namespace kelpie::eval
