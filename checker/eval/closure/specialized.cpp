#include "checker/eval/closure/specialized.h"

#include <algorithm>
#include <functional>
#include <new>
#include <optional>

#include "checker/eval/action/path_reads.h"
#include "checker/eval/analysis/code_places.h"
#include "checker/eval/closure/general.h"
#include "checker/eval/closure/tuple_key.h"
#include "checker/eval/expr/arithmetic.h"
#include "checker/eval/expr/large_collections.h"
#include "checker/eval/expr/membership.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

namespace {

// --- Operands. Each kind turns Closure::a or Closure::b into a value, or null.

struct LocalOperand {
  static const Value* Find(Interpreter&, const Closure&, std::uint32_t slot, Value* f) { return &f[slot]; }
};
struct LiteralOperand {
  static const Value* Find(Interpreter& in, const Closure&, std::uint32_t index, Value*) {
    return &in.literals()[index];
  }
};
struct ChildOperand {
  static const Value* Find(Interpreter& in, const Closure& self, std::uint32_t distance, Value* f) {
    const Closure& child = *(&self - distance);
    return child.find(in, child, f);
  }
};

// Sets `operand` for the child, and returns choose(its kind).
template <typename Choose>
auto WithOperand(const Code& code, const Closure& self, NodeId child, std::uint32_t& operand, const Choose& choose) {
  const Node& node = code.node(child);
  operand = node.a;
  if (node.op == Opcode::kLocal) return choose(LocalOperand());
  if (node.op == Opcode::kLiteral) return choose(LiteralOperand());
  operand = self.id - child;
  return choose(ChildOperand());
}

// Sets both operands from Node::a and Node::b, and returns Operator::Run for their kinds.
template <typename Operator>
auto ForOperands(const Code& code, Closure& self) {
  const Node& node = code.node(self.id);
  return WithOperand(code, self, node.a, self.a, [&]<typename A>(A) {
    return WithOperand(code, self, node.b, self.b, []<typename B>(B) { return &Operator::template Run<A, B>; });
  });
}

const Value* Computed(const Closure& self, std::int64_t number) {
  return new (&self.number) Value(Value::Int(number));  // the scalar that was there owns nothing
}

bool IsSmallInteger(const Value* value) { return value != nullptr && value->is_int(); }

// --- find

template <Opcode kOp>
const Value* FindLeaf(Interpreter& in, const Closure& self, Value* f) {
  return in.Leaf(kOp, self.a, f);
}

// An argument or LET definition whose own value can be found.
const Value* FindMemo(Interpreter& in, const Closure& self, Value* f) {
  Value& slot = f[self.a];
  if (!slot.is_unset()) return &slot;
  const Value* value = ChildOperand::Find(in, self, self.b, f);
  return value == nullptr ? nullptr : &(slot = *value);
}

const Value* FindInline(Interpreter& in, const Closure& self, Value* f) {
  for (const SlotId slot : in.code().calls[self.b].memo_slots) f[slot] = Value::Unset();
  return ChildOperand::Find(in, self, self.a, f);
}

[[gnu::noinline]] const Value* ApplyAny(const Value& function, const Value& argument) {
  return function.is_function() && !argument.is_lazy() ? function.Apply(argument) : nullptr;
}

// Makes no call where the argument is at the position where it was found last.
[[gnu::always_inline]] inline const Value* ApplyQuickly(const Value& function, const Value& argument) {
  if (const Value* item = function.ApplyAsBefore(argument)) return item;
  return ApplyAny(function, argument);
}

struct Application {
  template <typename Function, typename Argument>
  static const Value* Run(Interpreter& in, const Closure& self, Value* f) {
    const Value* function = Function::Find(in, self, self.a, f);
    if (function == nullptr) return nullptr;
    const Value* argument = Argument::Find(in, self, self.b, f);
    return argument == nullptr ? nullptr : ApplyQuickly(*function, *argument);
  }
};

[[gnu::noinline]] const Value* ApplyWatched(Reads& reads, std::uint32_t slot, const Value& function,
                                            const Value& argument) {
  if (!function.is_function() || argument.is_lazy()) return nullptr;
  reads.AddAt(slot, argument);
  return function.Apply(argument);
}

// v[x] reads one entry of the variable, not all of it.
template <typename Argument>
const Value* FindEntryOfVariable(Interpreter& in, const Closure& self, Value* f) {
  const Value* argument = Argument::Find(in, self, self.b, f);
  const Context& now = in.now();
  if (argument == nullptr || now.state == nullptr) return nullptr;
  if (now.reads != nullptr) return ApplyWatched(*now.reads, self.a, now.state[self.a], *argument);
  return ApplyQuickly(now.state[self.a], *argument);
}

template <typename Argument>
const Value* FindEntryOfNextVariable(Interpreter& in, const Closure& self, Value* f) {
  const Value* argument = Argument::Find(in, self, self.b, f);
  const Context& now = in.now();
  if (argument == nullptr || now.next == nullptr || now.assigned[self.a] == 0) return nullptr;
  if (now.reads != nullptr && now.next_from != 0)
    return ApplyWatched(*now.reads, self.a + now.next_from, now.next[self.a], *argument);
  in.WatchNext(self.a);
  return ApplyQuickly(now.next[self.a], *argument);
}

// Closure::a is the distance to the path without its last argument.
template <typename Argument>
const Value* FindPathOfVariable(Interpreter& in, const Closure& self, Value* f) {
  if (in.now().reads != nullptr) [[unlikely]]
    return ReadPath(in, self.id, f, PathArguments::kFind);
  return Application::Run<ChildOperand, Argument>(in, self, f);
}

// While reads are recorded, a variable is left to the general function, which records only the entry that it needs.
const Value* FindCollection(Interpreter& in, NodeId id, Value* f) {
  return in.now().reads != nullptr && in.node(id).op == Opcode::kVariable ? nullptr : in.Find(id, f);
}

const Value* FindEntryAtTuple(Interpreter& in, const Closure& self, Value* f) {
  const Node& node = in.node(self.id);
  const Value* function = FindCollection(in, node.a, f);
  TupleKey key;
  if (function == nullptr || function->kind() != ValueKind::kFunction || !key.FindParts(in, in.node(node.b), f))
    return nullptr;
  const std::size_t index = key.IndexIn(function->domain_ref()).value_or(Value::kNowhere);
  return index == Value::kNowhere ? nullptr : &function->item(index);
}

template <Opcode kOp>
struct Arithmetic {
  template <typename A, typename B>
  static const Value* Run(Interpreter& in, const Closure& self, Value* f) {
    const Value* left = A::Find(in, self, self.a, f);
    if (!IsSmallInteger(left)) return nullptr;
    const std::int64_t a = left->as_int();
    const Value* right = B::Find(in, self, self.b, f);
    std::int64_t result = 0;
    const bool is_small =
        IsSmallInteger(right) && a != Interpreter::kWide && SmallArithmetic(kOp, a, right->as_int(), &result);
    return is_small ? Computed(self, result) : nullptr;
  }
};

// Len and Cardinality.
template <ValueKind kKind>
const Value* FindSize(Interpreter& in, const Closure& self, Value* f) {
  const Value* value = in.now().reads != nullptr ? in.WatchedSize(self.id - self.a, kKind) : nullptr;
  if (value == nullptr) value = ChildOperand::Find(in, self, self.a, f);
  return value != nullptr && value->kind() == kKind ? Computed(self, static_cast<std::int64_t>(value->size()))
                                                    : nullptr;
}

const Value* FindHead(Interpreter& in, const Closure& self, Value* f) {
  const Value* value = ChildOperand::Find(in, self, self.a, f);
  return value != nullptr && value->is_sequence() && value->size() > 0 ? &value->item(0) : nullptr;
}

const Value* FindDomain(Interpreter& in, const Closure& self, Value* f) {
  const Value* value = ChildOperand::Find(in, self, self.a, f);
  return value != nullptr && value->kind() == ValueKind::kFunction ? &value->domain_ref() : nullptr;
}

// --- eval and test

[[gnu::noinline]] Value EvalGenerally(Interpreter& in, const Closure& self, Value* f) {
  return GeneralEval(in.node(self.id).op)(in, self, f);
}

[[gnu::noinline]] bool TestGenerally(Interpreter& in, const Closure& self, Value* f) {
  return GeneralTest(in.node(self.id).op)(in, self, f);
}

Value EvalFound(Interpreter& in, const Closure& self, Value* f) {
  const Value* value = self.find(in, self, f);
  return value != nullptr ? *value : EvalGenerally(in, self, f);
}

Value EvalLocal(Interpreter&, const Closure& self, Value* f) { return f[self.a]; }

bool TestFound(Interpreter& in, const Closure& self, Value* f) {
  const Value* value = self.find(in, self, f);
  return value != nullptr && value->is_bool() ? value->as_bool() : TestGenerally(in, self, f);
}

template <bool kWanted>
struct Equality {
  template <typename A, typename B>
  static bool Run(Interpreter& in, const Closure& self, Value* f) {
    const Value* left = A::Find(in, self, self.a, f);
    const Value* right = left == nullptr ? nullptr : B::Find(in, self, self.b, f);
    if (right == nullptr) return TestGenerally(in, self, f);
    // Above the symbol of a model value stands its type, for which it may refuse to be compared.
    const bool are_plain = left->kind() == right->kind() && left->is_scalar() &&
                           (left->is_int() || (left->Identity() | right->Identity()) >> 32U == 0);
    if (are_plain) return (left->Identity() == right->Identity()) == kWanted;
    if (left->is_lazy() || right->is_lazy()) return TestGenerally(in, self, f);
    if (left->kind() == right->kind() && left->size() != right->size()) return !kWanted;
    return (left->is_same_object(*right) || AreEqual(in, self.id, *left, *right, f)) == kWanted;
  }
};

template <typename Order>
struct Ordering {
  template <typename A, typename B>
  static bool Run(Interpreter& in, const Closure& self, Value* f) {
    const Value* left = A::Find(in, self, self.a, f);
    if (!IsSmallInteger(left)) return TestGenerally(in, self, f);
    const std::int64_t a = left->as_int();
    const Value* right = B::Find(in, self, self.b, f);
    return IsSmallInteger(right) ? Order()(a, right->as_int()) : TestGenerally(in, self, f);
  }
};

// The element may have to be evaluated, and the set can be found.
template <bool kWanted>
bool TestInFound(Interpreter& in, const Closure& self, Value* f) {
  const Node& node = in.node(self.id);
  Value scratch;
  const Value& element = in.FiniteRef(node.a, f, scratch);
  const Value* set = FindCollection(in, node.b, f);
  if (set != nullptr && set->is_set() && MayBeAskedFor(*set, element)) return set->Contains(element) == kWanted;
  return Contains(in, node.b, f, Value(element), self.id) == kWanted;
}

template <bool kWanted>
bool TestTupleIn(Interpreter& in, const Closure& self, Value* f) {
  const Node& node = in.node(self.id);
  TupleKey key;
  const Value* set = key.FindParts(in, in.node(node.a), f) ? FindCollection(in, node.b, f) : nullptr;
  const std::optional<std::size_t> index = set != nullptr && set->is_set() ? key.IndexIn(*set) : std::nullopt;
  return index ? (*index != Value::kNowhere) == kWanted : TestInFound<kWanted>(in, self, f);
}

// Closure::b is the interval, whose bounds can be found.
template <bool kWanted>
bool TestInInterval(Interpreter& in, const Closure& self, Value* f) {
  const Value* element = ChildOperand::Find(in, self, self.a, f);
  if (!IsSmallInteger(element)) return TestGenerally(in, self, f);
  const std::int64_t number = element->as_int();
  const Node& interval = in.node(self.b);
  const Value* low = in.Find(interval.a, f);
  const Value* high = IsSmallInteger(low) ? in.Find(interval.b, f) : nullptr;
  if (!IsSmallInteger(high)) return TestGenerally(in, self, f);
  return (low->as_int() <= number && number <= high->as_int()) == kWanted;
}

// --- choosing them

bool IsTupleKey(const Code& code, const Closure& self, NodeId child) {
  const Node& node = code.node(child);
  if (node.op != Opcode::kTuple || node.list_size > TupleKey::kPartsMax) return false;
  const auto parts = code.list(node);
  return std::all_of(parts.begin(), parts.end(), [&](NodeId part) { return self.Child(part).can_find; });
}

Closure::Find LeafFinder(const Node& node, Closure& self) {
  self.a = node.a;
  switch (node.op) {
    case Opcode::kLiteral: return FindLeaf<Opcode::kLiteral>;
    case Opcode::kLocal: return FindLeaf<Opcode::kLocal>;
    case Opcode::kVariable: return FindLeaf<Opcode::kVariable>;
    case Opcode::kNextVariable: return FindLeaf<Opcode::kNextVariable>;
    case Opcode::kOnce: return FindLeaf<Opcode::kOnce>;
    case Opcode::kConstant: return FindLeaf<Opcode::kConstant>;
    default: self.b = self.id - node.b; return self.Child(node.b).can_find ? FindMemo : FindLeaf<Opcode::kMemo>;
  }
}

Closure::Find ApplicationFinder(const Code& code, const Node& node, Closure& self) {
  if (IsPathOfVariable(code, self.id)) {
    self.a = self.id - node.a;
    return WithOperand(code, self, node.b, self.b,
                       []<typename Argument>(Argument) { return FindPathOfVariable<Argument>; });
  }
  const Node& function = code.node(node.a);
  if (function.op != Opcode::kVariable && function.op != Opcode::kNextVariable)
    return ForOperands<Application>(code, self);
  self.a = function.a;
  return WithOperand(code, self, node.b, self.b, [&]<typename Argument>(Argument) {
    return function.op == Opcode::kVariable ? FindEntryOfVariable<Argument> : FindEntryOfNextVariable<Argument>;
  });
}

Closure::Find BinaryFinder(const Code& code, const Node& node, Closure& self) {
  if (!self.Child(node.a).can_find) return nullptr;
  if (node.op == Opcode::kApply && IsTupleKey(code, self, node.b)) {
    self.is_stable = self.Child(node.a).is_stable;
    return FindEntryAtTuple;
  }
  if (!self.Child(node.b).can_find) return nullptr;
  switch (node.op) {
    case Opcode::kPlus: return ForOperands<Arithmetic<Opcode::kPlus>>(code, self);
    case Opcode::kMinus: return ForOperands<Arithmetic<Opcode::kMinus>>(code, self);
    case Opcode::kTimes: return ForOperands<Arithmetic<Opcode::kTimes>>(code, self);
    case Opcode::kDiv: return ForOperands<Arithmetic<Opcode::kDiv>>(code, self);
    case Opcode::kMod: return ForOperands<Arithmetic<Opcode::kMod>>(code, self);
    default: self.is_stable = self.Child(node.a).is_stable; return ApplicationFinder(code, node, self);
  }
}

Closure::Find UnaryFinder(const Code& code, const Node& node, Closure& self) {
  const Closure& operand = self.Child(node.a);
  if (!operand.can_find || code.node(node.a).is_described()) return nullptr;
  self.a = self.id - node.a;
  switch (node.op) {
    case Opcode::kLen: return FindSize<ValueKind::kSequence>;
    case Opcode::kCardinality: return FindSize<ValueKind::kSet>;
    case Opcode::kHead: self.is_stable = operand.is_stable; return FindHead;
    case Opcode::kDomain: self.is_stable = operand.is_stable; return FindDomain;
    default: break;
  }
  self.b = node.b;
  if (!code.calls[node.b].memo_slots.empty()) return FindInline;
  // The operator is only a name for its body.
  self.is_stable = operand.is_stable;
  return
      [](Interpreter& in, const Closure& inlined, Value* f) { return ChildOperand::Find(in, inlined, inlined.a, f); };
}

// Null: the value of the node cannot be found.
Closure::Find FinderOf(const Code& code, const Node& node, Closure& self) {
  if (node.is_place() && node.op != Opcode::kApply) return LeafFinder(node, self);
  switch (node.op) {
    case Opcode::kApply:
    case Opcode::kPlus:
    case Opcode::kMinus:
    case Opcode::kTimes:
    case Opcode::kDiv:
    case Opcode::kMod: return BinaryFinder(code, node, self);
    case Opcode::kInline:
    case Opcode::kLen:
    case Opcode::kCardinality:
    case Opcode::kHead:
    case Opcode::kDomain: return UnaryFinder(code, node, self);
    default: return nullptr;
  }
}

template <bool kWanted>
Closure::Test MembershipTest(const Code& code, const Node& node, Closure& self) {
  const NodeId set = BehindOperators(code, node.b);
  const Node& interval = code.node(set);
  if (interval.op == Opcode::kInterval && self.Child(node.a).can_find && self.Child(interval.a).can_find &&
      self.Child(interval.b).can_find) {
    self.a = self.id - node.a;
    self.b = set;
    return TestInInterval<kWanted>;
  }
  if (!self.Child(node.b).can_find || code.node(node.b).is_described()) return nullptr;
  return IsTupleKey(code, self, node.a) ? TestTupleIn<kWanted> : TestInFound<kWanted>;
}

// Null: the general function stays.
Closure::Test ComparisonTest(const Code& code, const Node& node, Closure& self) {
  if (node.op == Opcode::kIn) return MembershipTest<true>(code, node, self);
  if (node.op == Opcode::kNotIn) return MembershipTest<false>(code, node, self);
  if (!IsComparison(node.op) || !self.Child(node.a).can_find || !self.Child(node.b).can_find) return nullptr;
  switch (node.op) {
    case Opcode::kEqual: return ForOperands<Equality<true>>(code, self);
    case Opcode::kNotEqual: return ForOperands<Equality<false>>(code, self);
    case Opcode::kLess: return ForOperands<Ordering<std::less<>>>(code, self);
    case Opcode::kLessEqual: return ForOperands<Ordering<std::less_equal<>>>(code, self);
    case Opcode::kGreater: return ForOperands<Ordering<std::greater<>>>(code, self);
    default: return ForOperands<Ordering<std::greater_equal<>>>(code, self);
  }
}

}  // namespace

void Specialize(const Code& code, Closure& closure) {
  const Node& node = code.node(closure.id);
  if (const Closure::Find find = FinderOf(code, node, closure)) {
    closure.find = find;
    closure.can_find = true;
    closure.test = TestFound;
    if (closure.eval != EvalName) closure.eval = EvalFound;
    if (node.op == Opcode::kLocal) closure.eval = EvalLocal;
  } else if (const Closure::Test test = ComparisonTest(code, node, closure)) {
    closure.test = test;
  }
}

}  // namespace kelpie::eval
