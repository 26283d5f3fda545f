#include "checker/eval/interpreter.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/eval/analysis/captured_slots.h"
#include "checker/eval/cache/loop_cache.h"
#include "checker/eval/expr/functions.h"
#include "checker/eval/expr/rules.h"
#include "checker/eval/incremental/given_step.h"
#include "checker/eval/running.h"
#include "checker/value/integer.h"

namespace kelpie::eval {

namespace {

// A wrong neighbour for an operator, for tests that must notice.
Opcode WrongFor(Opcode op) {
  constexpr std::pair<Opcode, Opcode> kSwapped[] = {
      {Opcode::kLess, Opcode::kLessEqual}, {Opcode::kGreater, Opcode::kGreaterEqual},
      {Opcode::kEqual, Opcode::kNotEqual}, {Opcode::kIn, Opcode::kNotIn},
      {Opcode::kPlus, Opcode::kMinus},     {Opcode::kUnion, Opcode::kIntersect},
      {Opcode::kDiv, Opcode::kMod},        {Opcode::kExists, Opcode::kForAll}};
  for (const auto& [one, other] : kSwapped) {
    if (op == one || op == other) return op == one ? other : one;
  }
  if (op == Opcode::kHead) return Opcode::kTail;
  return op == Opcode::kImplies ? Opcode::kEquivalent : op;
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
      expressions_(*this),
      loops_(std::make_unique<LoopCache>()),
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

Interpreter::~Interpreter() = default;

void Interpreter::FailAt(ErrorKind kind, std::string message, const Span& span, std::string hint) const {
  throw EvalFailure{EvalError{kind, std::move(message), span, std::move(hint), {}}};
}

void Interpreter::Fail(ErrorKind kind, std::string message, NodeId at, std::string hint) const {
  FailAt(kind, std::move(message), SpanOf(at), std::move(hint));
}

std::size_t Interpreter::CachedItemsMax() const {
  return options_.running ? options_.running->cached_items_max : SIZE_MAX;
}

bool Interpreter::HasAddedStack(std::ptrdiff_t bytes) const {
  return options_.running && static_cast<std::size_t>(bytes) <= options_.running->tlc.stack_bytes;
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
  compiled->is_pure = !compiled->nodes[compiled->code->units[0].body].has_effects();
  for (const std::uint32_t slot : compiled->code->variables) compiled->variables |= VariableBit(slot);
  for (const program::Literal& literal : compiled->code->literals) compiled->literals.push_back(LiteralValue(literal));
  compiled->domains.assign(compiled->code->nodes.size(), Value::Unset());
  compiled->closures = LinkClosures(*compiled, options_.use_caches);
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

const Value& Interpreter::NextRef(NodeId id, const Node& node) const {
  if (now_.next == nullptr) Fail(ErrorKind::kUnsupported, "a primed variable is read where there is no next state", id);
  if (now_.assigned[node.a] == 0) {
    Fail(ErrorKind::kUnassigned,
         "the variable " + program_.SlotName(node.a) + (now_.is_init ? "" : "'") + " is read before it has a value", id,
         "conjuncts are evaluated in text order: assign it first");
  }
  WatchNext(node.a);
  return now_.next[node.a];
}

const Value& Interpreter::EvaluatedRef(NodeId id, Value* f, Value& scratch) {
  const Node& node = nodes_[id];
  switch (node.op) {
    case Opcode::kLiteral: return literals_[node.a];
    case Opcode::kLocal: return f[node.a];
    case Opcode::kVariable:
      if (now_.state == nullptr) Fail(ErrorKind::kUnsupported, "a variable is read where there is no state", id);
      Watch(node.a);
      return now_.state[node.a];
    case Opcode::kNextVariable: return NextRef(id, node);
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

void Interpreter::ForceInPlace(Value& value) { value = Force(*this, std::move(value)); }

const std::vector<SlotId>& Interpreter::CapturedSlots(NodeId id) {
  const auto [place, is_new] = now_.compiled->captured_slots.try_emplace(id);
  if (is_new) place->second = FindCapturedSlots(*code_, id);
  return place->second;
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
