// Evaluates the nodes of compiled code to concrete values.
//
//   Interpreter::Entry entry(in);                                  // one call from outside
//   Value* f = in.BeginEvaluation(entry, expr, &state, nullptr);   // the frame of the expression
//   const bool holds = in.Test(in.code().units[0].body, f);        // may throw EvalFailure
//
// The interpreter owns the compiled code, the frames and the context. The functions of each node (closure/), operators
// on sets and functions (expr/) and those of modules (modules/) are free functions that take it as their first
// argument. Errors travel as EvalFailure and are caught where an Entry ends.
//
// Frames: slots are set before they are read (a binder binds, an application clears what it remembers), so a frame is
// not cleared between uses; what it still holds is released when overwritten. Threads: one.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/eval/cache/operator_cache.h"
#include "checker/eval/compiled.h"
#include "checker/eval/context.h"
#include "checker/eval/expr/arithmetic.h"
#include "checker/eval/frame_stack.h"
#include "checker/eval/modules/tlc_runtime.h"
#include "checker/eval/truth_counts.h"
#include "checker/eval/work_limit.h"

namespace kelpie::eval {

class LoopCache;
class SuccessorGenerator;

class Interpreter {
 public:
  // Scopes that restore the interpreter, also when an error passes through.
  class Entry;
  class CodeScope;
  class FrameScope;
  class CallScope;

  // `successors` evaluates ENABLED and A \cdot B; the constructor does not use it.
  Interpreter(const program::Program& program, const ConstantValues& constants, EvalOptions options,
              SuccessorGenerator& successors);
  ~Interpreter();
  Interpreter(const Interpreter&) = delete;
  Interpreter& operator=(const Interpreter&) = delete;

  // --- Whole expressions, as in Evaluator.
  Result<Value> Evaluate(ExprId expr, const State* state, const State* next);
  Result<bool> Holds(ExprId expr, const State* state, const State* next);
  Result<Value> ConstantValue(resolve::ConstantId constant);
  Value SharedDomain(Value domain);

  // --- Nodes of the current code, in the frame `f`. Eval may give a kLazy value, Finite never does.
  [[gnu::always_inline]] Value Eval(NodeId id, Value* f) { return closures_[id].eval(*this, closures_[id], f); }
  [[gnu::always_inline]] bool Test(NodeId id, Value* f) { return closures_[id].test(*this, closures_[id], f); }
  // As Closure::Find. The result is valid until another node is evaluated.
  [[gnu::always_inline]] const Value* Find(NodeId id, Value* f) { return closures_[id].find(*this, closures_[id], f); }
  [[gnu::always_inline]] Value Finite(NodeId id, Value* f) {
    Value value = Eval(id, f);
    if (value.is_lazy()) ForceInPlace(value);
    return value;
  }
  // The value without a copy where it exists already; `scratch` holds it otherwise.
  [[gnu::always_inline]] const Value& Ref(NodeId id, Value* f, Value& scratch) {
    const Value* found = closures_[id].is_stable ? Find(id, f) : nullptr;
    return found != nullptr ? *found : EvaluatedRef(id, f, scratch);
  }
  const Value& FiniteRef(NodeId id, Value* f, Value& scratch) {
    const Value& value = Ref(id, f, scratch);
    if (!value.is_lazy()) return value;
    ForceInPlace(scratch = Value(value));
    return scratch;
  }
  // As Ref, after the value was not found.
  const Value& EvaluatedRef(NodeId id, Value* f, Value& scratch);
  // The next value of the variable Node::a. Fails if it has none.
  [[nodiscard]] const Value& NextRef(NodeId id, const Node& node) const;
  // An integer that counts or indexes: one beyond 64 bits is an error.
  std::int64_t Int(NodeId id, Value* f);
  // An integer of any size.
  Value Integer(NodeId id, Value* f);
  // The same in a register, for arithmetic. After kWide, which is rare, the caller must call TakeWide for the value.
  static constexpr std::int64_t kWide = INT64_MIN;
  std::int64_t IntOrWide(NodeId id, Value* f) {
    const Value* found = closures_[id].can_find ? Find(id, f) : nullptr;
    return found != nullptr && found->is_int() ? found->as_int() : EvalIntOrWide(*this, id, f);
  }
  Value TakeWide() { return std::exchange(wide_, Value::Int(kWide)); }
  std::int64_t Narrow(const Value& integer);  // as IntOrWide returns it
  // The value of a place, when it is there already; null: it must be evaluated, or is an error.
  [[nodiscard]] const Value* Place(NodeId id, Value* f) const;
  [[nodiscard, gnu::always_inline]] inline const Value* Leaf(Opcode op, std::uint32_t index, Value* f) const;
  NodeId CaseArm(NodeId id, const Node& node, Value* f);
  bool EqualValues(const Value& a, const Value& b, NodeId at);
  // Requires: integers; `b` is 0 for kNegate.
  Value ArithmeticOn(Opcode op, const Value& a, const Value& b, NodeId id) const;
  // Requires: an integer. Fails where it is beyond 64 bits.
  std::int64_t SmallInt(const Value& integer, NodeId at) const;

  // --- Bound names and operator applications.
  void Bind(const Binder& binder, std::size_t slot, const Value& element, Value* f) {
    ++asked_count_;
    WorkLimit::Spend();
    if (binder.is_tuple) return BindTuple(binder, element, f);
    f[binder.slots[slot]] = element;
  }
  template <typename Body>
  auto InCall(const Node& node, Value* f, const Body& evaluate);
  void PassArguments(const program::Unit& unit, const Node& call, Value* f, Value* inner);
  // What a rule or an atom of this node has to keep of its frame.
  const std::vector<SlotId>& CapturedSlots(NodeId id);

  // --- Errors.
  [[noreturn, gnu::cold]] void Fail(ErrorKind kind, std::string message, NodeId at, std::string hint = {}) const;
  [[noreturn, gnu::cold]] void FailAt(ErrorKind kind, std::string message, const Span& span,
                                      std::string hint = {}) const;
  void AddErrorFrame(EvalError& error, NodeId at, Value* f) const;
  [[nodiscard]] const Span& SpanOf(NodeId id) const { return program_.expr(nodes_[id].origin).span; }

  // --- Changing the code and the states that are looked at.
  Compiled& CompiledFor(ExprId expr, Mode mode) {
    const std::unique_ptr<Compiled>& known = compiled_[expr.index * kModeCount + static_cast<std::size_t>(mode)];
    return known != nullptr ? *known : MakeCompiled(expr, mode);
  }
  void Enter(Compiled& compiled) {
    now_.compiled = &compiled;
    code_ = compiled.code.get();
    nodes_ = compiled.nodes;
    closures_ = compiled.closures.data();
    literals_ = compiled.literals.data();
  }
  // A null state leaves the current one.
  void LookAt(const State* state, const State* next) {
    if (state != nullptr) now_.state = state->data();
    if (next == nullptr) return;
    // Only read: nothing assigns outside a search.
    now_.next = const_cast<Value*>(next->data());
    now_.assigned = all_assigned_.data();
  }
  // Starts the expression's code in these states and returns its frame.
  Value* BeginEvaluation(Entry& entry, ExprId expr, const State* state, const State* next);
  // A number for another state: cached values of one generation are not used in another.
  std::uint64_t NewGeneration() { return ++generation_; }

  // --- Recording what is read, where Context::reads is set.
  void Watch(std::uint32_t slot) const {
    if (now_.reads != nullptr) [[unlikely]]
      now_.reads->AddWhole(slot);
  }
  // Of which a value may be made, where a step is being made.
  void WatchNext(std::uint32_t slot) const { Watch(slot + now_.next_from); }
  [[nodiscard]] const Value* WatchedSize(NodeId id, ValueKind kind) const;

  // --- Accessors.
  [[nodiscard]] Context& now() { return now_; }
  [[nodiscard]] const Context& now() const { return now_; }
  [[nodiscard]] const Code& code() const { return *code_; }
  [[nodiscard]] const Node& node(NodeId id) const { return nodes_[id]; }
  [[nodiscard]] NodeId IdOf(const Node& node) const { return static_cast<NodeId>(&node - nodes_); }
  [[nodiscard]] const Value* literals() const { return literals_; }
  [[nodiscard]] Value& once(std::uint32_t expr) { return once_[expr]; }
  [[nodiscard]] const Value& constant(std::uint32_t index) const { return constants_[index]; }
  [[nodiscard]] const Closure& closure(NodeId id) const { return closures_[id]; }
  [[nodiscard]] std::size_t frame_size() const { return frame_size_; }
  void set_frame_size(std::size_t size) { frame_size_ = size; }
  [[nodiscard]] std::uint64_t asked_count() const { return asked_count_; }
  void CountAsked() { ++asked_count_; }
  // The cost of evaluation as the expression cache estimates it: what was asked, and other work of about that size.
  [[nodiscard]] std::uint64_t work_count() const { return asked_count_ + other_work_count_; }
  void CountWork(std::uint64_t count) { other_work_count_ += count; }
  [[nodiscard]] const program::Program& program() const { return program_; }
  [[nodiscard]] const resolve::ResolvedSpec& spec() const { return spec_; }
  [[nodiscard]] const EvalOptions& options() const { return options_; }
  [[nodiscard]] std::size_t CachedItemsMax() const;  // of each cache
  [[nodiscard]] SuccessorGenerator& successors() { return successors_; }
  [[nodiscard]] OperatorCache& cache() { return cache_; }
  [[nodiscard]] ExpressionCache& expressions() { return expressions_; }
  [[nodiscard]] LoopCache& loops() { return *loops_; }
  [[nodiscard]] TlcRuntime& runtime() { return runtime_; }
  [[nodiscard]] TruthCounter& truths() { return truths_; }

 private:
  static constexpr std::size_t kModeCount = 3;

  [[gnu::cold]] Compiled& MakeCompiled(ExprId expr, Mode mode);
  [[nodiscard]] const Value* FollowPath(const Node& node, Value* f) const;
  [[gnu::noinline]] const Value* FollowPathWatched(const Node& node, Value* f) const;
  [[gnu::noinline]] const Value& ConstantRef(NodeId id, const Node& node, Value* f, Value& scratch);
  [[gnu::noinline]] const Value& OnceRef(const Node& node, Value* f, Value& scratch);
  void ForceInPlace(Value& value);
  void BindTuple(const Binder& binder, const Value& element, Value* f) const;
  [[noreturn, gnu::cold]] void FailDepth(NodeId at, std::string_view name) const;
  [[nodiscard, gnu::cold]] bool HasAddedStack(std::ptrdiff_t bytes) const;

  Context now_;
  const Node* nodes_ = nullptr;  // of now_.compiled
  const Closure* closures_ = nullptr;
  const Code* code_ = nullptr;
  const Value* literals_ = nullptr;
  std::size_t frame_size_ = 0;  // of the unit being evaluated
  FrameStack frames_;
  const char* stack_base_ = nullptr;
  std::uint64_t generation_ = 0;
  std::uint64_t asked_count_ = 0;
  std::uint64_t other_work_count_ = 0;
  Value wide_ = Value::Int(kWide);

  const program::Program& program_;
  const resolve::ResolvedSpec& spec_;
  EvalOptions options_;
  std::vector<std::unique_ptr<Compiled>> compiled_;  // by ExprId and mode
  std::vector<Value> constants_;                     // by ConstantId: given, or evaluated once; unset until then
  std::vector<Value> once_;                          // by ExprId: values that hold for the whole run
  std::vector<Value> record_domains_;  // one object for all records with the same fields, found by comparing
  std::vector<std::uint8_t> all_assigned_;

  SuccessorGenerator& successors_;
  OperatorCache cache_;
  ExpressionCache expressions_;
  std::unique_ptr<LoopCache> loops_;
  TlcRuntime runtime_;
  TruthCounter truths_;
};

// One call from outside: what was being looked at before it is taken up again after it.
class Interpreter::Entry {
 public:
  explicit Entry(Interpreter& in) : in_(in), saved_(in.now_), frame_size_(in.frame_size_) {
    in.now_ = Context{};
    in.now_.buffer_count = saved_.buffer_count;
    in.now_.generation = ++in.generation_;
    if (in.stack_base_ == nullptr) {
      in.stack_base_ = static_cast<const char*>(__builtin_frame_address(0));
      is_outermost_ = true;
    }
  }
  ~Entry() {
    Stop();
    in_.now_ = saved_;
    if (saved_.compiled != nullptr) in_.Enter(*saved_.compiled);
    in_.frame_size_ = frame_size_;
    if (is_outermost_) in_.stack_base_ = nullptr;
  }
  Entry(const Entry&) = delete;
  Entry& operator=(const Entry&) = delete;

  // The frame of the root: its own one, unless that is in use further out. Starting another code
  // ends the one before.
  Value* Start(Compiled& compiled) {
    Stop();
    in_.Enter(compiled);
    in_.frame_size_ = compiled.frame.size();
    if (compiled.is_running) {
      is_pushed_ = true;
      return in_.frames_.Push(compiled.frame.size());
    }
    compiled.is_running = true;
    running_ = &compiled;
    is_owner_ = true;
    return compiled.frame.data();
  }

 private:
  void Stop() {
    if (is_owner_) running_->is_running = false;
    if (is_pushed_) in_.frames_.Pop();
    is_owner_ = is_pushed_ = false;
  }

  Interpreter& in_;
  Context saved_;
  std::size_t frame_size_;
  Compiled* running_ = nullptr;
  bool is_owner_ = false;
  bool is_pushed_ = false;
  bool is_outermost_ = false;
};

// Evaluates in other compiled code until the end of the scope.
class Interpreter::CodeScope {
 public:
  CodeScope(Interpreter& in, Compiled& compiled) : in_(in), outer_(*in.now_.compiled) { in.Enter(compiled); }
  ~CodeScope() { in_.Enter(outer_); }
  CodeScope(const CodeScope&) = delete;
  CodeScope& operator=(const CodeScope&) = delete;

 private:
  Interpreter& in_;
  Compiled& outer_;
};

// A frame for one call of a unit or one application of a rule.
class Interpreter::FrameScope {
 public:
  FrameScope(Interpreter& in, std::size_t size) : in_(in), frame_(in.frames_.Push(size)), outer_size_(in.frame_size_) {
    in.frame_size_ = size;
  }
  ~FrameScope() {
    in_.frames_.Pop();
    in_.frame_size_ = outer_size_;
  }
  FrameScope(const FrameScope&) = delete;
  FrameScope& operator=(const FrameScope&) = delete;
  [[nodiscard]] Value* get() const { return frame_; }

 private:
  Interpreter& in_;
  Value* frame_;
  std::size_t outer_size_;
};

// Counts nested calls, so that runaway recursion ends in an error with the operator stack and not
// in a crash.
class Interpreter::CallScope {
 public:
  CallScope(Interpreter& in, NodeId at, std::string_view name) : in_(in) {
    WorkLimit::Spend();
    in.CountWork(3);
    constexpr std::ptrdiff_t kStackMax = 6 << 20;  // of the usual 8 MiB
    const std::ptrdiff_t used = in.stack_base_ - static_cast<const char*>(__builtin_frame_address(0));
    if (in.now_.depth >= in.options_.limits.depth_max || (used > kStackMax && !in.HasAddedStack(used - kStackMax)))
      in.FailDepth(at, name);
    in.cache_.NoteDepth(++in.now_.depth);
  }
  ~CallScope() { --in_.now_.depth; }
  CallScope(const CallScope&) = delete;
  CallScope& operator=(const CallScope&) = delete;

 private:
  Interpreter& in_;
};

inline const Value* Interpreter::Leaf(Opcode op, std::uint32_t index, Value* f) const {
  switch (op) {
    case Opcode::kLiteral: return &literals_[index];
    case Opcode::kVariable: Watch(index); return now_.state != nullptr ? &now_.state[index] : nullptr;
    case Opcode::kNextVariable:
      WatchNext(index);
      return now_.next != nullptr && now_.assigned[index] != 0 ? &now_.next[index] : nullptr;
    case Opcode::kLocal: return &f[index];
    case Opcode::kMemo: return f[index].is_unset() ? nullptr : &f[index];
    case Opcode::kOnce: return once_[index].is_unset() ? nullptr : &once_[index];
    case Opcode::kConstant: return constants_[index].is_unset() ? nullptr : &constants_[index];
    default: return nullptr;
  }
}

// An operator put in place: forgets what it remembered, names itself in errors.
template <typename Body>
auto Interpreter::InCall(const Node& node, Value* f, const Body& evaluate) {
  const program::Call& call = code_->calls[node.b];
  for (const SlotId slot : call.memo_slots) f[slot] = Value::Unset();
  if (!call.definition.is_valid()) return evaluate(node.a);
  try {
    return evaluate(node.a);
  } catch (EvalFailure& failure) {
    AddErrorFrame(failure.error, IdOf(node), f);
    throw;
  }
}

}  // namespace kelpie::eval
