#include "checker/symbolic/concrete_loops.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/base/assert.h"
#include "checker/eval/action/successor_generator.h"
#include "checker/eval/cache/element_index.h"
#include "checker/eval/interpreter.h"
#include "checker/program/compile.h"

namespace kelpie::symbolic {
namespace {

// Finds out whether the parts of a loop read only plain values. It visits each node of a definition once.
class PlainReads {
 public:
  PlainReads(const program::Code& code, const Frame& frame, const eval::State& state)
      : code_(code), frame_(frame), state_(state) {}

  // The body of an image may be a place. The caller must then see that the values cannot be lifted.
  [[nodiscard]] bool IsPlainLoop(const program::Node& loop, bool is_very_large) {
    const program::Binder& binder = code_.bound(loop)[0];
    // What the set reads has decided only its shape.
    may_lift_ = true;
    if (!IsPlain(binder.set)) return false;
    may_lift_ = is_very_large;
    entered_.clear();
    inner_ = binder.slots;
    program::NodeId body = loop.a;
    if (loop.op != program::Opcode::kSetMap || !IsPlaceOfState(code_, body)) return IsPlain(body);
    for (; code_.node(body).op == program::Opcode::kApply; body = code_.node(body).a) {
      if (!IsPlain(code_.node(body).b)) return false;
    }
    return true;
  }

 private:
  bool IsPlain(program::NodeId id) {
    using program::Opcode;
    const program::Node& node = code_.node(id);
    switch (node.op) {
      case Opcode::kOnce:
      case Opcode::kConstant:
      case Opcode::kLiteral: return true;
      case Opcode::kVariable: return may_lift_ || !IsLiftable(state_[node.a]);
      case Opcode::kLocal: return IsInner(node.a) || IsConcrete(node.a);
      case Opcode::kMemo:
        if (!IsInner(node.a) && frame_.slots[node.a].value) return IsConcrete(node.a);
        if (std::ranges::find(entered_, node.b) != entered_.end()) return true;
        entered_.push_back(node.b);
        break;
      case Opcode::kApply:
        if (!may_lift_ && IsPlaceOfState(code_, id)) return false;
        break;
      case Opcode::kInline: AddInner(code_.calls[node.b].memo_slots); break;
      case Opcode::kExcept:
        for (const program::Update& update : code_.updates_of(node)) inner_.push_back(update.at);
        break;
      case Opcode::kForAll:
      case Opcode::kExists:
      case Opcode::kChoose:
      case Opcode::kSetFilter:
      case Opcode::kSetMap:
      case Opcode::kFunction:
        for (const program::Binder& binder : code_.bound(node)) AddInner(binder.slots);
        break;
      case Opcode::kCall:
      case Opcode::kLambda:
      case Opcode::kRecursiveFunction:
      case Opcode::kModuleOperator:
      case Opcode::kEnabled: return false;
      default: break;
    }
    bool is_plain = true;
    program::ForEachChild(code_, node, [&](program::NodeId child) { is_plain = is_plain && IsPlain(child); });
    return is_plain;
  }

  void AddInner(const std::vector<program::SlotId>& slots) { inner_.insert(inner_.end(), slots.begin(), slots.end()); }
  [[nodiscard]] bool IsInner(program::SlotId slot) const { return std::ranges::find(inner_, slot) != inner_.end(); }
  [[nodiscard]] bool IsConcrete(program::SlotId slot) const {
    const std::optional<SymValue>& value = frame_.slots[slot].value;
    return value && value->is_concrete();
  }

  const program::Code& code_;
  const Frame& frame_;
  const eval::State& state_;
  bool may_lift_ = false;
  std::vector<program::SlotId> inner_;    // the slots that the loop sets itself
  std::vector<program::NodeId> entered_;  // the arguments and LET definitions that were visited
};

}  // namespace

class ConcreteLoops::Machine {
 public:
  Machine(const program::Program& program, const eval::ConstantValues& constants, const eval::EvalOptions& options)
      : interpreter_(program, constants, options, successors_), successors_(interpreter_) {}

  // Throws eval::EvalFailure.
  Value Evaluate(const program::Code& code, program::NodeId loop, const Frame& frame, const eval::State& state) {
    return *InFrame(frame, state, [&](Value* f) {
      KELPIE_ASSERT(interpreter_.code().nodes.size() == code.nodes.size(), "Next was compiled in two ways");
      return interpreter_.Finite(loop, f);
    });
  }

  // Throws eval::EvalFailure.
  std::optional<Value> Select(program::NodeId exists, const Frame& frame, const eval::State& state) {
    return InFrame(frame, state, [&](Value* f) -> std::optional<Value> {
      constexpr std::size_t kSelectedMax = 64;
      const auto is_unknown = [&](program::SlotId slot) { return frame.slots[slot].value && f[slot].is_unset(); };
      if (std::ranges::any_of(interpreter_.CapturedSlots(exists), is_unknown)) return std::nullopt;
      const program::NodeId set = interpreter_.code().bound(interpreter_.node(exists))[0].set;
      if (interpreter_.node(set).is_step() || interpreter_.node(set).has_effects()) return std::nullopt;
      eval::LoopElements elements(interpreter_, set, f);
      if (!elements.is_listed()) return std::nullopt;
      eval::SelectElements(interpreter_, {exists}, elements, f);
      if (elements.is_range() || elements.size() > kSelectedMax) return std::nullopt;
      return elements.value();
    });
  }

 private:
  std::optional<Value> InFrame(const Frame& frame, const eval::State& state,
                               eval::FunctionRef<std::optional<Value>(Value*)> run) {
    eval::Interpreter::Entry entry(interpreter_);
    (void)interpreter_.BeginEvaluation(entry, interpreter_.program().next, &state, nullptr);
    const eval::Interpreter::FrameScope scope(interpreter_, frame.slots.size());
    std::ranges::transform(frame.slots, scope.get(), [](const FrameSlot& slot) {
      return slot.value && slot.value->is_concrete() ? slot.value->value() : Value::Unset();
    });
    return run(scope.get());
  }

  eval::Interpreter interpreter_;
  eval::SuccessorGenerator successors_;
};

ConcreteLoops::ConcreteLoops(const program::Program& program, eval::ConstantValues constants,
                             const eval::EvalOptions& options)
    : program_(program), constants_(std::move(constants)) {
  options_.limits = options.limits;
  options_.limits.code_size_max = program::CompileLimits{}.nodes_max;
  options_.use_caches = options.use_caches;
  options_.cached_loop_min = options.cached_loop_min;
  options_.function_block_max = options.function_block_max;
  options_.large_min = options.large_min;
}

ConcreteLoops::~ConcreteLoops() = default;

ConcreteLoops::Machine& ConcreteLoops::machine() {
  if (!machine_) machine_ = std::make_unique<Machine>(program_, constants_, options_);
  return *machine_;
}

std::optional<Value> ConcreteLoops::Select(program::NodeId exists, const Frame& frame, const eval::State& state) {
  try {
    return machine().Select(exists, frame, state);
  } catch (const eval::EvalFailure&) {
    return std::nullopt;
  }
}

std::optional<Value> ConcreteLoops::Evaluate(const program::Code& code, program::NodeId loop, const Frame& frame,
                                             const eval::State& state, bool is_very_large) {
  const program::Node& node = code.node(loop);
  PlainReads reads(code, frame, state);
  if (node.is_step() || node.has_effects() || !reads.IsPlainLoop(node, is_very_large)) return std::nullopt;
  try {
    Value value = machine().Evaluate(code, loop, frame, state);
    // Booleans and integers are the least values.
    const bool is_image_of_place =
        !is_very_large && node.op == program::Opcode::kSetMap && IsPlaceOfState(code, node.a);
    if (is_image_of_place && value.size() > 0 && IsLiftable(value.Least())) return std::nullopt;
    return value;
  } catch (const eval::EvalFailure&) {
    return std::nullopt;  // the symbolic evaluator finds the error, and the condition that reaches it
  }
}

}  // namespace kelpie::symbolic
