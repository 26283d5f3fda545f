#include "checker/eval/cache/loop_reads.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "checker/eval/analysis/captured_slots.h"
#include "checker/eval/analysis/code_footprint.h"
#include "checker/eval/cache/input_finder.h"
#include "checker/eval/compiled.h"
#include "checker/eval/scoped_value.h"

namespace kelpie::eval {

namespace {

// Says how the parts of a loop's body depend on its element. It knows only the frame of the loop.
class KeyFinder {
 public:
  using Key = LoopReads::Key;

  KeyFinder(const Compiled& compiled, const LoopBody& body, const InputFinder::Frame& frame, bool is_followed)
      : compiled_(compiled), code_(*compiled.code), body_(body), frame_(frame), is_followed_(is_followed) {}

  [[nodiscard]] Key KeyOf(NodeId id) const {
    const Node& node = Behind(id);
    if (IsElement(node)) return {Key::Kind::kElement};
    if (is_followed_ && body_.can_be_indexed && ReadsOnly(id, body_.element) && !ReadsOnly(id, {}))
      return {Key::Kind::kComputed, id};
    for (std::uint32_t i = 0; (node.op == Opcode::kTuple || node.op == Opcode::kRecord) && i < node.list_size; ++i) {
      Key key = KeyOf(code_.lists[node.list + i]);
      if (key.kind == Key::Kind::kAny) continue;
      key.path.insert(key.path.begin(), node.op == Opcode::kTuple ? Value::Int(i + 1) : compiled_.literals[node.a + i]);
      return key;
    }
    return {};
  }

  // Of i, i + 1 or i - 1, where i is the element: how far it is from i. Nothing: it is something else.
  [[nodiscard]] std::optional<std::int64_t> OffsetOf(NodeId id) const {
    constexpr std::int64_t kLiteralMax = 1'000;
    const Node& node = Behind(id);
    if (IsElement(node)) return 0;
    if (node.op != Opcode::kPlus && node.op != Opcode::kMinus) return std::nullopt;
    const bool is_swapped = node.op == Opcode::kPlus && code_.node(node.a).op == Opcode::kLiteral;
    const Node& added = code_.node(is_swapped ? node.a : node.b);
    if (added.op != Opcode::kLiteral) return std::nullopt;
    const Value& literal = compiled_.literals[added.a];
    if (!literal.is_int() || literal.as_int() < -kLiteralMax || literal.as_int() > kLiteralMax) return std::nullopt;
    const std::optional<std::int64_t> inner = OffsetOf(is_swapped ? node.b : node.a);
    return inner ? std::optional(*inner + std::max<std::int64_t>(1, std::abs(literal.as_int()))) : std::nullopt;
  }

  // Nothing: any member of the set may matter to any element.
  [[nodiscard]] std::optional<LoopReads::Selection> SelectionOf(const Node& loop, std::size_t index,
                                                                std::size_t slot) const {
    const Binder& binder = code_.bound(loop)[index];
    const bool may_select = loop.op == Opcode::kForAll || loop.op == Opcode::kExists || loop.op == Opcode::kSetFilter ||
                            loop.op == Opcode::kChoose;
    if (!is_followed_ || !may_select || binder.set == kNoNode) return std::nullopt;
    const Node& set = code_.node(binder.set);
    if (set.is_described() || set.is_fixed_set() || !ReadsOnly(binder.set, {})) return std::nullopt;
    LoopReads::Selection selection{binder.set, &binder, slot, loop.op == Opcode::kChoose};
    const std::vector<SlotId> member = SlotsOfElement(binder, slot);
    for (const ElementTest& test : FindElementTests(code_, loop, index, slot).all) {
      if (test.kind == ElementTest::Kind::kOfContext || test.kind == ElementTest::Kind::kSet) continue;
      if (ReadsOnly(test.node, member)) {
        if (selection.compared.empty()) {
          selection.tests.push_back(test);
        } else {
          selection.compared.push_back(test.node);
        }
        continue;
      }
      if (!test.has_key() || !ReadsOnly(test.key, member)) break;
      selection.key = KeyOf(test.wanted);
      if (test.kind == ElementTest::Kind::kComparison || selection.key.kind == Key::Kind::kAny) {
        selection.compared.push_back(test.key);
        continue;
      }
      selection.key_of_member = test.key;
      if (!selection.key.path.empty()) break;
      return selection;
    }
    return std::nullopt;
  }

  // Whether both are one bound variable, or one field of it.
  [[nodiscard]] bool AreOnePath(NodeId left, NodeId right) const {
    const Node& a = code_.node(left);
    const Node& b = code_.node(right);
    if (a.op != b.op) return false;
    if (a.op == Opcode::kLiteral) return compiled_.literals[a.a].is_same_object(compiled_.literals[b.a]);
    return a.op == Opcode::kApply ? AreOnePath(a.a, b.a) && AreOnePath(a.b, b.b) : a.op == Opcode::kLocal && a.a == b.a;
  }

  // Whether the node has no effects, and reads no other variable that is bound inside the loop than these.
  [[nodiscard]] bool ReadsOnly(NodeId id, std::span<const SlotId> allowed) const {
    const CodeFootprint footprint(code_, id);
    return footprint.is_clean() && std::ranges::all_of(footprint.FreeLocals(), [&](SlotId slot) {
             return !frame_.bound.contains(slot) || std::ranges::count(allowed, slot) > 0;
           });
  }

 private:
  [[nodiscard]] const Node& Behind(NodeId id) const {
    const Node& node = code_.node(id);
    if (node.op == Opcode::kMemo && frame_.bound.contains(node.a)) return Behind(node.b);
    return node.op == Opcode::kInline && code_.calls[node.b].memo_slots.empty() ? Behind(node.a) : node;
  }
  [[nodiscard]] bool IsElement(const Node& node) const {
    return node.op == Opcode::kLocal && !body_.is_tuple && !body_.element.empty() && node.a == body_.element[0];
  }

  const Compiled& compiled_;
  const Code& code_;
  const LoopBody& body_;
  const InputFinder::Frame& frame_;
  bool is_followed_;
};

// Walks down from the body, and hands to each node how its value is used.
class LoopReadWalker {
 public:
  LoopReadWalker(const Compiled& compiled, const LoopBody& body, const Value* frame, bool is_followed)
      : compiled_(compiled),
        code_(*compiled.code),
        body_(body),
        is_followed_(is_followed),
        finder_(compiled),
        top_(finder_.Begin(frame)),
        keys_(compiled, body, top_, is_followed) {}

  std::optional<LoopReads> Run() {
    reads_.memo_slots = body_.memo_slots;
    reads_.observes_errors = body_.catches_errors;
    reads_.reads_position = body_.keeps_witnesses;  // their table does not move along with a queue
    for (const SlotId slot : body_.bound) finder_.Bind(top_, slot);
    for (const SlotId slot : body_.memo_slots) finder_.Bind(top_, slot);
    if (body_.rest != kNoNode) {
      const Node& loop = code_.node(body_.rest);
      WalkLoop(loop, body_.rest_binder, body_.rest_slot, top_, {.is_required = loop.op == Opcode::kForAll});
    }
    for (const NodeId part : body_.parts) Walk(part, top_);
    const Key asked{body_.asks_for_element ? Key::Kind::kElement : Key::Kind::kAny};
    if (body_.asked != kNoNode) Walk(body_.asked, top_, {Use::Kind::kMember, asked, true});
    return is_cacheable_ && finder_.TakeStep() ? std::optional(std::move(reads_)) : std::nullopt;
  }

 private:
  using Frame = InputFinder::Frame;
  using Key = LoopReads::Key;
  using Use = LoopReads::Use;

  void Walk(NodeId id, Frame& frame) { Walk(id, frame, Use()); }

  void Walk(NodeId id, Frame& frame, Use use) {
    is_cacheable_ = is_cacheable_ && finder_.TakeStep() && depth_ < InputFinder::kDepthMax;
    if (!is_cacheable_) return;
    const ScopedValue deeper(depth_, depth_ + 1);
    const Node& node = code_.node(id);
    if (const std::optional<std::size_t> input = node.op == Opcode::kDomain ? std::nullopt : InputOf(id, frame, use)) {
      if (!use.is_item()) Discard(use);
      use.input = *input;
      reads_.uses.push_back(std::move(use));
      return;
    }
    for (const SlotId slot : SlotsBoundBy(code_, node)) finder_.Bind(frame, slot);
    if (use.kind == Use::Kind::kWhole && use.is_required && use.way.empty() && HandDownRequired(node, frame, use))
      return;
    if (HandDown(node, frame, use) || (use.kind == Use::Kind::kMember && HandDownMember(node, frame, use))) return;
    Discard(use);
    WalkParts(node, frame);
  }

  // The walk has left out the element's own node in such a key.
  void Discard(const Use& use) { reads_.reads_position = reads_.reads_position || use.key.kind == Key::Kind::kElement; }

  // The key of an application or a membership test.
  Key WalkKey(NodeId id, Frame& frame) {
    Key key = &frame == &top_ ? keys_.KeyOf(id) : Key();
    if (key.kind != Key::Kind::kElement || !key.path.empty()) Walk(id, frame);
    return key;
  }

  // True: the node has a child with the same use, or with one that follows from it. All its children have been walked.
  bool HandDown(const Node& node, Frame& frame, Use& use) {
    switch (node.op) {
      case Opcode::kInline:
        if (&frame == &top_) std::ranges::copy(SlotsBoundBy(code_, node), std::back_inserter(reads_.memo_slots));
        Walk(node.a, frame, use);
        return true;
      case Opcode::kMemo:
        if (use.kind == Use::Kind::kWhole) use.is_required = false;  // one walk serves all places that read it
        if (use.kind != Use::Kind::kWhole || !use.way.empty() || frame.memos.emplace(node.b, 0).second)
          Walk(node.b, frame, use);
        return true;
      case Opcode::kIf:
        Walk(node.a, frame);
        for (const NodeId branch : {node.b, node.c}) Walk(branch, frame, use);
        return true;
      case Opcode::kApply:
        if (const std::int64_t offset = LimitOf(node.b, frame).offset; offset > 0) {
          Discard(use);
          use = {.kind = Use::Kind::kEntry, .key = {Key::Kind::kElement}, .offset = offset};
        } else if (Key key = WalkKey(node.b, frame); key.kind != Key::Kind::kAny) {
          Discard(use);
          const bool has_two_keys = key.kind == Key::Kind::kComputed && use.key.kind != Key::Kind::kAny;
          const auto of_entry = has_two_keys ? std::make_shared<const Use>(use) : nullptr;
          use = {.kind = Use::Kind::kEntry, .key = std::move(key), .of_entry = of_entry};
        } else if (&frame == &top_ && code_.node(node.b).op == Opcode::kLocal &&
                   witnesses_.contains(code_.node(node.b).a)) {
          use = {.kind = Use::Kind::kEntry,
                 .key = {Key::Kind::kWitness},
                 .of_entry = use.kind != Use::Kind::kWhole ? std::make_shared<const Use>(use) : nullptr};
        } else {
          const Node& argument = code_.node(node.b);
          use.way.insert(use.way.begin(),
                         argument.op == Opcode::kLiteral ? compiled_.literals[argument.a] : Value::Unset());
        }
        Walk(node.a, frame, use);
        return true;
      case Opcode::kDomain:
        Discard(use);
        if (use.kind != Use::Kind::kMember || !use.way.empty()) use = {};
        use.kind = Use::Kind::kKey;
        Walk(node.a, frame, use);
        return true;
      case Opcode::kLen:
        if (use.kind != Use::Kind::kLimit || !use.way.empty()) return false;
        use.kind = Use::Kind::kLength;
        Walk(node.a, frame, use);
        return true;
      default: return false;
    }
  }

  // The same for a set that is asked for a member.
  bool HandDownMember(const Node& node, Frame& frame, const Use& use) {
    if (!use.way.empty()) return false;
    if (node.op == Opcode::kUnion || node.op == Opcode::kIntersect || node.op == Opcode::kSetMinus) {
      for (const NodeId part : {node.a, node.b}) {
        Use of_part = use;
        of_part.is_required = use.is_required && (node.op != Opcode::kSetMinus || part == node.a);
        Walk(part, frame, of_part);
      }
      return true;
    }
    if (node.op == Opcode::kInterval) {
      Discard(use);
      for (const NodeId end : {node.a, node.b})
        Walk(end, frame,
             {.kind = Use::Kind::kLimit, .key = use.key, .is_required = use.is_required, .is_lower = end == node.a});
      return true;
    }
    const bool asks_parts = node.op == Opcode::kRecordSet || node.op == Opcode::kCross ||
                            node.op == Opcode::kPowerSet || node.op == Opcode::kSeqSet;
    if (!use.is_required || !asks_parts) return false;
    Discard(use);
    program::ForEachChild(code_, node, [&](NodeId part) { Walk(part, frame, {use.kind, {}, true}); });
    return true;
  }

  // The same for a formula that has to be true wherever it is evaluated.
  bool HandDownRequired(const Node& node, Frame& frame, const Use& use) {
    switch (node.op) {
      case Opcode::kAnd:
        for (const NodeId part : code_.list(node)) Walk(part, frame, use);
        return true;
      case Opcode::kImplies:
        Walk(node.a, frame);
        Walk(node.b, frame, use);
        return true;
      case Opcode::kForAll: WalkLoop(node, 0, 0, frame, use); return true;
      case Opcode::kExists:
        if (body_.keeps_witnesses) WalkWitnessed(node, frame, use);
        return body_.keeps_witnesses;
      case Opcode::kOr: WalkRequiredDisjuncts(code_.list(node), frame, use); return true;
      case Opcode::kIn:
        if (!IsUnkeyedMembership(node, frame)) return false;
        [[fallthrough]];
      case Opcode::kSubsetEq:
        Walk(node.a, frame);
        WalkRequiredSets({node.b}, frame);
        return true;
      default: return false;
    }
  }

  // An \E stays true while its sets keep the witnesses, and its body holds for them.
  void WalkWitnessed(const Node& exists, Frame& frame, const Use& use) {
    const ScopedValue outer(witnesses_);
    for (const Binder& binder : code_.bound(exists)) {
      const Key key{binder.is_tuple ? Key::Kind::kAny : Key::Kind::kWitness};
      if (binder.set != kNoNode) Walk(binder.set, frame, {Use::Kind::kMember, key, true});
      witnesses_.insert(binder.slots.begin(), binder.slots.end());
    }
    Walk(exists.a, frame, use);
  }

  // Whether the node asks a set for a value that does not follow from the element.
  [[nodiscard]] bool IsUnkeyedMembership(const Node& node, const Frame& frame) const {
    return node.op == Opcode::kIn &&
           (&frame != &top_ || (keys_.KeyOf(node.a).kind == Key::Kind::kAny && !keys_.OffsetOf(node.a)));
  }

  // Only the last disjunct is required, unless witnesses are kept.
  // At the end, x \in A \/ x \in B counts as x \in A \union B.
  void WalkRequiredDisjuncts(std::span<const NodeId> parts, Frame& frame, const Use& use) {
    if (parts.empty()) return;
    const Node& last = code_.node(parts.back());
    std::size_t first = parts.size() - 1;
    std::vector<NodeId> sets;
    for (; first > 0 && IsUnkeyedMembership(last, frame); --first) {
      const Node& before = code_.node(parts[first - 1]);
      if (before.op != Opcode::kIn || !keys_.AreOnePath(before.a, last.a)) break;
      sets.push_back(before.b);
    }
    for (const NodeId part : parts.first(first)) Walk(part, frame, body_.keeps_witnesses ? use : Use());
    if (sets.empty()) return Walk(parts.back(), frame, use);
    sets.push_back(last.b);
    Walk(last.a, frame);
    WalkRequiredSets(std::move(sets), frame);
  }

  // The loop goes on only if one of the sets has each value that it asks for.
  void WalkRequiredSets(std::vector<NodeId> sets, Frame& frame) {
    Use use{.kind = Use::Kind::kMember, .is_required = true};
    for (std::size_t i = 0; i < sets.size();) {
      const Node& set = code_.node(sets[i]);
      if (set.op == Opcode::kUnion) {
        sets[i] = set.a;
        sets.push_back(set.b);
      } else {
        ++i;
      }
    }
    for (const NodeId set : sets) {
      const auto input = code_.node(set).op == Opcode::kDomain ? std::nullopt : InputOf(set, frame, use);
      if (input) use.alternatives.push_back(*input);
    }
    if (use.alternatives.size() < sets.size()) use.alternatives.clear();
    for (const NodeId set : sets) Walk(set, frame, use);
  }

  // Of a node whose value is used as a whole.
  void WalkParts(const Node& node, Frame& frame) {
    if (IsComparison(node.op)) return WalkComparison(node, frame);
    switch (node.op) {
      case Opcode::kOnce: return;
      case Opcode::kConstant:
        if (node.c == 1) return;
        break;
      case Opcode::kLocal: {
        const bool is_of_top = &frame == &top_ || node.a < frame.inherited_count;
        if (is_of_top && std::ranges::count(body_.element, node.a) > 0) reads_.reads_position = true;
        return;
      }
      case Opcode::kIn:
      case Opcode::kNotIn: return WalkMembership(node, frame);
      case Opcode::kSubSeq:
        reads_.observes_kinds = true;
        Walk(node.a, frame, {.way = {Value::Unset()}});
        Walk(node.b, frame);
        return Walk(node.c, frame);
      case Opcode::kCall:
        if (Frame* const owner = finder_.OwnerOf(node.a, frame); units_.emplace(node.a, owner).second)
          Walk(code_.units[node.a].body, finder_.Enter(node.a, owner));
        break;
      case Opcode::kFunction:
      case Opcode::kRecursiveFunction: reads_.observes_errors = true; break;
      case Opcode::kModuleOperator:
        if (code_.builtins[node.a] == Builtin::kAssertError) reads_.observes_errors = true;
        if (node.has_effects()) is_cacheable_ = false;
        break;
      default:
        if (node.op >= Opcode::kAssign) is_cacheable_ = false;  // steps, counts and temporal formulas
        break;
    }
    if (program::ChildrenOf(node.op).ends_with('B')) return WalkLoop(node, 0, 0, frame, Use());
    program::ForEachChild(code_, node, [&](NodeId child) { Walk(child, frame); });
  }

  void WalkLoop(const Node& loop, std::size_t first_binder, std::size_t first_slot, Frame& frame, const Use& of_body) {
    const std::span<const Binder> binders = code_.bound(loop);
    for (std::size_t index = first_binder; index < binders.size(); ++index) {
      const Binder& binder = binders[index];
      if (binder.set == kNoNode) continue;
      const std::size_t slot_count = binder.is_tuple ? 1 : binder.slots.size();
      for (std::size_t slot = index == first_binder ? first_slot : 0; slot < slot_count; ++slot) {
        std::optional<LoopReads::Selection> selection =
            &frame == &top_ ? keys_.SelectionOf(loop, index, slot) : std::nullopt;
        if (selection) {
          reads_.selections.push_back(std::move(*selection));
        } else {
          Walk(binder.set, frame);
        }
      }
    }
    Walk(loop.a, frame, of_body);
  }

  // The number of the input that the node is. Nothing: it is none.
  std::optional<std::size_t> InputOf(NodeId id, const Frame& frame, const Use& use) {
    InputFinder::Part part;
    const bool is_found = finder_.IsFree(id, frame, part);
    if (is_found
            ? !part.is_input()
            : &frame != &top_ || use.kind == Use::Kind::kWhole || use.kind >= Use::Kind::kLimit || !IsComputedInput(id))
      return std::nullopt;
    if (!is_found) part.tokens = {UINT64_MAX, id};
    const auto [input, is_new] = inputs_.emplace(std::move(part.tokens), reads_.inputs.size());
    if (is_new) reads_.inputs.push_back({id, !is_found});
    if (reads_.inputs.size() > LoopReads::kInputsMax) is_cacheable_ = false;
    return input->second;
  }

  // Whether the node builds a collection that is the same for all elements, and that follows a change itself.
  [[nodiscard]] bool IsComputedInput(NodeId id) const {
    const Node& named = code_.node(id);
    const Node& node =
        named.op == Opcode::kCall && named.list_size == 0 ? code_.node(code_.units[named.a].body) : named;
    const auto is = [&](Builtin one) { return node.op == Opcode::kModuleOperator && code_.builtins[node.a] == one; };
    const bool is_built = node.op == Opcode::kSetMap || node.op == Opcode::kSetFilter || node.op == Opcode::kSubSeq ||
                          node.op == Opcode::kSelectSeq || node.op == Opcode::kFunction || is(Builtin::kRange) ||
                          is(Builtin::kToSet);
    return is_followed_ && is_built && !node.is_described() && keys_.ReadsOnly(id, {});
  }

  // The use of a value that the node is compared with.
  [[nodiscard]] Use LimitOf(NodeId id, const Frame& frame) const {
    if (&frame != &top_) return {};
    if (const std::optional<std::int64_t> offset = keys_.OffsetOf(id))
      return {.kind = Use::Kind::kLimit, .key = {Key::Kind::kElement}, .offset = *offset};
    Key key = keys_.KeyOf(id);
    return key.kind == Key::Kind::kAny || !key.path.empty() ? Use() : Use{Use::Kind::kLimit, std::move(key)};
  }

  void WalkComparison(const Node& node, Frame& frame) {
    const bool is_equality = node.op == Opcode::kEqual || node.op == Opcode::kNotEqual;
    const Key::Kind left = LimitOf(node.a, frame).key.kind;
    // In owner[key[t]] = t, the element itself is the better key.
    const bool is_swapped =
        left == Key::Kind::kAny || (is_equality && left == Key::Kind::kComputed && keys_.OffsetOf(node.b) == 0);
    Use limit = LimitOf(is_swapped ? node.b : node.a, frame);
    limit.is_equality = limit.offset == 0 && is_equality;
    Walk(is_swapped ? node.b : node.a, frame);
    Walk(is_swapped ? node.a : node.b, frame, limit);
  }

  // i + 1 \in DOMAIN s and i + 1 \in 1..n need no index.
  void WalkMembership(const Node& node, Frame& frame) {
    const Node& set = code_.node(node.b);
    Use limit = set.op == Opcode::kDomain || set.op == Opcode::kInterval ? LimitOf(node.a, frame) : Use();
    if (limit.offset == 0) return Walk(node.b, frame, {Use::Kind::kMember, WalkKey(node.a, frame)});
    Walk(node.a, frame);
    if (set.op == Opcode::kDomain) limit.kind = Use::Kind::kLength;
    program::ForEachChild(code_, set, [&](NodeId part) { Walk(part, frame, limit); });
  }

  const Compiled& compiled_;
  const Code& code_;
  const LoopBody& body_;
  bool is_followed_;
  InputFinder finder_;
  Frame& top_;
  KeyFinder keys_;
  LoopReads reads_;
  std::set<std::pair<UnitId, Frame*>> units_;
  std::map<InputFinder::Tokens, std::size_t> inputs_;
  std::set<SlotId> witnesses_;  // the variables of the required \E around the node
  std::size_t depth_ = 0;
  bool is_cacheable_ = true;
};

}  // namespace

std::optional<LoopReads> FindLoopReads(const Compiled& compiled, const LoopBody& body, const Value* frame,
                                       bool is_followed) {
  return LoopReadWalker(compiled, body, frame, is_followed).Run();
}

}  // namespace kelpie::eval
