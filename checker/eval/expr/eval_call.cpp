// Operators that are called, not put in place: the recursive ones, and those that are too large.
#include <algorithm>

#include "checker/eval/scopes.h"
#include "tla/resolve/builtins.h"

namespace kelpie::eval {

// Arguments are evaluated before the call; one that cannot be is missed only if it is looked at.
// What the unit inherits stands in front of them.
void Machine::PassArguments(const program::Unit& unit, const Node& call, Value* f, Value* inner) {
  for (std::uint32_t i = 0; i < unit.inherited_count; ++i) inner[i] = f[i];
  for (std::size_t i = 0; i < unit.parameters.size(); ++i) {
    const NodeId argument = code_->lists[call.list + i];
    if (nodes_[argument].is_described()) {
      inner[unit.parameters[i]] = MakeLazy(argument, f);
      continue;
    }
    try {
      inner[unit.parameters[i]] = Eval(argument, f);
    } catch (const EvalFailure&) {
      inner[unit.parameters[i]] = MakeLazy(argument, f);
    }
  }
}

namespace {

// What a unit's value depends on: no more than its arguments, the state at hand as well, or anything.
enum Purity : std::int8_t { kOfAnything = 0, kOfArguments = 1, kOfState = 2 };

// Of one unit, but for what it calls, which is added to `reached`.
Purity PurityOfBody(const Code& code, UnitId id, std::vector<UnitId>& reached) {
  const program::Unit& unit = code.units[id];
  if (unit.inherited_count != 0) return kOfAnything;
  Purity purity = kOfArguments;
  std::vector<NodeId> open{unit.body};
  while (!open.empty()) {
    const Node& node = code.node(open.back());
    open.pop_back();
    switch (node.op) {
      case Opcode::kVariable: purity = kOfState; break;
      case Opcode::kNextVariable:
      case Opcode::kUnchanged:
      case Opcode::kAssign:
      case Opcode::kAssignIn:
      case Opcode::kAssignSubset:
      case Opcode::kEnabled:
      case Opcode::kCompose:
      case Opcode::kCount: return kOfAnything;
      case Opcode::kModuleOperator:
        if (resolve::HasEffects(code.builtins[node.a])) return kOfAnything;
        break;
      case Opcode::kCall:
        if (std::find(reached.begin(), reached.end(), node.a) == reached.end()) reached.push_back(node.a);
        break;
      default: break;
    }
    program::ForEachChild(code, node, [&](NodeId child) { open.push_back(child); });
  }
  return purity;
}

}  // namespace

// Does a unit's value depend on its arguments alone? So must be all that it may call, itself among them.
bool Machine::IsPure(UnitId id) {
  std::vector<std::int8_t>& known = now_.compiled->is_pure;
  if (known.empty()) known.assign(code_->units.size(), kNotLooked);
  if (known[id] != kNotLooked) return known[id] == kOfArguments;
  std::vector<UnitId> reached{id};
  Purity purity = code_->units[id].parameters.size() <= CallMemory::kArgumentsMax ? kOfArguments : kOfAnything;
  for (std::size_t i = 0; purity != kOfAnything && i < reached.size(); ++i) {
    const Purity found = PurityOfBody(*code_, reached[i], reached);
    if (found != kOfArguments) purity = found;
  }
  known[id] = purity;
  return purity == kOfArguments;
}

Value Machine::EvalCall(NodeId id, const Node& node, Value* f) {
  const program::Unit& unit = code_->units[node.a];
  const CallScope scope(*this, id, unit.name);
  const std::size_t caller_size = frame_size_;
  const FrameScope frame(*this, unit.frame_size);
  frame_size_ = caller_size;
  PassArguments(unit, node, f, frame.get());
  frame_size_ = unit.frame_size;
  const auto evaluate = [&] {
    try {
      return Eval(unit.body, frame.get());
    } catch (EvalFailure& failure) {
      AddErrorFrame(failure.error, id, frame.get());
      throw;
    }
  };
  if (!IsPure(node.a)) {
    // A function of the state without parameters is made once for all who apply it to the state; one that is given by a
    // rule remembers the values that it had.
    const bool is_of_state = unit.parameters.empty() && now_.compiled->is_pure[node.a] == kOfState;
    if (!is_of_state) return evaluate();
    const auto place = reinterpret_cast<std::uintptr_t>(&unit);
    SharedValue& known = memory_.shared[MixHash(now_.generation, place) >> (64 - kSharedBits)];
    const Value name = Value::Int(static_cast<std::int64_t>(place));
    if (known.generation == now_.generation && !known.definition.is_valid() && known.arguments[0].is_same_object(name))
      return known.value;
    Value value = evaluate();
    known = {now_.generation, DefinitionId{}, {name, Value()}, value};
    return value;
  }
  CallMemory::Question question{now_.compiled, node.a, {}, 0, 0};
  for (const SlotId slot : unit.parameters) {
    if (frame.get()[slot].is_lazy()) return evaluate();
    question.Add(frame.get()[slot]);
  }
  // What is known was found so many operators deep: where that would be too deep, the error is met.
  if (const CallMemory::Entry* known = memory_.calls.Find(question);
      known != nullptr && now_.depth + known->depth < options_.limits.depth_max) {
    deepest_ = std::max(deepest_, now_.depth + known->depth);
    return known->value;
  }
  const std::size_t outer_deepest = deepest_;
  deepest_ = now_.depth;
  Value value = evaluate();
  if (!value.is_lazy()) memory_.calls.Keep(std::move(question), value, deepest_ - now_.depth);
  deepest_ = std::max(outer_deepest, deepest_);
  return value;
}

}  // namespace kelpie::eval
