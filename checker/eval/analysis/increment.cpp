#include "checker/eval/analysis/increment.h"

#include <algorithm>

#include "checker/eval/analysis/code_places.h"
#include "checker/eval/analysis/comparisons.h"
#include "checker/eval/analysis/mirrored.h"
#include "checker/eval/context.h"

namespace kelpie::eval {

namespace {

bool IsVariable(const Node& node) { return node.op == Opcode::kVariable || node.op == Opcode::kNextVariable; }

// A set that is asked for elements without being made: making it to see whether it changed may take without end.
bool IsOnlyAsked(const Code& code, NodeId id) {
  const Node& node = code.node(id);
  if (node.op == Opcode::kIf) return IsOnlyAsked(code, node.b) || IsOnlyAsked(code, node.c);
  return node.is_described() || node.op == Opcode::kInterval ||
         (node.op == Opcode::kInline && IsOnlyAsked(code, node.a));
}

// How many steps of a place it takes to reach the one by this name; 0: there is none.
std::size_t StepsTo(const Increment::Place& place, SlotId slot) {
  const auto at = std::ranges::find_if(place, [&](const auto& step) { return !step.is_literal && step.index == slot; });
  return at == place.end() ? 0 : static_cast<std::size_t>(at - place.begin()) + 1;
}

// What a formula \A x \in S : ... reads of the variables, by the bound variables of the quantifiers at its top.
class ReadFinder {
 public:
  ReadFinder(const Code& code, std::uint32_t variable_count, Increment& increment)
      : code_(code), variable_count_(variable_count), increment_(increment) {}

  void Run() {
    NodeId at = increment_.root;
    for (; code_.node(at).op == Opcode::kForAll && !IsInclusion(code_.node(at)); at = code_.node(at).a) {
      for (const Binder& binder : code_.bound(code_.node(at))) {
        if (binder.is_tuple || binder.set == kNoNode) return;
        bound_.insert(bound_.end(), binder.slots.begin(), binder.slots.end());
        for (const SlotId slot : binder.slots) increment_.bounds.push_back({slot, binder.set, at});
      }
      increment_.once = code_.lists[code_.node(at).list + 2];
    }
    increment_.body = at;
    increment_.changed = PlaceThatChanged(at);
    if (!increment_.changed && !VisitBounds()) return;
    increment_.form = Increment::Form::kForAll;
    LeaveOutMirrored();
  }

  void RunDerived() {
    const Opcode op = code_.node(increment_.root).op;
    if (op != Opcode::kFunction && op != Opcode::kSetFilter) return;
    NodeId at = increment_.root;
    do {
      const Node& node = code_.node(at);
      const Binder& binder = code_.bound(node)[0];
      if (node.c != 1 || binder.is_tuple || binder.slots.size() != 1 || binder.set == kNoNode) break;
      if (op == Opcode::kFunction && !code_.node(binder.set).is_fixed_set()) break;
      if (op == Opcode::kSetFilter && node.is_described()) break;
      bound_.push_back(binder.slots[0]);
      increment_.bounds.push_back({binder.slots[0], binder.set, at});
      increment_.body = node.a;
      at = BehindOperators(code_, node.a);
    } while (op == Opcode::kFunction && code_.node(at).op == op);
    if (bound_.empty() || !VisitBounds()) return;
    increment_.form = op == Opcode::kFunction ? Increment::Form::kFunction : Increment::Form::kFilter;
  }

  bool RunPart(std::vector<SlotId> bound) {
    is_plain_ = true;
    bound_ = std::move(bound);
    const bool is_told = VisitWith(increment_.root, increment_.root);
    for (Increment::Read& read : increment_.reads) read.through = kNoNode;
    return is_told;
  }

 private:
  // Whether an inner quantifier is \A s \in needs[n] : s \in A \/ s \in B, where n ranges over a changing set. A
  // changed s would not tell which n it concerns, so the outer loop does better to follow the change itself
  // (loop_reads.h).
  [[nodiscard]] bool IsInclusion(const Node& inner) const {
    if (increment_.bounds.empty() || inner.c != 1) return false;
    const Increment::Bound& outer = increment_.bounds.back();
    const Binder& binder = code_.bound(inner)[0];
    const auto asks = [&](NodeId id) {
      const Node& test = code_.node(id);
      return test.op == Opcode::kIn && code_.node(test.a).op == Opcode::kLocal &&
             code_.node(test.a).a == binder.slots[0];
    };
    const Node& body = code_.node(inner.a);
    return (body.op == Opcode::kOr ? std::ranges::all_of(code_.list(body), asks) : asks(inner.a)) &&
           binder.set != kNoNode && !code_.node(outer.set).is_fixed_set() &&
           std::ranges::count(FreeSlots(code_, binder.set), outer.slot) > 0;
  }

  // \A x \in S : P is x \in S => P, of any x.
  bool VisitBounds() {
    bool is_told = true;
    for (const Increment::Bound& bound : increment_.bounds) is_told = is_told && VisitSet(bound.set, bound.slot);
    return is_told && VisitWith(increment_.body, kNoNode);
  }

  // Of two names over one set that may change places, what is read with the second one alone: whoever looks at all
  // values of the second for the first has seen it.
  void LeaveOutMirrored() {
    if (increment_.bounds.size() < 2) return;
    const SlotId one = increment_.bounds[increment_.bounds.size() - 2].slot;
    const SlotId other = increment_.bounds.back().slot;
    const Node& set = code_.node(increment_.bounds[increment_.bounds.size() - 2].set);
    const Node& other_set = code_.node(increment_.bounds.back().set);
    const bool is_leaf = set.op == Opcode::kOnce || set.op == Opcode::kConstant || set.op == Opcode::kVariable;
    const bool is_one_set = is_leaf && set.op == other_set.op && set.a == other_set.a;
    if (!is_one_set || !IsMirrored(code_, increment_.body, one, other)) return;
    const auto reads = [](const Increment::Read& read, SlotId slot) {
      return read.member == slot ||
             std::find(read.place.begin(), read.place.end(), Increment::Access{false, slot}) != read.place.end();
    };
    const auto is_mirrored = [&](const Increment::Access& x, const Increment::Access& y) {
      if (x.is_literal || y.is_literal)
        return x.is_literal && y.is_literal && AreOneLiteral(code_.literals[x.index], code_.literals[y.index]);
      return x.index == (y.index == other ? one : y.index);
    };
    const std::vector<Increment::Read> all = increment_.reads;
    std::erase_if(increment_.reads, [&](const Increment::Read& read) {
      if (!read.is_plain || !reads(read, other) || reads(read, one)) return false;
      return std::any_of(all.begin(), all.end(), [&](const Increment::Read& known) {
        if (!known.is_plain) return false;
        const bool is_one_through = known.through == kNoNode || read.through == kNoNode
                                        ? known.through == read.through
                                        : AreMirrored(code_, known.through, read.through, one, other);
        const bool is_one_member = known.member == (read.member == other ? std::optional(one) : read.member);
        return known.slot == read.slot && is_one_member && is_one_through &&
               std::equal(known.place.begin(), known.place.end(), read.place.begin(), read.place.end(), is_mirrored);
      });
    });
  }

  // Visit looks at what is below; this may be a place itself, as in \A n \in Nodes : ready[n].
  bool VisitWith(NodeId id, NodeId through) {
    NoteRead(id, through);
    return Visit(id, through);
  }

  // It is only asked whether `element` is in it, or what it is at `element`.
  bool VisitSet(NodeId set, SlotId element) {
    member_ = element;
    const bool is_told = VisitWith(set, set);
    member_.reset();
    return is_told;
  }

  // False: there is something of which it cannot be told what it reads.
  bool Visit(NodeId id, NodeId through) {
    const Node& node = code_.node(id);
    bool is_told = true;
    switch (node.op) {
      case Opcode::kEnabled:
      case Opcode::kCompose:
      case Opcode::kCall: return false;
      // As truths: x' = e, x' \in S, UNCHANGED x.
      case Opcode::kUnchanged: AddRead({node.a, {}, kNoNode}); [[fallthrough]];
      case Opcode::kAssign:
      case Opcode::kAssignIn:
      case Opcode::kAssignSubset: AddRead({node.a + variable_count_, {}, kNoNode}); break;
      case Opcode::kVariable:
      case Opcode::kNextVariable: is_told = node.a < variable_count_; break;  // not what stands for an operator
      default: break;
    }
    const NodeId asked = through == kNoNode ? AskedAbout(node) : kNoNode;
    const NodeId selected = NoteSelection(node);
    if (node.op == Opcode::kInline) operators_.push_back(id);
    program::ForEachChild(code_, node, [&](NodeId child) {
      if (child == asked) {
        is_told = is_told && VisitSet(child, code_.node(node.op == Opcode::kApply ? node.b : node.a).a);
        return;
      }
      // What is applied is read no further than where it is applied.
      const bool is_applied = node.op == Opcode::kApply && node.a == child && node.b != child;
      if (is_applied && IsDerived(child)) return;
      if (!is_applied && child != selected) NoteRead(child, through);
      is_told = is_told && Visit(child, through == kNoNode && IsBetween(child) ? child : through);
    });
    if (node.op == Opcode::kInline) operators_.pop_back();
    return is_told;
  }

  // A function of the state that has a name: where it differs is found as of a variable.
  [[nodiscard]] bool IsDerived(NodeId id) const {
    const Node& node = code_.node(id);
    return !is_plain_ && node.op == Opcode::kInline && node.is_of_state() && code_.node(node.a).op == Opcode::kFunction;
  }

  // With all steps of its place. Nothing: it is no place of the state.
  [[nodiscard]] std::optional<Increment::Read> ReadOf(NodeId id) const {
    Increment::Read read;
    const NodeId root = RootOf(code_, id, bound_, read.place);
    const Node& node = code_.node(root);
    if (root != id && IsDerived(root)) {
      read.derived = root;
    } else if (IsVariable(node) && node.a < variable_count_) {
      read.slot = node.a + (node.op == Opcode::kNextVariable ? variable_count_ : 0);
    } else {
      return std::nullopt;
    }
    return read;
  }

  // The set of which the node selects by bound variables, which is noted then; else kNoNode.
  NodeId NoteSelection(const Node& node) {
    if (is_plain_ || member_ || !program::ChildrenOf(node.op).ends_with('B')) return kNoNode;
    const NodeId set = code_.bound(node)[0].set;
    std::optional<Increment::Read> read = set == kNoNode ? std::nullopt : ReadOf(set);
    if (!read || !IsWholeWay(code_, set, read->place)) return kNoNode;
    read->selection = FindSelection(code_, node, bound_, Increment::kPlaceMax + 1 - read->place.size());
    if (!read->selection) return kNoNode;
    AddRead(std::move(*read));
    return set;
  }

  void NoteRead(NodeId id, NodeId through) {
    std::optional<Increment::Read> read = ReadOf(id);
    if (!read) return;
    const Increment::Place way = read->place;
    read->place.erase(std::ranges::find_if(read->place, &Increment::Access::is_inner), read->place.end());
    read->member = member_;
    const auto is_in_place = [&](SlotId slot) { return StepsTo(read->place, slot) > 0; };
    if (through != kNoNode && std::ranges::all_of(FreeSlots(code_, through), is_in_place)) read->through = through;
    // Where the place tells enough, asking for two sets would cost more than it saves.
    if (read->member && !std::ranges::all_of(read->place, &Increment::Access::is_literal)) {
      read->member.reset();
      if (!IsBetween(through)) read->through = kNoNode;
    }
    if (read->through == kNoNode) read->member.reset();
    if (!is_plain_ && !read->member) Lengthen(way, *read);
    AddRead(std::move(*read));
  }

  // Goes on behind an inner step where that says more: to a bound variable, as in \E n \in Nodes : v[n][x], or to the
  // name of which an operator in between is asked, as in \E n \in Nodes : IsAlive(n).
  void Lengthen(const Increment::Place& way, Increment::Read& read) const {
    std::size_t count = read.place.size();
    for (const SlotId slot : bound_) count = std::max(count, StepsTo(way, slot));
    for (auto between = operators_.begin(); read.through == kNoNode && between != operators_.end(); ++between) {
      if (*between == increment_.body || IsOnlyAsked(code_, *between)) continue;
      const std::vector<SlotId> slots = FreeSlots(code_, *between);
      if (slots.size() > 1 || (slots.size() == 1 && StepsTo(way, slots[0]) == 0)) continue;
      read.through = *between;
      if (!slots.empty()) count = std::max(count, StepsTo(way, slots[0]));
    }
    while (count < way.size() && way[count].is_literal) ++count;
    read.place.assign(way.begin(), way.begin() + static_cast<std::ptrdiff_t>(count));
  }

  void AddRead(Increment::Read read) {
    if (read.derived == kNoNode) {
      read.variables = VariableBit(read.slot % variable_count_);
    } else {
      for (const std::uint32_t slot : code_.calls[code_.node(read.derived).b].reads)
        read.variables |= VariableBit(slot);
    }
    read.is_plain =
        read.derived == kNoNode && !read.selection && std::ranges::none_of(read.place, &Increment::Access::is_inner);
    std::vector<Increment::Read>& reads = increment_.reads;
    if (std::find(reads.begin(), reads.end(), read) == reads.end()) reads.push_back(std::move(read));
  }

  // Of v'[x] # v[x] /\ ... => ... Bindings that leave the place alone are skipped, so nothing that can fail may precede
  // the comparison, and a set may not gain a key that v lacks.
  [[nodiscard]] std::optional<Increment::Read> PlaceThatChanged(NodeId body) const {
    const Node& implies = code_.node(body);
    if (implies.op != Opcode::kImplies) return std::nullopt;
    const Node& premise = code_.node(implies.a);
    std::optional<Increment::Read> place =
        ChangedPlaceOf(premise.op == Opcode::kAnd ? code_.node(code_.lists[premise.list]) : premise);
    const auto keeps_to_keys = [&](const Increment::Bound& bound) {
      const Node& set = code_.node(bound.set);
      if (set.op != Opcode::kDomain || !IsVariable(code_.node(set.a))) return !ReadsVariables(code_, bound.set);
      return code_.node(set.a).a == place->slot && StepsTo(place->place, bound.slot) == 1;
    };
    return place && std::ranges::all_of(increment_.bounds, keeps_to_keys) ? place : std::nullopt;
  }
  [[nodiscard]] std::optional<Increment::Read> ChangedPlaceOf(const Node& node) const {
    if (node.op != Opcode::kNotEqual) return std::nullopt;
    Increment::Read read{0, {}, kNoNode};
    Increment::Place other;
    const Node& a = code_.node(RootOf(code_, node.a, bound_, read.place));
    const Node& b = code_.node(RootOf(code_, node.b, bound_, other));
    if (!IsVariable(a) || !IsVariable(b) || a.op == b.op || a.a != b.a) return std::nullopt;
    read.slot = a.a;
    const bool is_one_place = read.slot < variable_count_ && !other.empty() && read.place == other &&
                              IsWholeWay(code_, node.a, other) && IsWholeWay(code_, node.b, other);
    return is_one_place ? std::optional(std::move(read)) : std::nullopt;
  }

  // x \in S, x \notin S, and F(...)[x], where S and F can be asked by themselves: S, or F; else kNoNode.
  [[nodiscard]] NodeId AskedAbout(const Node& node) const {
    const bool is_applied = node.op == Opcode::kApply;
    if (!is_applied && node.op != Opcode::kIn && node.op != Opcode::kNotIn) return kNoNode;
    const Node& element = code_.node(is_applied ? node.b : node.a);
    const NodeId whole = is_applied ? node.a : node.b;
    const Opcode op = code_.node(whole).op;
    const bool is_asked = is_applied ? op == Opcode::kInline && !IsDerived(whole)
                                     : op == Opcode::kInline || op == Opcode::kApply || IsVariable(code_.node(whole));
    if (element.op != Opcode::kLocal || !is_asked || std::find(bound_.begin(), bound_.end(), element.a) == bound_.end())
      return kNoNode;
    if (IsOnlyAsked(code_, whole)) return kNoNode;
    const std::vector<SlotId> slots = FreeSlots(code_, whole);
    return std::find(slots.begin(), slots.end(), element.a) == slots.end() ? whole : kNoNode;
  }

  // An operator that can be asked by itself: of what is bound around it, it reads one variable of the quantifiers at
  // the top at most, and no name that stands for something else.
  [[nodiscard]] bool IsBetween(NodeId id) const {
    if (code_.node(id).op != Opcode::kInline || IsOnlyAsked(code_, id)) return false;
    const std::vector<SlotId> slots = FreeSlots(code_, id);
    return slots.empty() || (slots.size() == 1 && std::find(bound_.begin(), bound_.end(), slots[0]) != bound_.end());
  }

  const Code& code_;
  std::uint32_t variable_count_;
  Increment& increment_;
  std::vector<SlotId> bound_;
  std::optional<SlotId> member_;   // of what is being visited: Increment::Read::member
  std::vector<NodeId> operators_;  // around what is being visited, outermost first
  bool is_plain_ = false;          // all reads must be
};

}  // namespace

Increment FindIncrement(const Code& code, std::uint32_t variable_count) {
  Increment increment;
  increment.root = code.units[0].body;
  if (code.units.size() > 1 || code.node(increment.root).has_effects()) return increment;
  increment.root = BehindOperators(code, increment.root);
  const Node& root = code.node(increment.root);
  if (root.op == Opcode::kForAll) {
    ReadFinder(code, variable_count, increment).Run();
    return increment;
  }
  const bool is_asked = root.op == Opcode::kIn || root.op == Opcode::kSubsetEq;
  if (!is_asked || code.node(root.a).op != Opcode::kVariable || ReadsVariables(code, root.b)) return increment;
  const Node* set = &code.node(root.b);
  while (set->op == Opcode::kOnce && set->is_described()) set = &code.node(set->b);
  if (root.op == Opcode::kSubsetEq) {
    increment.form = Increment::Form::kSubset;
  } else if (set->op == Opcode::kFunctionSet) {
    increment.form = Increment::Form::kFunctionSet;
  }
  return increment;
}

Increment FindDerivedIncrement(const Code& code, NodeId body, std::uint32_t variable_count) {
  Increment increment;
  increment.root = body;
  ReadFinder(code, variable_count, increment).RunDerived();
  return increment;
}

std::optional<std::vector<Increment::Read>> FindReads(const Code& code, NodeId part, std::vector<SlotId> bound,
                                                      std::uint32_t variable_count) {
  Increment increment;
  increment.root = part;
  if (!ReadFinder(code, variable_count, increment).RunPart(std::move(bound))) return std::nullopt;
  return std::move(increment.reads);
}

}  // namespace kelpie::eval
