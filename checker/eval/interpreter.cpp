#include "checker/eval/interpreter.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/eval/action/assignments.h"
#include "checker/eval/action/successor_generator.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/flat_formula.h"
#include "checker/eval/expr/functions.h"
#include "checker/eval/expr/membership.h"
#include "checker/eval/expr/rules.h"
#include "checker/eval/expr/sets.h"
#include "checker/eval/incremental/given_step.h"
#include "checker/eval/modules/standard.h"
#include "checker/value/integer.h"

namespace kelpie::eval {

namespace {

// A wrong neighbour for an operator, for tests that must notice.
Opcode WrongFor(Opcode op) {
  switch (op) {
    case Opcode::kLess: return Opcode::kLessEqual;
    case Opcode::kLessEqual: return Opcode::kLess;
    case Opcode::kGreater: return Opcode::kGreaterEqual;
    case Opcode::kGreaterEqual: return Opcode::kGreater;
    case Opcode::kEqual: return Opcode::kNotEqual;
    case Opcode::kNotEqual: return Opcode::kEqual;
    case Opcode::kIn: return Opcode::kNotIn;
    case Opcode::kNotIn: return Opcode::kIn;
    case Opcode::kPlus: return Opcode::kMinus;
    case Opcode::kMinus: return Opcode::kPlus;
    case Opcode::kUnion: return Opcode::kIntersect;
    case Opcode::kIntersect: return Opcode::kUnion;
    case Opcode::kDiv: return Opcode::kMod;
    case Opcode::kMod: return Opcode::kDiv;
    case Opcode::kExists: return Opcode::kForAll;
    case Opcode::kForAll: return Opcode::kExists;
    case Opcode::kHead: return Opcode::kTail;
    case Opcode::kImplies: return Opcode::kEquivalent;
    default: return op;
  }
}

Value LiteralValue(const program::Literal& literal) {
  switch (literal.kind) {
    case program::Literal::Kind::kBool: return Value::Bool(literal.integer != 0);
    case program::Literal::Kind::kInt:
      return literal.text.empty() ? Value::Int(literal.integer) : Value::BigInt(literal.text);
    case program::Literal::Kind::kString: return Value::String(literal.text);
    case program::Literal::Kind::kModelValue: break;
  }
  return Value::ModelValue(literal.text);
}

const Value& NextRef(const Interpreter& in, NodeId id, const Node& node) {
  if (in.now().next == nullptr)
    in.Fail(ErrorKind::kUnsupported, "a primed variable is read where there is no next state", id);
  if (in.now().assigned[node.a] == 0) {
    in.Fail(ErrorKind::kUnassigned,
            "the variable " + in.program().SlotName(node.a) + (in.now().is_init ? "" : "'") +
                " is read before it has a value",
            id, "conjuncts are evaluated in text order: assign it first");
  }
  in.WatchNext(node.a);
  return in.now().next[node.a];
}

// A range such as 0..2^256 can still be asked whether it has an element.
bool IsTooLongToList(Interpreter& in, NodeId id, const Node& range, Value* f) {
  const Value low = in.Integer(range.a, f);
  const Value distance = in.ArithmeticOn(Opcode::kMinus, in.Integer(range.b, f), low, id);
  return SignOf(distance) > 0 &&
         (!distance.is_int() || static_cast<std::size_t>(distance.as_int()) > in.options().limits.set_size_max);
}

[[gnu::noinline]] Value EvalCollection(Interpreter& in, NodeId id, const Node& node, Value* f) {
  switch (node.op) {
    case Opcode::kSetEnumeration: {
      std::vector<Value> elements;
      elements.reserve(node.list_size);
      for (const NodeId item : in.code().list(node)) {
        elements.push_back(PartOf(in, item, f));
        if (elements.back().is_lazy()) return MakeLazy(in, id, f);
      }
      if (node.list_size == 1) return Value::SetFromSorted(std::move(elements));
      return SetOf(in, std::move(elements), id);
    }
    case Opcode::kSetFilter: return EvalSetFilter(in, id, node, f);
    case Opcode::kSetMap: return EvalSetMap(in, id, node, f);
    case Opcode::kBigUnion: return EvalBigUnion(in, id, node, f);
    case Opcode::kBooleanSet: return Value::SetFromSorted({Value::Bool(false), Value::Bool(true)});
    case Opcode::kDomain: return EvalDomain(in, id, node, f);
    case Opcode::kNatSet:
    case Opcode::kIntSet:
    case Opcode::kStringSet:
    case Opcode::kAnySet:
    case Opcode::kSeqSet: return MakeLazy(in, id, f);
    case Opcode::kPowerSet:
    case Opcode::kFunctionSet:
    case Opcode::kRecordSet:
    case Opcode::kCross: return IsFinite(in, id, f) ? Listed(in, id, f) : MakeLazy(in, id, f);
    case Opcode::kInterval:
      return node.is_fixed_set() && IsTooLongToList(in, id, node, f) ? MakeLazy(in, id, f) : Listed(in, id, f);
    default: return Value::Bool(in.Test(id, f));
  }
}

[[gnu::noinline]] bool TestCounted(Interpreter& in, const Node& node, Value* f) {
  Truths& truths = in.truths()[node.b];
  ++truths.evaluated;
  const bool holds = in.Test(node.a, f);
  if (holds) ++truths.held;
  return holds;
}

[[gnu::noinline]] Value EvalOther(Interpreter& in, NodeId id, const Node& node, Value* f) {
  switch (node.op) {
    case Opcode::kCall: return in.cache().EvalCall(id, node, f);
    case Opcode::kError: in.Fail(ErrorKind::kUnsupported, in.code().messages[node.a], id);
    case Opcode::kLambda: in.Fail(ErrorKind::kType, "an operator is used as a value", id);
    case Opcode::kAlways:
    case Opcode::kEventually:
    case Opcode::kLeadsTo:
    case Opcode::kWeakFairness:
    case Opcode::kStrongFairness:
      in.Fail(ErrorKind::kUnsupported, "a temporal formula has no truth in one state or step", id);
    case Opcode::kCase: return in.Eval(in.CaseArm(id, node, f), f);
    case Opcode::kCount: return Value::Bool(TestCounted(in, node, f));
    case Opcode::kChoose: return EvalChoose(in, id, node, f);
    case Opcode::kFunction:
    case Opcode::kRecursiveFunction: return EvalFunction(in, id, node, f);
    case Opcode::kCardinality: {
      const Value* watched = in.now().reads != nullptr ? in.WatchedSize(node.a, ValueKind::kSet) : nullptr;
      if (watched != nullptr) return Value::Int(static_cast<std::int64_t>(watched->size()));
      if (in.node(node.a).is_described()) return Value::Int(CountOf(in, node.a, f));
      Value scratch;
      const Value& set = SetRef(in, node.a, f, scratch);
      if (!set.is_lazy()) return Value::Int(static_cast<std::int64_t>(set.size()));
      return Value::Int(static_cast<std::int64_t>(Force(in, set).size()));
    }
    case Opcode::kLen:
    case Opcode::kHead:
    case Opcode::kTail:
    case Opcode::kAppend:
    case Opcode::kConcat:
    case Opcode::kSelectSeq: return EvalSequence(in, id, node, f);
    case Opcode::kSubSeq: return EvalSubSeq(in, id, node, f);
    case Opcode::kModuleOperator: return EvalModuleOperator(in, id, node, f);
    default: return EvalCollection(in, id, node, f);
  }
}

// A number of a JSON file that is no integer.
const char* HintFor(const Value& value) {
  if (value.kind() != ValueKind::kModelValue) return "";
  const std::string& text = value.symbol().text();
  const bool is_number = text.find_first_of("0123456789") <= (text.starts_with('-') ? 1U : 0U);
  return is_number ? "have the writer scale it to an integer (milliseconds, not seconds)" : "";
}

[[gnu::noinline]] bool TestEqual(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const Value* left = in.node(node.a).is_place() ? in.Place(node.a, f) : nullptr;
  const Value* right = in.node(node.b).is_place() ? in.Place(node.b, f) : nullptr;
  if (left != nullptr && right != nullptr && left->kind() == right->kind() && left->kind() < ValueKind::kSet) {
    return left->is_same_object(*right);
  }
  // SubSeq(s, 1, Len(t)) = t, as histories that only grow are told: nothing is cut out of s.
  if (const Node& slice = in.node(node.a); slice.op == Opcode::kSubSeq && right != nullptr && right->is_sequence()) {
    const Value kept = *right;  // what is evaluated may replace the place
    const Value whole = in.Finite(slice.a, f);
    const auto size = static_cast<std::int64_t>(kept.size());
    if (whole.is_sequence() && kept.size() > 0 && kept.size() <= whole.size() && in.Int(slice.b, f) == 1 &&
        in.Int(slice.c, f) == size) {
      if (whole.StartsWith(kept)) return true;  // else it may be that they cannot be compared
    }
  }
  Value left_held;
  Value right_held;
  const Value& a = left != nullptr ? *left : in.Ref(node.a, f, left_held);
  const Value& b = right != nullptr ? *right : in.Ref(node.b, f, right_held);
  return (a.is_same_object(b) && !a.is_lazy()) || in.EqualValues(a, b, id);
}

[[gnu::noinline]] bool TestIn(Interpreter& in, NodeId id, const Node& node, Value* f) {
  // A scalar that is there already in a set that is: most of what filters ask.
  const Node& set_node = in.node(node.b);
  if ((set_node.op == Opcode::kLocal || set_node.op == Opcode::kMemo) && in.node(node.a).is_place()) {
    const Value* element = in.Place(node.a, f);
    const Value* set = in.Leaf(set_node.op, set_node.a, f);
    if (element != nullptr && element->kind() < ValueKind::kSet && set != nullptr && set->is_set() && set->size() > 0 &&
        set->SomeElement().kind() == element->kind()) {
      return set->Contains(*element);
    }
  }
  const Value element = in.Finite(node.a, f);
  return Contains(in, node.b, f, element, id);
}

[[gnu::noinline]] bool TestStep(Interpreter& in, NodeId id, const Node& node, Value* f) {
  switch (node.op) {
    case Opcode::kAssign: {
      const Value& given = NextRef(in, id, node);
      Value scratch;
      return in.EqualValues(given, in.Ref(node.b, f, scratch), id);
    }
    case Opcode::kAssignIn:
    case Opcode::kAssignSubset: return InAssigned(in, node, f, Value(NextRef(in, id, node)), id);
    case Opcode::kUnchanged:
      if (in.now().state == nullptr) in.Fail(ErrorKind::kUnsupported, "a variable is read where there is no state", id);
      in.Watch(node.a);
      return in.EqualValues(in.now().state[node.a], NextRef(in, id, node), id);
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

[[gnu::noinline]] bool TestOther(Interpreter& in, NodeId id, const Node& node, Value* f) {
  switch (node.op) {
    case Opcode::kEquivalent: return in.Test(node.a, f) == in.Test(node.b, f);
    case Opcode::kSubsetEq: return IsSubset(in, id, node.a, node.b, f);
    case Opcode::kIsFiniteSet: Touch(in, node.a, f); return IsFinite(in, node.a, f);
    case Opcode::kAssign:
    case Opcode::kAssignIn:
    case Opcode::kAssignSubset:
    case Opcode::kUnchanged:
    case Opcode::kUnchangedValue:
    case Opcode::kEnabled:
    case Opcode::kSquare:
    case Opcode::kAngle:
    case Opcode::kCompose: return TestStep(in, id, node, f);
    case Opcode::kCount: return TestCounted(in, node, f);
    default: break;
  }
  Value scratch;
  const Value& value = in.Ref(id, f, scratch);
  if (!value.is_bool()) {
    in.Fail(ErrorKind::kType,
            "expected TRUE or FALSE, found " + (value.is_lazy() ? "a set or function" : ToString(value)), id);
  }
  return value.as_bool();
}

[[gnu::noinline]] bool TestInline(Interpreter& in, NodeId id, const Node& node, Value* f) {
  if (const Value* flat = FlatValue(in, id, f); flat != nullptr && flat->is_bool()) return flat->as_bool();
  return in.InCall(node, f, [&](NodeId body) { return in.Test(body, f); });
}

[[gnu::noinline]] bool TestQuantifier(Interpreter& in, NodeId, const Node& node, Value* f) {
  const bool is_exists = node.op == Opcode::kExists;
  return in.HasDecisive(node, 0, 0, f, is_exists) == is_exists;
}

// Division that floors, as TLA+ and TLC have it: 7 \div (-2) = -4.
std::int64_t FloorDivide(std::int64_t a, std::int64_t b) {
  const std::int64_t quotient = a / b;
  return (a % b != 0 && (a < 0) != (b < 0)) ? quotient - 1 : quotient;
}

bool Power(std::int64_t base, std::int64_t exponent, std::int64_t* result) {
  constexpr std::int64_t kExponentMax = 63;
  if (exponent < 0 || exponent > kExponentMax || base == 0) return false;
  *result = 1;
  for (std::int64_t i = 0; i < exponent; ++i) {
    if (__builtin_mul_overflow(*result, base, result)) return false;
  }
  return true;
}

// False: the result is left to Interpreter::ArithmeticOn, and may be an error. Requires: neither operand is kWide.
[[gnu::always_inline]] inline bool SmallArithmetic(Opcode op, std::int64_t a, std::int64_t b, std::int64_t* result) {
  switch (op) {
    case Opcode::kPlus: return !__builtin_add_overflow(a, b, result);
    case Opcode::kMinus: return !__builtin_sub_overflow(a, b, result);
    case Opcode::kNegate: *result = -a; return true;
    case Opcode::kTimes: return !__builtin_mul_overflow(a, b, result);
    case Opcode::kPower: return Power(a, b, result);
    case Opcode::kDiv:
      if (b == 0) return false;
      *result = FloorDivide(a, b);
      return true;
    default:  // kMod
      if (b < 1) return false;
      *result = a % b < 0 ? a % b + b : a % b;
      return true;
  }
}

// Both operands, from what IntOrWide returned. `b` is not evaluated yet where `a` is kWide.
std::pair<Value, Value> WideOperands(Interpreter& in, const Node& node, Value* f, std::int64_t a, std::int64_t b) {
  if (a != Interpreter::kWide) return {Value::Int(a), b == Interpreter::kWide ? in.TakeWide() : Value::Int(b)};
  Value left = in.TakeWide();
  return {std::move(left), node.op == Opcode::kNegate ? Value::Int(0) : in.Integer(node.b, f)};
}

[[gnu::noinline, gnu::cold]] std::int64_t WideArithmetic(Interpreter& in, NodeId id, Value* f, std::int64_t a,
                                                         std::int64_t b) {
  const auto [left, right] = WideOperands(in, in.node(id), f, a, b);
  return in.Narrow(in.ArithmeticOn(in.node(id).op, left, right, id));
}

[[gnu::noinline, gnu::cold]] int WideOrder(Interpreter& in, const Node& node, Value* f, std::int64_t a) {
  const auto [left, right] = WideOperands(in, node, f, a, Interpreter::kWide);
  return CompareIntegers(left, right);
}

template <typename Order>
[[gnu::always_inline]] inline bool TestOrder(Interpreter& in, const Node& node, Value* f) {
  const std::int64_t a = in.IntOrWide(node.a, f);
  if (a != Interpreter::kWide) [[likely]] {
    const std::int64_t b = in.IntOrWide(node.b, f);
    if (b != Interpreter::kWide) [[likely]]
      return Order()(a, b);
  }
  return Order()(WideOrder(in, node, f, a), 0);
}

std::int64_t Arithmetic(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const std::int64_t a = in.IntOrWide(node.a, f);
  if (a == Interpreter::kWide) return WideArithmetic(in, id, f, a, 0);
  const std::int64_t b = node.op == Opcode::kNegate ? 0 : in.IntOrWide(node.b, f);
  std::int64_t result = 0;
  if (b != Interpreter::kWide && SmallArithmetic(node.op, a, b, &result)) [[likely]]
    return result;
  return WideArithmetic(in, id, f, a, b);
}

// As Interpreter::IntOrWide.
[[gnu::noinline]] std::int64_t IntOther(Interpreter& in, NodeId id, const Node& node, Value* f) {
  if (const Value* flat = FlatValue(in, id, f); flat != nullptr && flat->is_int()) return flat->as_int();
  switch (node.op) {
    case Opcode::kPlus:
    case Opcode::kMinus:
    case Opcode::kNegate:
    case Opcode::kTimes:
    case Opcode::kPower:
    case Opcode::kDiv:
    case Opcode::kMod: return Arithmetic(in, id, node, f);
    case Opcode::kInline: return in.InCall(node, f, [&](NodeId body) { return in.IntOrWide(body, f); });
    default: break;
  }
  Value scratch;
  const Value& value = in.Ref(id, f, scratch);
  if (value.is_int()) return value.as_int();
  if (value.is_lazy()) in.Fail(ErrorKind::kType, "expected an integer, found a set or function", id);
  if (!value.is_integer())
    in.Fail(ErrorKind::kType, "expected an integer, found " + ToString(value), id, HintFor(value));
  return in.Narrow(value);
}

// Large values are neither counted to the end nor made text.
bool IsShort(const Value& value, std::size_t& parts_left) {
  if (parts_left == 0) return false;
  --parts_left;
  if (value.kind() < ValueKind::kSet) return true;
  if (value.is_lazy() || value.is_unset() || value.size() > parts_left) return false;
  const std::span<const Value> items = value.items();
  return std::all_of(items.begin(), items.end(), [&](const Value& item) { return IsShort(item, parts_left); });
}

std::string ArgumentText(const Value* value) {
  std::size_t parts_max = 12;
  return value != nullptr && IsShort(*value, parts_max) ? ShortText(*value) : "";
}

}  // namespace

Interpreter::Interpreter(const program::Program& program, const ConstantValues& constants, EvalOptions options,
                         SuccessorGenerator& successors)
    : program_(program),
      spec_(*program.spec),
      options_(std::move(options)),
      successors_(successors),
      cache_(*this),
      runtime_(*this),
      truths_(options_.counts_truths ? spec_.exprs.size() : 0) {
  constants_.assign(spec_.constants.size(), Value::Unset());
  for (const auto& [id, value] : constants) constants_[id] = value;
  // Functions that a trace shows are mostly over one of these.
  std::copy_if(constants_.begin(), constants_.end(), std::back_inserter(record_domains_),
               [](const Value& value) { return value.is_set(); });
  once_.assign(spec_.exprs.size(), Value::Unset());
  compiled_.resize(spec_.exprs.size() * kModeCount);
  all_assigned_.assign(spec_.variables.size(), 1);
}

void Interpreter::FailAt(ErrorKind kind, std::string message, const Span& span, std::string hint) const {
  throw EvalFailure{EvalError{kind, std::move(message), span, std::move(hint), {}}};
}

void Interpreter::Fail(ErrorKind kind, std::string message, NodeId at, std::string hint) const {
  FailAt(kind, std::move(message), SpanOf(at), std::move(hint));
}

void Interpreter::FailDepth(NodeId at, std::string_view name) const {
  const std::size_t limit = options_.limits.depth_max;
  const std::string what = now_.depth >= limit
                               ? "operators are applied more than " + std::to_string(limit)
                               : "the stack is used up by operators applied " + std::to_string(now_.depth);
  FailAt(ErrorKind::kDepth, what + " deep in " + std::string(name), at == kNoNode ? Span{} : SpanOf(at),
         "a recursion that does not end, or raise --max-depth");
}

Compiled& Interpreter::MakeCompiled(ExprId expr, Mode mode) {
  program::CompileLimits limits;
  limits.nodes_max = options_.limits.code_size_max;
  limits.depth_max = options_.limits.depth_max;
  limits.with_counts = options_.counts_truths;
  program::CompileResult made = program::Compile(program_, expr, mode, limits);
  if (made.code == nullptr) {
    FailAt(ErrorKind::kSize, made.message, made.span,
           made.option.empty() ? "this limit is fixed: apply large operators in fewer places" : "raise " + made.option);
  }
  if (options_.planted_fault) {
    Code wrong = *made.code;
    for (Node& node : wrong.nodes) {
      if (node.op == *options_.planted_fault) node.op = WrongFor(node.op);
    }
    made.code = std::make_shared<const Code>(std::move(wrong));
  }
  for (const Node& node : made.code->nodes) {
    if (node.op == Opcode::kCount) truths_[node.b].is_known = true;
  }
  auto compiled = std::make_unique<Compiled>();
  compiled->code = std::move(made.code);
  compiled->nodes = compiled->code->nodes.data();
  for (const program::Literal& literal : compiled->code->literals) compiled->literals.push_back(LiteralValue(literal));
  compiled->domains.assign(compiled->code->nodes.size(), Value::Unset());
  compiled->is_touched.assign(compiled->code->nodes.size(), 0);
  compiled->flats.resize(compiled->code->nodes.size());
  compiled->straight = FindStraightParts(*compiled->code);
  compiled->increment = FindIncrement(*compiled->code, static_cast<std::uint32_t>(spec_.variables.size()));
  compiled->through_counts.resize(compiled->increment.reads.size());
  compiled->frame.assign(compiled->code->units[0].frame_size, Value::Unset());
  return *(compiled_[expr.index * kModeCount + static_cast<std::size_t>(mode)] = std::move(compiled));
}

const Value& Interpreter::ConstantRef(NodeId id, const Node& node, Value* f, Value& scratch) {
  if (!constants_[node.a].is_unset()) return constants_[node.a];
  if (node.b != kNoNode) {
    if (node.c == 0) return Ref(node.b, f, scratch);
    Value value = Eval(node.b, f);
    return constants_[node.a] = std::move(value);
  }
  Fail(ErrorKind::kUnsupported, "the constant " + spec_.constants[node.a].name + " has no value", id,
       "assign it in the model file or in the trace's header");
}

const Value& Interpreter::OnceRef(const Node& node, Value* f, Value& scratch) {
  Value& known = once_[node.a];
  if (!known.is_unset()) return known;
  const Chance::Fixed fixed(runtime_.chance(), node.a);
  scratch = Eval(node.b, f);
  return once_[node.a] = scratch;
}

const Value* Interpreter::Place(NodeId id, Value* f) const {
  const Node& node = nodes_[id];
  return node.op == Opcode::kApply ? FollowPath(node, f) : Leaf(node.op, node.a, f);
}

const Value* Interpreter::FollowPath(const Node& node, Value* f) const {
  const program::PathStep* step = code_->paths.data() + node.list;
  const program::PathStep* const last = step + node.list_size;
  const Value* at = nullptr;
  if (step->op == Opcode::kLocal) {
    at = &f[step->index];
    // A place of a tuple that is bound: e[2].
    if (node.list_size == 2 && at->is_sequence() && step[1].op == Opcode::kLiteral)
      return at->Apply(literals_[step[1].index]);
  } else {
    const bool is_watched = step->op == Opcode::kVariable || (step->op == Opcode::kNextVariable && now_.next_from != 0);
    if (now_.reads != nullptr && is_watched) [[unlikely]]
      return FollowPathWatched(node, f);
    at = step->op == Opcode::kVariable && now_.state != nullptr ? &now_.state[step->index]
                                                                : Leaf(step->op, step->index, f);
  }
  for (++step; step != last; ++step) {
    if (at == nullptr || !at->is_function()) return nullptr;
    const Value* argument = step->op == Opcode::kLiteral ? &literals_[step->index]
                            : step->op == Opcode::kLocal ? &f[step->index]
                            : step->op == Opcode::kApply ? Place(step->index, f)
                                                         : Leaf(step->op, step->index, f);
    if (argument == nullptr || argument->is_lazy()) return nullptr;
    at = at->Apply(*argument);
  }
  return at;
}

// The value without a copy where it exists already; `scratch` holds it otherwise.
const Value& Interpreter::Ref(NodeId id, Value* f, Value& scratch) {
  const Node& node = nodes_[id];
  if (node.is_place()) {
    if (const Value* place = Place(id, f)) return *place;
  }
  switch (node.op) {
    case Opcode::kLiteral: return literals_[node.a];
    case Opcode::kLocal: return f[node.a];
    case Opcode::kVariable:
      if (now_.state == nullptr) Fail(ErrorKind::kUnsupported, "a variable is read where there is no state", id);
      Watch(node.a);
      return now_.state[node.a];
    case Opcode::kNextVariable: return NextRef(*this, id, node);
    case Opcode::kMemo:
      if (f[node.a].is_unset()) {
        Value value = Eval(node.b, f);
        f[node.a] = std::move(value);
      }
      return f[node.a];
    case Opcode::kOnce: return OnceRef(node, f, scratch);
    case Opcode::kConstant: return ConstantRef(id, node, f, scratch);
    case Opcode::kApply: return ApplyRef(*this, id, node, f, scratch);
    default: scratch = Eval(id, f); return scratch;
  }
}

Value Interpreter::Finite(NodeId id, Value* f) {
  Value value = Eval(id, f);
  if (value.is_lazy()) [[unlikely]]
    value = Force(*this, std::move(value));
  return value;
}

Value Interpreter::Eval(NodeId id, Value* f) {
  const Node& node = nodes_[id];
  switch (node.op) {
    case Opcode::kLiteral: return literals_[node.a];
    case Opcode::kLocal: return f[node.a];
    case Opcode::kVariable:
    case Opcode::kNextVariable:
    case Opcode::kMemo:
    case Opcode::kOnce:
    case Opcode::kConstant:
    case Opcode::kApply: {
      if (node.is_place()) {
        if (const Value* place = Place(id, f)) return *place;
      }
      Value scratch;
      const Value& value = Ref(id, f, scratch);
      if (&value == &scratch) return scratch;
      return value;
    }
    case Opcode::kInline:
      if (const Value* flat = FlatValue(*this, id, f)) return *flat;
      if (node.is_of_state()) return cache_.EvalOfState(node, f);
      return InCall(node, f, [&](NodeId body) { return Eval(body, f); });
    case Opcode::kIf: return Eval(TestWhole(node.a, f) ? node.b : node.c, f);
    case Opcode::kPlus:
    case Opcode::kMinus:
    case Opcode::kNegate:
    case Opcode::kTimes:
    case Opcode::kPower:
    case Opcode::kDiv:
    case Opcode::kMod: {
      const std::int64_t result = IntOther(*this, id, node, f);
      return result != kWide ? Value::Int(result) : TakeWide();
    }
    case Opcode::kAnd:
    case Opcode::kOr:
    case Opcode::kNot:
    case Opcode::kEqual:
    case Opcode::kIn:
    case Opcode::kLess: return Value::Bool(Test(id, f));
    case Opcode::kRecord: return EvalRecord(*this, id, node, f);
    case Opcode::kExcept: return EvalExcept(*this, node, f);
    case Opcode::kUnion:
    case Opcode::kIntersect:
    case Opcode::kSetMinus: return EvalSetOperation(*this, id, node, f);
    case Opcode::kTuple: {
      ValueBuilder builder(node.list_size);
      for (const NodeId item : code_->list(node)) {
        Value part = PartOf(*this, item, f);
        if (part.is_lazy()) [[unlikely]]
          return MakeLazy(*this, id, f);
        builder.Add(std::move(part));
      }
      return builder.TakeSequence();
    }
    default: return EvalOther(*this, id, node, f);
  }
}

NodeId Interpreter::CaseArm(NodeId id, const Node& node, Value* f) {
  const auto arms = code_->list(node);
  for (std::size_t i = 0; i + 1 < arms.size(); i += 2) {
    if (Test(arms[i], f)) return arms[i + 1];
  }
  if (node.a != kNoNode) return node.a;
  Fail(ErrorKind::kNoCase, "no guard of this CASE is true and it has no OTHER", id);
}

bool Interpreter::EqualValues(const Value& a, const Value& b, NodeId at) {
  if (a.is_lazy() || b.is_lazy()) {
    const Value left = a.is_lazy() ? Force(*this, a) : a;
    const Value right = b.is_lazy() ? Force(*this, b) : b;
    return EqualValues(left, right, at);
  }
  const std::optional<bool> equal = Equal(a, b);
  if (!equal) {
    Fail(ErrorKind::kIncomparable, "cannot compare " + ToString(a) + " with " + ToString(b), at,
         "values of different kinds are neither equal nor different in TLA+");
  }
  return *equal;
}

// The small cases only, so that the frame of this much-called function stays small; what needs a
// value of its own is a function of its own.
bool Interpreter::Test(NodeId id, Value* f) {
  while (true) {
    const Node& node = nodes_[id];
    switch (node.op) {
      case Opcode::kAnd: {
        const NodeId* operands = code_->lists.data() + node.list;
        for (std::uint32_t i = 0; i + 1 < node.list_size; ++i) {
          if (!Test(operands[i], f)) return false;
        }
        if (node.list_size == 0) return true;
        id = operands[node.list_size - 1];
        continue;
      }
      case Opcode::kOr: {
        const NodeId* operands = code_->lists.data() + node.list;
        if (now_.changed != 0 && now_.compiled->frame_conditions) [[unlikely]] {
          const std::vector<std::uint64_t>& stays = now_.compiled->frame_conditions->stays;
          return std::any_of(operands, operands + node.list_size,
                             [&](NodeId part) { return (stays[part] & now_.changed) == 0 && Test(part, f); });
        }
        for (std::uint32_t i = 0; i + 1 < node.list_size; ++i) {
          if (Test(operands[i], f)) return true;
        }
        if (node.list_size == 0) return false;
        id = operands[node.list_size - 1];
        continue;
      }
      case Opcode::kNot: return !Test(node.a, f);
      case Opcode::kImplies:
        if (!Test(node.a, f)) return true;
        id = node.b;
        continue;
      case Opcode::kIf: id = Test(node.a, f) ? node.b : node.c; continue;
      case Opcode::kLess: return TestOrder<std::less<>>(*this, node, f);
      case Opcode::kLessEqual: return TestOrder<std::less_equal<>>(*this, node, f);
      case Opcode::kGreater: return TestOrder<std::greater<>>(*this, node, f);
      case Opcode::kGreaterEqual: return TestOrder<std::greater_equal<>>(*this, node, f);
      case Opcode::kEqual: return TestEqual(*this, id, node, f);
      case Opcode::kNotEqual: return !TestEqual(*this, id, node, f);
      case Opcode::kIn: return TestIn(*this, id, node, f);
      case Opcode::kNotIn: return !TestIn(*this, id, node, f);
      case Opcode::kForAll:
      case Opcode::kExists: return TestQuantifier(*this, id, node, f);
      case Opcode::kInline: return TestInline(*this, id, node, f);
      default: break;
    }
    if (node.is_place()) {
      const Value* place = Place(id, f);
      if (place != nullptr && place->is_bool()) return place->as_bool();
    }
    return TestOther(*this, id, node, f);
  }
}

// Is there a binding that decides the quantifier: one that satisfies \E, one that breaks \A? Sets that
// are there already are gone through in place: quantifiers over constants are most of an invariant.
bool Interpreter::HasDecisive(const Node& node, std::size_t index, std::size_t slot, Value* f, bool wanted) {
  const Binder& binder = code_->binders[node.b + index];
  if (binder.set == kNoNode) {
    FailAt(ErrorKind::kNotEnumerable, "an unbounded quantifier cannot be evaluated", binder.span, "give it a set");
  }
  const bool is_last_slot = binder.is_tuple || slot + 1 == binder.slots.size();
  const bool is_innermost = is_last_slot && index + 1 == node.c;
  // A test that is the same for all values: where it is false, so is every antecedent of \A and every
  // conjunction of \E. It is met with the first value, as in text order.
  NodeId once = is_innermost ? code_->lists[node.list + 2] : kNoNode;
  bool is_decided = false;
  const auto go = [&](const Value& element) {
    Bind(binder, slot, element, f);
    if (once != kNoNode && !Test(std::exchange(once, kNoNode), f)) return false;
    is_decided = is_innermost
                     ? TestWhole(node.a, f) == wanted
                     : HasDecisive(node, is_last_slot ? index + 1 : index, is_last_slot ? 0 : slot + 1, f, wanted);
    return !is_decided;
  };
  const Value* place = nodes_[binder.set].is_place() ? Place(binder.set, f) : nullptr;
  if (place == nullptr || !place->is_set()) {
    (void)ForEach(*this, binder.set, f, go);
    return is_decided;
  }
  const Value set = *place;  // a copy: what is evaluated may replace the place
  for (const Value& element : set.items()) {
    if (!go(element)) break;
  }
  return is_decided;
}

std::int64_t Interpreter::IntOrWide(NodeId id, Value* f) {
  const Node& node = nodes_[id];
  if (node.is_place()) {
    const Value* place = Place(id, f);
    if (place != nullptr && place->is_int()) return place->as_int();
  }
  return IntOther(*this, id, node, f);
}

std::int64_t Interpreter::Narrow(const Value& integer) {
  if (integer.is_int()) return integer.as_int();
  wide_ = integer;
  return kWide;
}

Value Interpreter::Integer(NodeId id, Value* f) {
  const std::int64_t result = IntOrWide(id, f);
  return result != kWide ? Value::Int(result) : TakeWide();
}

std::int64_t Interpreter::Int(NodeId id, Value* f) {
  const std::int64_t result = IntOrWide(id, f);
  if (result != kWide) [[likely]]
    return result;
  return SmallInt(TakeWide(), id);
}

std::int64_t Interpreter::SmallInt(const Value& integer, NodeId at) const {
  if (!integer.is_int()) {
    Fail(ErrorKind::kOverflow, "the integer " + ShortText(integer) + " does not fit 64 bits", at,
         "an index, a count and the bounds of a range that is enumerated have at most 64 bits");
  }
  return integer.as_int();
}

Value Interpreter::ArithmeticOn(Opcode op, const Value& a, const Value& b, NodeId id) const {
  IntegerOp computed = IntegerOp::kModulo;
  switch (op) {
    case Opcode::kPlus: computed = IntegerOp::kAdd; break;
    case Opcode::kMinus: computed = IntegerOp::kSubtract; break;
    case Opcode::kNegate: return ArithmeticOn(Opcode::kMinus, b, a, id);
    case Opcode::kTimes: computed = IntegerOp::kMultiply; break;
    case Opcode::kPower:
      if (SignOf(b) < 0 || (SignOf(a) == 0 && SignOf(b) == 0))
        Fail(ErrorKind::kArithmetic, "an exponent must be positive, or the base not zero", id);
      computed = IntegerOp::kPower;
      break;
    case Opcode::kDiv:
      if (SignOf(b) == 0) Fail(ErrorKind::kArithmetic, "division by zero", id);
      computed = IntegerOp::kDivide;
      break;
    default:
      if (SignOf(b) < 1)
        Fail(ErrorKind::kArithmetic, "the right side of % must be positive, it is " + ShortText(b), id);
      break;
  }
  std::optional<Value> result = ComputeInteger(computed, a, b);
  if (!result) Fail(ErrorKind::kOverflow, IntegerLimitMessage(), id);
  return std::move(*result);
}

// `f`: of a call the frame that was made for it.
void Interpreter::AddErrorFrame(EvalError& error, NodeId at, Value* f) const {
  constexpr std::size_t kFramesMax = 20;
  if (error.frames.size() >= kFramesMax) return;
  const Node& node = nodes_[at];
  ErrorFrame frame{{}, SpanOf(at), {}};
  if (node.op == Opcode::kCall) {
    const program::Unit& unit = code_->units[node.a];
    frame.operator_name = unit.name;
    for (const SlotId slot : unit.parameters) frame.arguments.push_back(ArgumentText(&f[slot]));
  } else {
    const program::Call& call = code_->calls[node.b];
    frame.operator_name = spec_.definition(call.effective).name;
    for (const NodeId parameter : call.parameters) {
      const bool is_there =
          parameter != kNoNode && (nodes_[parameter].is_place() || nodes_[parameter].op == Opcode::kLiteral);
      frame.arguments.push_back(is_there ? ArgumentText(Place(parameter, f)) : "");
    }
  }
  error.frames.push_back(std::move(frame));
}

void Interpreter::BindTuple(const Binder& binder, const Value& element, Value* f) const {
  if (!element.is_sequence() || element.size() != binder.slots.size()) {
    FailAt(ErrorKind::kType,
           "expected a tuple of " + std::to_string(binder.slots.size()) + ", found " + ToString(element), binder.span);
  }
  for (std::size_t i = 0; i < binder.slots.size(); ++i) f[binder.slots[i]] = element.items()[i];
}

Value Interpreter::SharedDomain(Value domain) {
  constexpr std::size_t kKnownMax = 256;  // further ones stay alone
  const auto known =
      std::find_if(record_domains_.begin(), record_domains_.end(), [&](const Value& one) { return Same(one, domain); });
  if (known != record_domains_.end()) return *known;
  if (record_domains_.size() < kKnownMax) record_domains_.push_back(domain);
  return domain;
}

// Arguments are evaluated before the call; one that cannot be is missed only if it is looked at.
// What the unit inherits stands in front of them.
void Interpreter::PassArguments(const program::Unit& unit, const Node& call, Value* f, Value* inner) {
  for (std::uint32_t i = 0; i < unit.inherited_count; ++i) inner[i] = f[i];
  for (std::size_t i = 0; i < unit.parameters.size(); ++i) {
    const NodeId argument = code_->lists[call.list + i];
    if (nodes_[argument].is_described()) {
      inner[unit.parameters[i]] = MakeLazy(*this, argument, f);
      continue;
    }
    try {
      inner[unit.parameters[i]] = Eval(argument, f);
    } catch (const EvalFailure&) {
      inner[unit.parameters[i]] = MakeLazy(*this, argument, f);
    }
  }
}

Value* Interpreter::BeginEvaluation(Entry& entry, ExprId expr, const State* state, const State* next) {
  Value* f = entry.Start(CompiledFor(expr, Mode::kStep));
  LookAt(state, next);
  return f;
}

Result<Value> Interpreter::Evaluate(ExprId expr, const State* state, const State* next) {
  Entry entry(*this);
  try {
    Value* f = BeginEvaluation(entry, expr, state, next);
    return Finite(code_->units[0].body, f);
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

Result<bool> Interpreter::Holds(ExprId expr, const State* state, const State* next) {
  Entry entry(*this);
  try {
    if (state != nullptr && next != nullptr) return HoldsOfStep(*this, entry, expr, *state, *next);
    Value* f = BeginEvaluation(entry, expr, state, next);
    return Test(code_->units[0].body, f);
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

Result<Value> Interpreter::ConstantValue(resolve::ConstantId constant) {
  if (!constants_[constant.index].is_unset()) return constants_[constant.index];
  const tla::Span& span = spec_.constants[constant.index].span;
  // An expression that names the constant, if the spec has one; its compiled form knows the model.
  for (std::uint32_t i = 0; i < spec_.exprs.size(); ++i) {
    const resolve::Expr& e = spec_.exprs[i];
    const bool is_it = e.kind == resolve::ExprKind::kConstant && e.constant == constant && e.operands.empty();
    if (is_it) return Evaluate(ExprId{i}, nullptr, nullptr);
  }
  return EvalError{
      ErrorKind::kUnsupported, "the constant " + spec_.constants[constant.index].name + " is not used", span, "", {}};
}

// As FollowPath, of a path that begins with a variable of the present state, or of the next one of a step. Null without
// a note: who asks goes on to evaluate, and is watched there.
const Value* Interpreter::FollowPathWatched(const Node& node, Value* f) const {
  const program::PathStep* const first = code_->paths.data() + node.list;
  const program::PathStep* const last = first + node.list_size;
  const bool is_next = first->op == Opcode::kNextVariable;
  const Value* variables = is_next ? now_.next : now_.state;
  if (variables == nullptr || first + 1 == last || (is_next && now_.assigned[first->index] == 0))
    return Leaf(first->op, first->index, f);
  const std::uint32_t slot = first->index + (is_next ? now_.next_from : 0);
  const Value* at = &variables[first->index];
  for (const program::PathStep* step = first + 1; step != last; ++step) {
    if (at == nullptr || !at->is_function()) return nullptr;
    const Value* argument = step->op == Opcode::kLiteral ? &literals_[step->index]
                            : step->op == Opcode::kApply ? Place(step->index, f)
                                                         : Leaf(step->op, step->index, f);
    if (argument == nullptr || argument->is_lazy()) return nullptr;
    if (step == first + 1) now_.reads->AddAt(slot, *argument);
    at = at->Apply(*argument);
  }
  return at;
}

// A variable of the present state that is a collection of this kind, of which only the size is asked; null: it is to be
// evaluated.
const Value* Interpreter::WatchedSize(NodeId id, ValueKind kind) const {
  const Node& node = nodes_[id];
  if (node.op != Opcode::kVariable || now_.state == nullptr || now_.state[node.a].kind() != kind) return nullptr;
  now_.reads->AddSize(node.a);
  return &now_.state[node.a];
}

}  // namespace kelpie::eval
