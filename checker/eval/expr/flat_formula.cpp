#include "checker/eval/expr/flat_formula.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/interpreter.h"

namespace kelpie::eval {

namespace {

// --- what each kind of formula does

[[gnu::always_inline]] inline const Value* Answer(const FlatPart& self, Value scalar) {
  return new (&self.result) Value(std::move(scalar));  // over a scalar, which holds nothing
}
bool IsTruth(const Value* value) { return value != nullptr && value->is_bool(); }
bool IsNumber(const Value* value) { return value != nullptr && value->is_int(); }
bool IsMade(const Value* value) { return value != nullptr && value->kind() < ValueKind::kLazy; }
// Above the symbol of a model value stands its type, for which it may refuse to be compared.
bool ArePlainScalars(const Value& a, const Value& b) {
  return a.kind() == b.kind() && a.is_scalar() && (a.Identity() | b.Identity()) >> 32U == 0;
}
// What takes long to compare is the interpreter's, which remembers what operators were.
bool IsSoonCompared(const Value& value) {
  constexpr std::size_t kItemsMax = 16;
  if (value.size() > kItemsMax) return false;
  return std::ranges::all_of(value.items(), [](const Value& item) { return item.is_scalar(); });
}

const Value* RunNext(const FlatPart& self, const FlatScene& scene) {
  const std::uint32_t slot = self.operands[0].index;
  return scene.next != nullptr && scene.assigned[slot] != 0 ? &scene.next[slot] : nullptr;
}

// A function and its arguments, one behind the other.
[[gnu::noinline]] const Value* RunPath(const FlatPart& self, const FlatScene& scene) {
  const Value* at = self.Get(0, scene);
  if (at == nullptr) return nullptr;
#pragma GCC unroll 1
  for (std::size_t i = 1; i < self.count; ++i) {
    const Value* const argument = self.Get(i, scene);
    // What is unset, or a rule, is in no DOMAIN.
    if (argument == nullptr || !at->is_function()) return nullptr;
    const std::size_t index = at->IndexOf(*argument);
    if (index == Value::kNowhere) return nullptr;
    at = &at->item(index);
  }
  return at;
}

// The same of names, where each is at the place it was found at last: without a call, and so without a frame.
template <std::size_t kArgumentCount>
const Value* RunKnownPath(const FlatPart& self, const FlatScene& scene) {
  const Value* at = self.Name(0, scene);
  for (std::size_t i = 1; i <= kArgumentCount; ++i) {
    at = at->ApplyAsBefore(*self.Name(i, scene));
    if (at == nullptr) [[unlikely]]
      return RunPath(self, scene);
  }
  return at;
}

// A conjunction ends at the first FALSE, a disjunction at the first TRUE.
template <bool kDecisive>
const Value* RunJunction(const FlatPart& self, const FlatScene& scene) {
#pragma GCC unroll 1
  for (std::size_t i = 0; i < self.count; ++i) {
    const Value* const truth = self.Get(i, scene);
    if (!IsTruth(truth)) return nullptr;
    if (truth->as_bool() == kDecisive) return truth;
  }
  return Answer(self, Value::Bool(!kDecisive));
}

const Value* RunNot(const FlatPart& self, const FlatScene& scene) {
  const Value* const truth = self.Get(0, scene);
  return IsTruth(truth) ? Answer(self, Value::Bool(!truth->as_bool())) : nullptr;
}

const Value* RunImplies(const FlatPart& self, const FlatScene& scene) {
  const Value* const premise = self.Get(0, scene);
  if (!IsTruth(premise)) return nullptr;
  if (!premise->as_bool()) return Answer(self, Value::Bool(true));
  const Value* const conclusion = self.Get(1, scene);
  return IsTruth(conclusion) ? conclusion : nullptr;
}

const Value* RunIf(const FlatPart& self, const FlatScene& scene) {
  const Value* const condition = self.Get(0, scene);
  return IsTruth(condition) ? self.Get(condition->as_bool() ? 1 : 2, scene) : nullptr;
}

template <bool kWanted>
[[gnu::noinline]] const Value* RunEqual(const FlatPart& self, const FlatScene& scene) {
  const Value* const a = self.Get(0, scene);
  const Value* const b = self.Get(1, scene);
  if (!IsMade(a) || !IsMade(b)) return nullptr;
  if (ArePlainScalars(*a, *b)) return Answer(self, Value::Bool((a->Identity() == b->Identity()) == kWanted));
  if (!a->is_same_object(*b) && !IsSoonCompared(*b)) return nullptr;
  const std::optional<bool> is_equal = Equal(*a, *b);
  return is_equal ? Answer(self, Value::Bool(*is_equal == kWanted)) : nullptr;
}

// m.kind = "ack", the first thing that guards and filters ask of each message: in one function without a frame. The
// part in front of this one is its place.
template <bool kWanted>
const Value* RunKnownPlaceEqual(const FlatPart& self, const FlatScene& scene) {
  const FlatPart& place = *(&self - 1);
  const Value* const a = place.Name(0, scene)->ApplyAsBefore(*place.Name(1, scene));
  const Value* const b = self.Name(1, scene);
  if (a == nullptr || !ArePlainScalars(*a, *b)) [[unlikely]]
    return RunEqual<kWanted>(self, scene);
  return Answer(self, Value::Bool((a->Identity() == b->Identity()) == kWanted));
}

template <Opcode kOp>
const Value* RunNumbers(const FlatPart& self, const FlatScene& scene) {
  const Value* const left = self.Get(0, scene);
  if (!IsNumber(left)) return nullptr;
  const std::int64_t a = left->as_int();
  const Value* const right = self.Get(1, scene);
  if (!IsNumber(right)) return nullptr;
  const std::int64_t b = right->as_int();
  std::int64_t number = 0;
  switch (kOp) {
    case Opcode::kLess: return Answer(self, Value::Bool(a < b));
    case Opcode::kLessEqual: return Answer(self, Value::Bool(a <= b));
    case Opcode::kGreater: return Answer(self, Value::Bool(a > b));
    case Opcode::kGreaterEqual: return Answer(self, Value::Bool(a >= b));
    case Opcode::kPlus: return __builtin_add_overflow(a, b, &number) ? nullptr : Answer(self, Value::Int(number));
    case Opcode::kMinus: return __builtin_sub_overflow(a, b, &number) ? nullptr : Answer(self, Value::Int(number));
    case Opcode::kTimes: return __builtin_mul_overflow(a, b, &number) ? nullptr : Answer(self, Value::Int(number));
    // Of what is not negative the quotient needs no rounding down.
    default: return a < 0 || b <= 0 ? nullptr : Answer(self, Value::Int(kOp == Opcode::kDiv ? a / b : a % b));
  }
}

const Value* RunInInterval(const FlatPart& self, const FlatScene& scene) {
  const Value* const element = self.Get(0, scene);
  const Value* const low = self.Get(1, scene);
  const Value* const high = self.Get(2, scene);
  if (!IsNumber(element) || !IsNumber(low) || !IsNumber(high)) return nullptr;
  return Answer(self, Value::Bool(low->as_int() <= element->as_int() && element->as_int() <= high->as_int()));
}

const Value* RunInListed(const FlatPart& self, const FlatScene& scene) {
  const Value* const element = self.Get(0, scene);
  const Value* const set = self.Get(1, scene);
  if (!IsMade(element) || !IsSoonCompared(*element) || set == nullptr || !set->is_set() ||
      !MayBeAskedFor(*set, *element))
    return nullptr;
  return Answer(self, Value::Bool(set->Contains(*element)));
}

// --- making them

const FlatPart kNotFlat;

class Flattener {
 public:
  explicit Flattener(const Code& code) : code_(code) {}

  std::vector<FlatPart> Make(NodeId formula) {
    if (!Flatten(formula)) return {};
    parts_.shrink_to_fit();
    return std::move(parts_);
  }

 private:
  using Operand = FlatPart::Operand;
  // Arguments are put in place wherever they are named, which may double the size with each operator.
  static constexpr std::size_t kSizeMax = 200;

  std::optional<Operand> Flatten(NodeId id) {
    if (++size_ > kSizeMax) return std::nullopt;
    const Node& node = Behind(id);
    switch (node.op) {
      case Opcode::kLiteral: return NameIn(FlatScene::kLiterals, node.a);
      case Opcode::kLocal:
      case Opcode::kMemo: return NameIn(FlatScene::kFrame, node.a);
      case Opcode::kVariable: return NameIn(FlatScene::kState, node.a);
      case Opcode::kOnce: return NameIn(FlatScene::kOnce, node.a);
      case Opcode::kConstant: return NameIn(FlatScene::kConstants, node.a);
      case Opcode::kNextVariable: return Add(RunNext, std::array{NameIn(FlatScene::kState, node.a)});
      case Opcode::kApply: return Path(node);
      case Opcode::kAnd: return Junction(RunJunction<false>, node);
      case Opcode::kOr: return Junction(RunJunction<true>, node);
      case Opcode::kNot: return Of(RunNot, {node.a});
      case Opcode::kImplies: return Of(RunImplies, {node.a, node.b});
      case Opcode::kIf: return Of(RunIf, {node.a, node.b, node.c});
      case Opcode::kEqual: return Equality<true>(node);
      case Opcode::kNotEqual: return Equality<false>(node);
      case Opcode::kIn:
      case Opcode::kNotIn: return Membership(node);
      case Opcode::kLess: return Of(RunNumbers<Opcode::kLess>, {node.a, node.b});
      case Opcode::kLessEqual: return Of(RunNumbers<Opcode::kLessEqual>, {node.a, node.b});
      case Opcode::kGreater: return Of(RunNumbers<Opcode::kGreater>, {node.a, node.b});
      case Opcode::kGreaterEqual: return Of(RunNumbers<Opcode::kGreaterEqual>, {node.a, node.b});
      case Opcode::kPlus: return Of(RunNumbers<Opcode::kPlus>, {node.a, node.b});
      case Opcode::kMinus: return Of(RunNumbers<Opcode::kMinus>, {node.a, node.b});
      case Opcode::kTimes: return Of(RunNumbers<Opcode::kTimes>, {node.a, node.b});
      case Opcode::kDiv: return Of(RunNumbers<Opcode::kDiv>, {node.a, node.b});
      case Opcode::kMod: return Of(RunNumbers<Opcode::kMod>, {node.a, node.b});
      default: return std::nullopt;
    }
  }

  static Operand NameIn(FlatScene::Row row, std::uint32_t index) { return {row & 0xfU, index & 0xfffffffU}; }

  // Here the index of another part counts from the first one.
  Operand Add(FlatPart::Run run, std::span<const Operand> operands) {
    const auto own = static_cast<std::uint32_t>(parts_.size());
    FlatPart& part = parts_.emplace_back(FlatPart{run});
    for (const Operand operand : operands)
      part.operands[part.count++] =
          operand.row == FlatScene::kRowCount ? NameIn(FlatScene::kRowCount, own - operand.index) : operand;
    return NameIn(FlatScene::kRowCount, own);
  }

  // Requires: no more than a part has room for, unless it is a junction: the last of those become one of their own.
  std::optional<Operand> Of(FlatPart::Run run, const std::vector<NodeId>& nodes) {
    std::vector<Operand> operands;
    for (const NodeId id : nodes) {
      const std::optional<Operand> operand = Flatten(id);
      if (!operand) return std::nullopt;
      operands.push_back(*operand);
    }
    while (operands.size() > FlatPart::kOperandsMax) {
      const Operand rest = Add(run, std::span(operands).last(FlatPart::kOperandsMax));
      operands.resize(operands.size() - FlatPart::kOperandsMax);
      operands.push_back(rest);
    }
    return Add(run, operands);
  }

  // Conjunctions in a conjunction are one list, and so are disjunctions.
  std::optional<Operand> Junction(FlatPart::Run run, const Node& node) {
    std::vector<NodeId> list(code_.list(node).begin(), code_.list(node).end());
    for (auto at = list.begin(); at != list.end() && list.size() < kSizeMax;) {
      const Node& inner = Behind(*at);
      at = inner.op != node.op ? at + 1
                               : list.insert(list.erase(at), code_.list(inner).begin(), code_.list(inner).end());
    }
    return Of(run, list);
  }

  std::optional<Operand> Path(const Node& last) {
    static constexpr FlatPart::Run kOfNames[] = {RunKnownPath<1>, RunKnownPath<2>, RunKnownPath<3>};
    std::vector<NodeId> nodes = {last.a, last.b};
    while (nodes.size() <= std::size(kOfNames) && Behind(nodes[0]).op == Opcode::kApply) {
      const Node& applied = Behind(nodes[0]);
      nodes[0] = applied.b;
      nodes.insert(nodes.begin(), applied.a);
    }
    const std::size_t known = parts_.size();
    const std::optional<Operand> path = Of(RunPath, nodes);
    if (path && parts_.size() == known + 1) parts_.back().run = kOfNames[nodes.size() - 2];
    return path;
  }

  template <bool kWanted>
  std::optional<Operand> Equality(const Node& node) {
    const std::size_t known = parts_.size();
    const std::optional<Operand> equal = Of(RunEqual<kWanted>, {node.a, node.b});
    const bool is_place_and_name = equal && parts_.size() == known + 2 && parts_[known].run == RunKnownPath<1> &&
                                   parts_.back().operands[1].row != FlatScene::kRowCount;
    if (is_place_and_name) parts_.back().run = RunKnownPlaceEqual<kWanted>;
    return equal;
  }

  std::optional<Operand> Membership(const Node& node) {
    const Node* set = &Behind(node.b);
    while (set->op == Opcode::kOnce && set->is_described()) set = &Behind(set->b);
    std::optional<Operand> is_in;
    if (set->op == Opcode::kInterval) {
      is_in = Of(RunInInterval, {node.a, set->a, set->b});
    } else if (!set->is_described()) {
      is_in = Of(RunInListed, {node.a, node.b});
    }
    return !is_in || node.op == Opcode::kIn ? is_in : Add(RunNot, std::array{*is_in});
  }

  // Operators put in place are their bodies; what these remember of their arguments is asked anew.
  const Node& Behind(NodeId id) {
    for (;;) {
      const Node& node = code_.node(id);
      if (node.op == Opcode::kInline) {
        const std::vector<SlotId>& memories = code_.calls[node.b].memo_slots;
        inner_.insert(inner_.end(), memories.begin(), memories.end());
        id = node.a;
      } else if (node.op == Opcode::kMemo && std::find(inner_.begin(), inner_.end(), node.a) != inner_.end()) {
        id = node.b;
      } else {
        return node;
      }
    }
  }

  const Code& code_;
  std::vector<FlatPart> parts_;
  std::size_t size_ = 0;
  std::vector<SlotId> inner_;  // memories of operators that are put in place here
};

[[gnu::noinline]] const Value* FirstFlatValue(Interpreter& in, NodeId id, Value* f) {
  Compiled& compiled = *in.now().compiled;
  std::vector<FlatPart> parts = in.options().use_caches ? MakeFlatFormula(in.code(), id) : std::vector<FlatPart>();
  compiled.flats[id] = parts.empty() ? &kNotFlat : &compiled.flat_parts.emplace_back(std::move(parts)).back();
  return FlatValue(in, id, f);
}

}  // namespace

std::vector<FlatPart> MakeFlatFormula(const Code& code, NodeId formula) { return Flattener(code).Make(formula); }

const Value* FlatValue(Interpreter& in, NodeId id, Value* f) {
  const FlatPart* const flat = in.now().compiled->flats[id];
  // Who wants to know what is read is told by the interpreter.
  if (flat == &kNotFlat || in.now().reads != nullptr || in.now().state == nullptr) return nullptr;
  if (flat == nullptr) [[unlikely]]
    return FirstFlatValue(in, id, f);
  const Value* const value = flat->In(in.SceneOf(f));
  return IsMade(value) ? value : nullptr;
}

}  // namespace kelpie::eval
