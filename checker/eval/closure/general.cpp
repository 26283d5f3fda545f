#include "checker/eval/closure/general.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include "checker/eval/action/assignments.h"
#include "checker/eval/action/successor_generator.h"
#include "checker/eval/cache/loop_cache.h"
#include "checker/eval/expr/arithmetic.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/functions.h"
#include "checker/eval/expr/large_collections.h"
#include "checker/eval/expr/membership.h"
#include "checker/eval/expr/quantifiers.h"
#include "checker/eval/expr/rules.h"
#include "checker/eval/expr/sets.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/modules/standard.h"
#include "checker/value/integer.h"

namespace kelpie::eval {

namespace {

// Adapts a function that takes the node to the signature of a closure.
template <auto kFunction>
auto OfNode(Interpreter& in, const Closure& self, Value* f) {
  return kFunction(in, self.id, in.node(self.id), f);
}

// --- values

Value EvalInline(Interpreter& in, NodeId, const Node& node, Value* f) {
  if (node.is_of_state()) return in.cache().EvalOfState(node, f);
  return in.InCall(node, f, [&](NodeId body) { return in.Eval(body, f); });
}

Value EvalIf(Interpreter& in, NodeId, const Node& node, Value* f) {
  return in.Eval(in.Test(node.a, f) ? node.b : node.c, f);
}

Value EvalCase(Interpreter& in, NodeId id, const Node& node, Value* f) { return in.Eval(in.CaseArm(id, node, f), f); }

Value EvalCalled(Interpreter& in, NodeId id, const Node& node, Value* f) { return in.cache().EvalCall(id, node, f); }

Value EvalUpdates(Interpreter& in, NodeId, const Node& node, Value* f) { return EvalExcept(in, node, f); }

Value EvalTuple(Interpreter& in, NodeId id, const Node& node, Value* f) {
  ValueBuilder builder(node.list_size);
  for (const NodeId item : in.code().list(node)) {
    Value part = PartOf(in, item, f);
    if (part.is_lazy()) return MakeLazy(in, id, f);
    builder.Add(std::move(part));
  }
  return builder.TakeSequence();
}

Value EvalSetEnumeration(Interpreter& in, NodeId id, const Node& node, Value* f) {
  ValueBuilder builder(node.list_size);
  for (const NodeId item : in.code().list(node)) {
    Value element = PartOf(in, item, f);
    if (element.is_lazy()) return MakeLazy(in, id, f);
    builder.Add(std::move(element));
  }
  return node.list_size <= 1 ? builder.TakeSet() : SetOf(in, builder, id);
}

Value EvalBooleanSet(Interpreter&, NodeId, const Node&, Value*) {
  return Value::SetFromSorted({Value::Bool(false), Value::Bool(true)});
}

Value EvalInfiniteSet(Interpreter& in, NodeId id, const Node&, Value* f) { return MakeLazy(in, id, f); }

Value EvalDescribedSet(Interpreter& in, NodeId id, const Node&, Value* f) {
  return IsFinite(in, id, f) ? Listed(in, id, f) : MakeLazy(in, id, f);
}

// A range such as 0..2^256 can still be asked whether it has an element.
bool IsTooLongToList(Interpreter& in, NodeId id, const Node& range, Value* f) {
  const Value low = in.Integer(range.a, f);
  const Value distance = in.ArithmeticOn(Opcode::kMinus, in.Integer(range.b, f), low, id);
  return SignOf(distance) > 0 &&
         (!distance.is_int() || static_cast<std::size_t>(distance.as_int()) > in.options().limits.set_size_max);
}

// Nothing: the interval is short or too long, or a bound has to be evaluated.
std::optional<Value> LongInterval(Interpreter& in, const Node& node, Value* f) {
  const Value* const low = in.Find(node.a, f);
  if (low == nullptr || !low->is_int()) return std::nullopt;
  const std::int64_t first = low->as_int();
  const Value* const high = in.Find(node.b, f);
  if (high == nullptr || !high->is_int() || high->as_int() < first) return std::nullopt;
  const std::uint64_t distance = high->Identity() - static_cast<std::uint64_t>(first);
  if (distance + 1 < IntervalCache::kSizeMin || distance >= in.options().limits.set_size_max) return std::nullopt;
  return in.loops().intervals().Make(first, distance + 1);
}

Value EvalInterval(Interpreter& in, NodeId id, const Node& node, Value* f) {
  if (!node.is_fixed_set() && in.options().use_caches) {
    if (std::optional<Value> interval = LongInterval(in, node, f)) return std::move(*interval);
  }
  return node.is_fixed_set() && IsTooLongToList(in, id, node, f) ? MakeLazy(in, id, f) : Listed(in, id, f);
}

Value EvalCardinality(Interpreter& in, NodeId, const Node& node, Value* f) {
  const Value* watched = in.now().reads != nullptr ? in.WatchedSize(node.a, ValueKind::kSet) : nullptr;
  if (watched != nullptr) return Value::Int(static_cast<std::int64_t>(watched->size()));
  if (in.node(node.a).is_described()) return Value::Int(CountOf(in, node.a, f));
  Value scratch;
  const Value& set = SetRef(in, node.a, f, scratch);
  return Value::Int(static_cast<std::int64_t>(set.is_lazy() ? Force(in, set).size() : set.size()));
}

Value EvalUnsupported(Interpreter& in, NodeId id, const Node& node, Value*) {
  if (node.op == Opcode::kError) in.Fail(ErrorKind::kUnsupported, in.code().messages[node.a], id);
  if (node.op == Opcode::kLambda) in.Fail(ErrorKind::kType, "an operator is used as a value", id);
  in.Fail(ErrorKind::kUnsupported, "a temporal formula has no truth in one state or step", id);
}

// --- formulas

bool TestAnd(Interpreter& in, const Closure& self, Value* f) {
  const NodeId* operand = in.code().lists.data() + self.a;
  for (const NodeId* const end = operand + self.b; operand != end; ++operand) {
    const Closure& conjunct = self.Child(*operand);
    if (!conjunct.test(in, conjunct, f)) return false;
  }
  return true;
}

bool TestOr(Interpreter& in, const Closure& self, Value* f) {
  const NodeId* operand = in.code().lists.data() + self.a;
  const NodeId* const end = operand + self.b;
  if (in.now().changed != 0 && in.now().compiled->frame_conditions) {
    const std::vector<std::uint64_t>& stays = in.now().compiled->frame_conditions->stays;
    return std::any_of(operand, end,
                       [&](NodeId part) { return (stays[part] & in.now().changed) == 0 && in.Test(part, f); });
  }
  for (; operand != end; ++operand) {
    const Closure& disjunct = self.Child(*operand);
    if (disjunct.test(in, disjunct, f)) return true;
  }
  return false;
}

bool TestNot(Interpreter& in, NodeId, const Node& node, Value* f) { return !in.Test(node.a, f); }

bool TestImplies(Interpreter& in, NodeId, const Node& node, Value* f) {
  return !in.Test(node.a, f) || in.Test(node.b, f);
}

bool TestEquivalent(Interpreter& in, NodeId, const Node& node, Value* f) {
  const bool left = in.Test(node.a, f);
  return left == in.Test(node.b, f);
}

bool TestIf(Interpreter& in, NodeId, const Node& node, Value* f) {
  return in.Test(in.Test(node.a, f) ? node.b : node.c, f);
}

bool TestInline(Interpreter& in, NodeId, const Node& node, Value* f) {
  return in.InCall(node, f, [&](NodeId body) { return in.Test(body, f); });
}

bool TestQuantifier(Interpreter& in, NodeId, const Node& node, Value* f) {
  const bool is_exists = node.op == Opcode::kExists;
  return HasDecisive(in, node, f, is_exists) == is_exists;
}

bool TestEqual(Interpreter& in, const Closure& self, Value* f) {
  const Node& node = in.node(self.id);
  Value left_held;
  Value right_held;
  const Value& a = in.Ref(node.a, f, left_held);
  const Value& b = in.Ref(node.b, f, right_held);
  if (a.is_same_object(b) && !a.is_lazy()) return true;
  return !(a.is_int() && b.is_int()) && !AreNamesWithoutType(a, b) && AreEqual(in, self.id, a, b, f);
}

bool TestIn(Interpreter& in, const Closure& self, Value* f) {
  const Node& node = in.node(self.id);
  const Value element = in.Finite(node.a, f);
  return Contains(in, node.b, f, element, self.id);
}

template <Closure::Test kTest>
bool TestNegated(Interpreter& in, const Closure& self, Value* f) {
  return !kTest(in, self, f);
}

template <typename Order>
bool TestOrder(Interpreter& in, NodeId, const Node& node, Value* f) {
  return Order()(CompareOperands(in, node, f), 0);
}

bool TestSubset(Interpreter& in, NodeId id, const Node& node, Value* f) { return IsSubset(in, id, node.a, node.b, f); }

bool TestFinite(Interpreter& in, NodeId, const Node& node, Value* f) {
  Touch(in, node.a, f);
  return IsFinite(in, node.a, f);
}

bool TestCounted(Interpreter& in, NodeId, const Node& node, Value* f) {
  Truths& truths = in.truths()[node.b];
  ++truths.evaluated;
  const bool holds = in.Test(node.a, f);
  if (holds) ++truths.held;
  return holds;
}

bool TestAssigned(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const Value& given = in.NextRef(id, node);
  Value scratch;
  const Value& value = in.Ref(node.b, f, scratch);
  return (given.is_same_object(value) && !value.is_lazy()) || AreEqual(in, id, given, value, f);
}

bool TestUnchanged(Interpreter& in, NodeId id, const Node& node, Value*) {
  if (in.now().state == nullptr) in.Fail(ErrorKind::kUnsupported, "a variable is read where there is no state", id);
  in.Watch(node.a);
  const Value& before = in.now().state[node.a];
  const Value& after = in.NextRef(id, node);
  return before.is_same_object(after) || in.EqualValues(before, after, id);
}

bool TestStep(Interpreter& in, NodeId id, const Node& node, Value* f) {
  switch (node.op) {
    case Opcode::kAssignIn:
    case Opcode::kAssignSubset: return InAssigned(in, node, f, Value(in.NextRef(id, node)), id);
    case Opcode::kUnchangedValue: {
      const Value before = in.Finite(node.a, f);
      return in.EqualValues(before, in.Finite(node.b, f), id);
    }
    case Opcode::kEnabled: return in.successors().Enabled(node, f);
    case Opcode::kCompose: return in.successors().TestCompose(node, f);
    case Opcode::kSquare: return in.Test(node.a, f) || in.Test(node.b, f);
    default: return in.Test(node.a, f) && !in.Test(node.b, f);  // kAngle
  }
}

// --- places

const Value* FindPlace(Interpreter& in, const Closure& self, Value* f) { return in.Place(self.id, f); }
const Value* FindNothing(Interpreter&, const Closure&, Value*) { return nullptr; }

}  // namespace

Value EvalTruth(Interpreter& in, const Closure& self, Value* f) { return Value::Bool(self.test(in, self, f)); }

bool TestValue(Interpreter& in, const Closure& self, Value* f) {
  Value scratch;
  const Value& value = in.Ref(self.id, f, scratch);
  if (!value.is_bool()) {
    in.Fail(ErrorKind::kType,
            "expected TRUE or FALSE, found " + (value.is_lazy() ? "a set or function" : ToString(value)), self.id);
  }
  return value.as_bool();
}

// A name, or the application of a function.
Value EvalName(Interpreter& in, const Closure& self, Value* f) {
  if (const Value* found = self.find(in, self, f)) return *found;
  Value scratch;
  const Value& value = in.EvaluatedRef(self.id, f, scratch);
  if (&value == &scratch) return scratch;
  return value;
}

Closure::Eval GeneralEval(Opcode op) {
  switch (op) {
    case Opcode::kLiteral:
    case Opcode::kConstant:
    case Opcode::kVariable:
    case Opcode::kNextVariable:
    case Opcode::kLocal:
    case Opcode::kMemo:
    case Opcode::kOnce:
    case Opcode::kApply: return EvalName;
    case Opcode::kInline: return OfNode<EvalInline>;
    case Opcode::kCall: return OfNode<EvalCalled>;
    case Opcode::kIf: return OfNode<EvalIf>;
    case Opcode::kCase: return OfNode<EvalCase>;
    case Opcode::kChoose: return OfNode<EvalChoose>;
    case Opcode::kPlus:
    case Opcode::kMinus:
    case Opcode::kNegate:
    case Opcode::kTimes:
    case Opcode::kPower:
    case Opcode::kDiv:
    case Opcode::kMod: return OfNode<EvalArithmetic>;
    case Opcode::kSetEnumeration: return OfNode<EvalSetEnumeration>;
    case Opcode::kSetFilter: return OfNode<EvalSetFilter>;
    case Opcode::kSetMap: return OfNode<EvalSetMap>;
    case Opcode::kUnion:
    case Opcode::kIntersect:
    case Opcode::kSetMinus: return OfNode<EvalSetOperation>;
    case Opcode::kBigUnion: return OfNode<EvalBigUnion>;
    case Opcode::kInterval: return OfNode<EvalInterval>;
    case Opcode::kBooleanSet: return OfNode<EvalBooleanSet>;
    case Opcode::kNatSet:
    case Opcode::kIntSet:
    case Opcode::kStringSet:
    case Opcode::kAnySet:
    case Opcode::kSeqSet: return OfNode<EvalInfiniteSet>;
    case Opcode::kPowerSet:
    case Opcode::kFunctionSet:
    case Opcode::kRecordSet:
    case Opcode::kCross: return OfNode<EvalDescribedSet>;
    case Opcode::kDomain: return OfNode<EvalDomain>;
    case Opcode::kCardinality: return OfNode<EvalCardinality>;
    case Opcode::kFunction:
    case Opcode::kRecursiveFunction: return OfNode<EvalFunction>;
    case Opcode::kExcept: return OfNode<EvalUpdates>;
    case Opcode::kRecord: return OfNode<EvalRecord>;
    case Opcode::kTuple: return OfNode<EvalTuple>;
    case Opcode::kLen:
    case Opcode::kHead:
    case Opcode::kTail:
    case Opcode::kAppend:
    case Opcode::kConcat:
    case Opcode::kSelectSeq: return OfNode<EvalSequence>;
    case Opcode::kSubSeq: return OfNode<EvalSubSeq>;
    case Opcode::kModuleOperator: return OfNode<EvalModuleOperator>;
    default: return GeneralTest(op) != TestValue ? EvalTruth : OfNode<EvalUnsupported>;
  }
}

Closure::Test GeneralTest(Opcode op) {
  switch (op) {
    case Opcode::kAnd: return TestAnd;
    case Opcode::kOr: return TestOr;
    case Opcode::kNot: return OfNode<TestNot>;
    case Opcode::kImplies: return OfNode<TestImplies>;
    case Opcode::kEquivalent: return OfNode<TestEquivalent>;
    case Opcode::kIf: return OfNode<TestIf>;
    case Opcode::kInline: return OfNode<TestInline>;
    case Opcode::kForAll:
    case Opcode::kExists: return OfNode<TestQuantifier>;
    case Opcode::kEqual: return TestEqual;
    case Opcode::kNotEqual: return TestNegated<TestEqual>;
    case Opcode::kIn: return TestIn;
    case Opcode::kNotIn: return TestNegated<TestIn>;
    case Opcode::kLess: return OfNode<TestOrder<std::less<>>>;
    case Opcode::kLessEqual: return OfNode<TestOrder<std::less_equal<>>>;
    case Opcode::kGreater: return OfNode<TestOrder<std::greater<>>>;
    case Opcode::kGreaterEqual: return OfNode<TestOrder<std::greater_equal<>>>;
    case Opcode::kSubsetEq: return OfNode<TestSubset>;
    case Opcode::kIsFiniteSet: return OfNode<TestFinite>;
    case Opcode::kCount: return OfNode<TestCounted>;
    case Opcode::kAssign: return OfNode<TestAssigned>;
    case Opcode::kUnchanged: return OfNode<TestUnchanged>;
    case Opcode::kAssignIn:
    case Opcode::kAssignSubset:
    case Opcode::kUnchangedValue:
    case Opcode::kEnabled:
    case Opcode::kSquare:
    case Opcode::kAngle:
    case Opcode::kCompose: return OfNode<TestStep>;
    default: return TestValue;
  }
}

void LinkGeneral(const Node& node, Closure& closure) {
  closure.test = GeneralTest(node.op);
  closure.eval = GeneralEval(node.op);
  closure.find = node.is_place() ? FindPlace : FindNothing;
  closure.can_find = closure.is_stable = node.is_place();
  closure.a = node.list;
  closure.b = node.list_size;
}

}  // namespace kelpie::eval
