#include "checker/eval/action/conjunct_explainer.h"

#include <algorithm>
#include <utility>

#include "checker/eval/action/formula_instance.h"
#include "checker/eval/action/part_collector.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/scoped_value.h"

namespace kelpie::eval {

namespace {

bool HasFalseGuards(Interpreter& in, NodeId id, Value* f);

// Visits the first false guard of each disjunct of an action, and returns whether every disjunct has one.
// An \E that changes the state counts as one guard, which is false if each binding has false guards.
bool VisitFalseGuards(Interpreter& in, NodeId id, Value* f, FunctionRef<bool(NodeId)> visit) {
  const Node& node = in.node(id);
  const auto is_disabled = [&](NodeId part) { return VisitFalseGuards(in, part, f, visit); };
  if (!node.is_step()) return !in.Test(id, f) && visit(id);
  if (node.op == Opcode::kCount) return is_disabled(node.a);
  if (node.op == Opcode::kInline) return in.InCall(node, f, is_disabled);
  if (node.op == Opcode::kExists)
    return ForEachBinding(in, in.code().bound(node), f, id, [&] { return HasFalseGuards(in, node.a, f); }) && visit(id);
  if (node.op == Opcode::kIf && !in.node(node.a).is_step()) return is_disabled(BranchOf(in, id, f));
  if (node.op == Opcode::kOr) return std::ranges::all_of(in.code().list(node), is_disabled);
  return node.op == Opcode::kAnd && std::ranges::any_of(in.code().list(node), is_disabled);
}

bool HasFalseGuards(Interpreter& in, NodeId id, Value* f) {
  return VisitFalseGuards(in, id, f, [](NodeId) { return true; });
}

// How far a false formula, or an action with false guards, gets through its conjuncts: from 0 to below 1.
double ProgressOf(Interpreter& in, NodeId id, Value* f) {
  const Node& node = in.node(id);
  if (node.op == Opcode::kCount) return ProgressOf(in, node.a, f);
  if (node.op == Opcode::kInline) return in.InCall(node, f, [&](NodeId body) { return ProgressOf(in, body, f); });
  if (node.op == Opcode::kOr && node.is_step()) {
    double best = 0;
    for (const NodeId operand : in.code().list(node)) best = std::max(best, ProgressOf(in, operand, f));
    return best;
  }
  double held = 0;
  double count = 0;
  if (node.op == Opcode::kForAll) {
    ForEachBinding(in, in.code().bound(node), f, id, [&] {
      held += in.Test(node.a, f) ? 1 : 0;
      ++count;
      return true;
    });
  }
  for (const NodeId operand : node.op == Opcode::kAnd ? in.code().list(node) : std::span<const NodeId>()) {
    if (HasFalseGuards(in, operand, f)) return (held + ProgressOf(in, operand, f)) / node.list_size;
    ++held;
  }
  return count > 0 ? held / count : 0;
}

// Binds the names of a false \E so that its body gets furthest, and calls `explain`. It does not if no binding stands
// out, because an arbitrary element of the state would mislead. For the same reason it explains both of two
// elements of the state that get equally far.
void VisitNearestBinding(Interpreter& in, NodeId id, Value* f, FunctionRef<void()> explain) {
  constexpr std::ptrdiff_t kTiesMax = 2;
  const Node& node = in.node(id);
  const auto is_constant = [&](const Binder& binder) {
    return in.program().expr(in.node(binder.set).origin).level == resolve::Level::kConstant;
  };
  try {
    std::vector<double> progress;
    ForEachBinding(in, in.code().bound(node), f, id, [&] {
      progress.push_back(ProgressOf(in, node.a, f));
      return true;
    });
    const auto best = std::ranges::max_element(progress);
    if (best == progress.end() || *best == 0) return;
    std::ptrdiff_t left =
        std::ranges::all_of(in.code().bound(node), is_constant) ? 1 : std::ranges::count(progress, *best);
    if (left > kTiesMax) return;
    auto own = progress.begin();
    ForEachBinding(in, in.code().bound(node), f, id, [&] {
      if (*own++ != *best) return true;
      explain();
      return --left > 0;
    });
  } catch (const EvalFailure&) {
    // The formula goes without a binding.
  }
}

// The parts of a body lack a bound name that only an inner quantifier uses.
void AddBoundNames(Interpreter& in, const Node& quantifier, const Value* f, std::vector<ConjunctValue::Part>& parts) {
  for (const Binder& binder : in.code().bound(quantifier)) {
    for (std::size_t i = 0; i < binder.locals.size(); ++i) {
      const Value& value = f[binder.slots[i]];
      const auto is_use = [&](const resolve::Expr& e) {
        return e.kind == resolve::ExprKind::kLocal && e.local == binder.locals[i];
      };
      const auto shows_it = [&](const ConjunctValue::Part& part) { return part.is_local && Same(part.value, value); };
      if (value.is_lazy() || std::ranges::any_of(parts, shows_it)) continue;
      if (const auto use = std::ranges::find_if(in.spec().exprs, is_use); use != in.spec().exprs.end())
        parts.push_back({.span = use->span, .value = value, .is_local = true});
    }
  }
}

// Adds the computed sides of a comparison of sets, if the collections are too large for a reader to compute them.
void AddSides(Interpreter& in, const Node& node, Value* f, std::vector<ConjunctValue::Part>& parts) {
  constexpr std::size_t kPlainSizeMax = 5;
  const auto is_large = [](const ConjunctValue::Part& part) {
    return !part.value.is_scalar() && part.value.size() > kPlainSizeMax;
  };
  if ((node.op != Opcode::kEqual && node.op != Opcode::kSubsetEq) || node.has_effects() ||
      std::ranges::none_of(parts, is_large))
    return;
  const resolve::Expr& whole = in.program().expr(node.origin);
  for (std::size_t i = 0; i < 2 && whole.operands.size() == 2; ++i) {
    const resolve::Expr& e = in.program().expr(whole.operands[i]);
    const NodeId side = i == 0 ? node.a : node.b;
    // A superset need not be enumerable.
    const bool is_superset = i == 1 && node.op == Opcode::kSubsetEq &&
                             (e.level == resolve::Level::kConstant || in.node(side).is_described());
    if (is_superset || in.node(side).origin != whole.operands[i] ||
        std::ranges::count(parts, e.span, &ConjunctValue::Part::span) > 0)
      continue;
    try {
      if (Value value = in.Finite(side, f); value.is_set())
        parts.push_back({.span = e.span, .value = std::move(value)});
    } catch (const EvalFailure&) {
      // A side without a value is left out.
    }
  }
}

}  // namespace

NodeId AssertedCondition(const Interpreter& in, NodeId id) {
  const Node& node = in.node(id);
  if (node.op == Opcode::kCount) return AssertedCondition(in, node.a);
  const bool is_assert = node.op == Opcode::kModuleOperator && in.code().builtins[node.a] == resolve::Builtin::kAssert;
  return is_assert ? in.code().list(node).front() : kNoNode;
}

void ConjunctExplainer::Describe(NodeId id, Value* f) {
  conjunct_.expr = in_.node(id).origin;
  if (conjunct_.truth == ConjunctValue::Truth::kFalse) conjunct_.instance = CaptureFormula(in_, id, f);
  conjunct_.parts =
      conjunct_.truth == ConjunctValue::Truth::kFalse ? Explain(id, f, false) : CollectParts(in_, id, f, nullptr);
}

// The values of a formula that has no further cause are followed into the operators that it applies.
std::vector<ConjunctValue::Part> ConjunctExplainer::Explain(NodeId id, Value* f, bool truth) {
  const std::size_t count = conjunct_.causes.size();
  const Node& node = in_.node(id);
  const bool is_false_exists = node.op == Opcode::kExists && !truth;
  try {
    if (!node.is_step()) {
      Follow(id, f, truth);
    } else if (is_false_exists && is_in_enabled_) {
      AddNearestBinding(id, f);
    }
  } catch (const EvalFailure&) {
    // The causes that were found so far are still right.
  }
  if (conjunct_.causes.size() == count) {
    if (is_false_exists && !node.is_step()) AddNearestBinding(id, f);
    std::vector<ConjunctValue::Part> parts = CollectParts(in_, id, f, [&](NodeId choice) { AddConditions(choice, f); });
    if (!truth) AddSides(in_, node, f, parts);
    return parts;
  }
  std::vector<ConjunctValue::Part> parts = CollectParts(in_, id, f, nullptr);
  AddPathsOfSets(id, f, parts);
  return parts;
}

void ConjunctExplainer::AddNearestBinding(NodeId id, Value* f) {
  const Node& node = in_.node(id);
  VisitNearestBinding(in_, id, f, [&] {
    const std::size_t index = conjunct_.causes.size();
    if (node.is_step() ? AddFalseGuards(node.a, f) : AddCause(node.a, f, false, Cause::Role::kOperand))
      AddBoundNames(in_, node, f, conjunct_.causes[index].parts);
  });
}

void ConjunctExplainer::AddPathsOfSets(NodeId id, Value* f, std::vector<ConjunctValue::Part>& parts) {
  const Node& node = in_.node(id);
  const bool is_let = node.op == Opcode::kInline && !in_.code().calls[node.b].definition.is_valid();
  if (node.op == Opcode::kNot || node.op == Opcode::kCount || is_let) return AddPathsOfSets(node.a, f, parts);
  if (node.op != Opcode::kForAll && node.op != Opcode::kExists) return;
  for (const Binder& binder : in_.code().bound(node)) {
    if (binder.set == kNoNode) continue;
    for (ConjunctValue::Part& part : CollectParts(in_, binder.set, f, [](NodeId) {})) {
      const auto is_same = [&](const ConjunctValue::Part& other) {
        return other.variable == part.variable && std::ranges::equal(other.path, part.path, ValueSame());
      };
      if (!part.variable.empty() && std::ranges::none_of(parts, is_same)) parts.push_back(std::move(part));
    }
  }
}

bool ConjunctExplainer::AddEnclosing(NodeId action, NodeId id, Value* f) {
  const Node& node = in_.node(action);
  // A child has a smaller id than its parent.
  if (action <= id || !node.is_step() || node.op == Opcode::kMemo) return action == id;
  bool is_inside = false;
  program::ForEachChild(in_.code(), node, [&](NodeId child) { is_inside = is_inside || AddEnclosing(child, id, f); });
  if (!is_inside || node.op != Opcode::kExists) return is_inside;
  const auto is_read = [&](SlotId slot) { return std::ranges::binary_search(in_.CapturedSlots(id), slot); };
  const auto binds_name = [&](const Binder& binder) { return std::ranges::any_of(binder.slots, is_read); };
  if (std::ranges::none_of(in_.code().bound(node), binds_name)) return true;
  Cause cause{node.origin, {}, in_.SpanOf(action), false, Cause::Role::kBinding};
  AddPathsOfSets(action, f, cause.parts);
  if (!cause.parts.empty()) cause.instance = CaptureFormula(in_, action, f);
  if (!cause.instance) return true;
  std::ranges::fill(cause.instance->after, Value::Unset());
  conjunct_.enclosing.push_back(std::move(cause));
  return true;
}

bool ConjunctExplainer::AddCause(NodeId id, Value* f, bool truth, Cause::Role role) {
  if (is_full()) return false;
  const std::size_t index = conjunct_.causes.size();
  conjunct_.causes.push_back(
      {in_.node(id).origin, {}, in_.SpanOf(id), truth, role, depth_, CaptureFormula(in_, id, f)});
  const ScopedValue depth(depth_, static_cast<std::uint8_t>(depth_ + (role == Cause::Role::kReason ? 0 : 1)));
  std::vector<ConjunctValue::Part> parts = Explain(id, f, truth);
  conjunct_.causes[index].parts = std::move(parts);
  return true;
}

bool ConjunctExplainer::AddFalseGuards(NodeId action, Value* f) {
  // The primes of the action do not mean the step around the ENABLED.
  const ScopedValue<Value*> next(in_.now().next, nullptr);
  const ScopedValue inside(is_in_enabled_, true);
  return VisitFalseGuards(in_, action, f,
                          [&](NodeId guard) { return AddCause(guard, f, false, Cause::Role::kOperand); });
}

void ConjunctExplainer::AddConditions(NodeId choice, Value* f) {
  const Node& node = in_.node(choice);
  try {
    if (node.op != Opcode::kCase) {
      AddCause(node.a, f, in_.Test(node.a, f), node.op == Opcode::kIf ? Cause::Role::kIf : Cause::Role::kPremise);
      return;
    }
    // The guard of the arm that is taken, or else all guards.
    const auto arms = in_.code().list(node);
    const NodeId taken = in_.CaseArm(choice, node, f);
    for (std::size_t i = 0; i < arms.size(); i += 2) {
      if (taken == arms[i + 1] || taken == node.a) AddCause(arms[i], f, taken != node.a, Cause::Role::kCase);
    }
  } catch (const EvalFailure&) {
    // A condition without a value is left out.
  }
}

bool ConjunctExplainer::HasInnerFormula(NodeId id) const {
  const Node& node = in_.node(id);
  switch (node.op) {
    case Opcode::kCount:
    case Opcode::kNot: return HasInnerFormula(node.a);
    case Opcode::kAnd:
    case Opcode::kOr:
      return std::ranges::any_of(in_.code().list(node), [&](NodeId operand) { return HasInnerFormula(operand); });
    case Opcode::kImplies: return HasInnerFormula(node.a) || HasInnerFormula(node.b);
    case Opcode::kInline:
    case Opcode::kCall:
    case Opcode::kMemo:
    case Opcode::kForAll:
    case Opcode::kExists:
    case Opcode::kIf:
    case Opcode::kCase: return true;
    default: return false;
  }
}

bool ConjunctExplainer::FollowJunction(const Node& node, Value* f, bool truth) {
  const auto operands = in_.code().list(node);
  if ((node.op == Opcode::kOr) == truth) {
    const auto first = std::ranges::find_if(operands, [&](NodeId operand) { return in_.Test(operand, f) == truth; });
    return first != operands.end() && AddCause(*first, f, truth);
  }
  if (!HasInnerFormula(in_.IdOf(node)) || conjunct_.causes.size() + 2 * operands.size() > ConjunctValue::kCausesMax)
    return false;
  for (const NodeId operand : operands) AddCause(operand, f, truth, Cause::Role::kOperand);
  return true;
}

bool ConjunctExplainer::FollowImplication(NodeId id, Value* f, bool truth) {
  const Node& node = in_.node(id);
  if (!in_.Test(node.a, f)) return AddCause(node.a, f, false);
  AddCause(node.b, f, truth);
  if (HasInnerFormula(node.a)) AddConditions(id, f);
  return true;
}

// A body that only holds another formula gets no line of its own.
bool ConjunctExplainer::FollowBody(const Node& name, NodeId body, Value* f, bool truth) {
  while (in_.node(body).op == Opcode::kCount) body = in_.node(body).a;
  const Node& inner = in_.node(body);
  if (inner.origin == name.origin || in_.program().expr(name.origin).kind == resolve::ExprKind::kLet)
    return Follow(body, f, truth);
  const bool only_holds_others = inner.op == Opcode::kAnd || inner.op == Opcode::kInline;
  return (only_holds_others && Follow(body, f, truth)) || AddCause(body, f, truth);
}

bool ConjunctExplainer::FollowCall(const Node& call, Value* f, bool truth) {
  const program::Unit& unit = in_.code().units[call.a];
  const Interpreter::CallScope scope(in_, in_.IdOf(call), unit.name);
  const std::size_t caller_size = in_.frame_size();
  const Interpreter::FrameScope frame(in_, unit.frame_size);
  in_.set_frame_size(caller_size);
  in_.PassArguments(unit, call, f, frame.get());
  in_.set_frame_size(unit.frame_size);
  return FollowBody(call, unit.body, frame.get(), truth);
}

bool ConjunctExplainer::Follow(NodeId id, Value* f, bool truth) {
  const Node& node = in_.node(id);
  if (is_full()) return false;
  switch (node.op) {
    case Opcode::kCount: return Follow(node.a, f, truth);
    case Opcode::kNot: return Follow(node.a, f, !truth);
    case Opcode::kAnd:
    case Opcode::kOr: return FollowJunction(node, f, truth);
    case Opcode::kImplies: return FollowImplication(id, f, truth);
    case Opcode::kEnabled: return !truth && node.b == 0 && AddFalseGuards(node.a, f);
    case Opcode::kForAll:
    case Opcode::kExists: {
      if ((node.op == Opcode::kExists) != truth) return false;
      bool has_witness = false;
      const std::size_t index = conjunct_.causes.size();
      ForEachBinding(in_, in_.code().bound(node), f, id, [&] {
        has_witness = in_.Test(node.a, f) == truth && AddCause(node.a, f, truth);
        if (has_witness) AddBoundNames(in_, node, f, conjunct_.causes[index].parts);
        return !has_witness;
      });
      return has_witness;
    }
    case Opcode::kIf:
    case Opcode::kCase: {
      if (!IsWrittenChoice(in_, node)) return false;
      AddCause(BranchOf(in_, id, f), f, truth);
      AddConditions(id, f);
      return true;
    }
    case Opcode::kMemo: return FollowBody(node, node.b, f, truth);
    case Opcode::kInline:
      for (const SlotId slot : in_.code().calls[node.b].memo_slots) f[slot] = Value::Unset();
      return FollowBody(node, node.a, f, truth);
    case Opcode::kCall: return FollowCall(node, f, truth);
    case Opcode::kModuleOperator: {
      const NodeId condition = AssertedCondition(in_, id);
      return !truth && condition != kNoNode && AddCause(condition, f, false);
    }
    default: return false;
  }
}

}  // namespace kelpie::eval
