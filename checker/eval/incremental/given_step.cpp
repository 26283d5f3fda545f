#include "checker/eval/incremental/given_step.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "checker/eval/analysis/code_places.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/membership.h"
#include "checker/eval/incremental/step_clues.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

namespace {

// Goes only through what makes the formula truer by being true: so what it finds true, is.
class WitnessGuess {
 public:
  WitnessGuess(Interpreter& in, const FrameConditions& conditions, Value* f)
      : in_(in), conditions_(conditions), f_(f) {}

  bool Finds(NodeId id) {
    const Node& node = in_.node(id);
    if ((conditions_.stays[id] & in_.now().changed) != 0) return false;
    if (!node.is_step()) return in_.Test(id, f_);
    const auto finds = [this](NodeId part) { return Finds(part); };
    switch (node.op) {
      case Opcode::kAnd: return std::ranges::all_of(in_.code().list(node), finds);
      case Opcode::kOr: return std::ranges::any_of(in_.code().list(node), finds);
      case Opcode::kIf: return Finds(in_.Test(node.a, f_) ? node.b : node.c);
      case Opcode::kImplies: return !in_.Test(node.a, f_) || Finds(node.b);
      case Opcode::kSquare: return Finds(node.a) || in_.Test(node.b, f_);
      case Opcode::kInline: return in_.InCall(node, f_, finds);
      case Opcode::kExists: return FindsBinding(node, 0, 0);
      default: return in_.Test(id, f_);
    }
  }

  // Were values left out? Else what it does not find is false.
  [[nodiscard]] bool has_guessed() const { return clues_.has_value(); }

 private:
  bool FindsBinding(const Node& node, std::size_t index, std::size_t slot) {
    if (index == node.c) return Finds(node.a);
    const Binder& binder = in_.code().bound(node)[index];
    if (binder.set == kNoNode) return false;
    const bool is_last_slot = binder.is_tuple || slot + 1 == binder.slots.size();
    const auto finds = [&](const Value& element) {
      in_.Bind(binder, slot, element, f_);
      return is_last_slot ? FindsBinding(node, index + 1, 0) : FindsBinding(node, index, slot + 1);
    };
    const auto goes_on = [&](const Value& element) { return !finds(element); };
    if (IsOfSubsets(binder.set)) {
      return std::ranges::any_of(Clues().sets(), [&](const Value& set) { return IsIn(binder.set, set) && finds(set); });
    }
    const Node& set_node = in_.node(binder.set);
    if (set_node.is_described() || set_node.op == Opcode::kInterval) return !ForEach(in_, binder.set, f_, goes_on);
    const Value set = in_.Eval(binder.set, f_);
    if (!set.is_set() || set.size() < in_.options().large_min) return !ForEachValue(in_, set, binder.set, goes_on);
    return std::ranges::any_of(Clues().elements(),
                               [&](const Value& clue) { return set.Contains(clue) && finds(clue); });
  }

  // SUBSET S, also without some of them.
  [[nodiscard]] bool IsOfSubsets(NodeId set) const {
    const Node& node = in_.node(DescriptionOf(in_, set));
    if (node.op == Opcode::kSetMinus) return IsOfSubsets(node.a);
    if (node.op == Opcode::kSetFilter) return IsOfSubsets(in_.code().bound(node)[0].set);
    return node.op == Opcode::kPowerSet;
  }

  // A clue may be of another kind altogether.
  bool IsIn(NodeId set, const Value& clue) {
    try {
      return Contains(in_, set, f_, clue, set);
    } catch (const EvalFailure&) {
      return false;
    }
  }

  StepClues& Clues() {
    if (clues_) return *clues_;
    clues_.emplace();
    const Context& now = in_.now();
    const std::size_t variable_count = in_.spec().variables.size();
    for (std::size_t slot = 0; slot < variable_count; ++slot) clues_->Add(now.state[slot], now.next[slot]);
    for (std::size_t i = 0; i < conditions_.derived.size(); ++i) {
      if ((now.changed >> (variable_count + i) & 1U) == 0) continue;
      const Node& unchanged = in_.node(conditions_.derived[i]);
      const Value before = in_.Eval(unchanged.a, f_);
      clues_->Add(before, in_.Eval(unchanged.b, f_));
    }
    return *clues_;
  }

  Interpreter& in_;
  const FrameConditions& conditions_;
  Value* f_;
  std::optional<StepClues> clues_;
};

// False says nothing.
bool IsFoundTrue(Interpreter& in, const FrameConditions& conditions, Value* f) {
  const NodeId formula = in.code().units[0].body;
  const std::size_t variable_count = in.spec().variables.size();
  try {
    in.now().changed = ChangedVariables(in.now().state, in.now().next, variable_count);
    for (std::size_t i = 0; i < conditions.derived.size(); ++i) {
      if (!in.Test(conditions.derived[i], f)) in.now().changed |= std::uint64_t{1} << (variable_count + i);
    }
    if (in.options().follows_changes()) {
      WitnessGuess guess(in, conditions, f);
      if (guess.Finds(formula)) return true;
      if (!guess.has_guessed()) return false;
    }
    return in.Test(formula, f);
  } catch (const EvalFailure&) {
    return false;  // met again in text order, unless that meets something else first
  }
}

// The same expression, or the same definition applied: `_vars` of two properties.
bool SameSubscript(const Interpreter& in, ExprId a, ExprId b) {
  if (a == b) return true;
  const resolve::Expr& x = in.program().expr(a);
  const resolve::Expr& y = in.program().expr(b);
  return x.kind == resolve::ExprKind::kApply && y.kind == resolve::ExprKind::kApply && x.operands.empty() &&
         y.operands.empty() && x.definition == y.definition;
}

// Is the state function's value in `next` another one than in `state`?
bool IsChanged(Interpreter& in, ExprId subscript, const State& state, const State& next) {
  const resolve::Expr& e = in.program().expr(subscript);
  if (e.kind == resolve::ExprKind::kTuple) {
    return std::ranges::any_of(e.operands, [&](ExprId part) { return IsChanged(in, part, state, next); });
  }
  if (e.kind == resolve::ExprKind::kVariable) {
    const Value& before = state[e.variable.index];
    const Value& after = next[e.variable.index];
    if (before.is_same_object(after)) return false;
    const std::optional<bool> equal = Equal(before, after);
    if (!equal) {
      in.FailAt(ErrorKind::kIncomparable, "cannot compare " + ToString(before) + " with " + ToString(after), e.span,
                "values of different kinds are neither equal nor different in TLA+");
    }
    return !*equal;
  }
  if (e.kind == resolve::ExprKind::kApply && e.operands.empty() &&
      !in.program().overrides.contains(e.definition.index)) {
    // A function or a filter is asked for by its name, under which it is remembered.
    const ExprId body = in.spec().definition(e.definition).body;
    const resolve::ExprKind kind = in.program().expr(body).kind;
    if (kind != resolve::ExprKind::kFunction && kind != resolve::ExprKind::kSetFilter)
      return IsChanged(in, body, state, next);
  }
  const Result<Value> before = in.Evaluate(subscript, &state, nullptr);
  if (!before.ok()) throw EvalFailure{before.error()};
  const Result<Value> after = in.Evaluate(subscript, &next, nullptr);
  if (!after.ok()) throw EvalFailure{after.error()};
  const std::optional<bool> equal = Equal(before.value(), after.value());
  if (!equal) {
    in.FailAt(ErrorKind::kIncomparable,
              "cannot compare " + ToString(before.value()) + " with " + ToString(after.value()), e.span);
  }
  return !*equal;
}

}  // namespace

bool HoldsOfStep(Interpreter& in, Interpreter::Entry& entry, ExprId formula, const State& state, const State& next) {
  Value* f = in.BeginEvaluation(entry, formula, &state, &next);
  std::optional<FrameConditions>& conditions = in.now().compiled->frame_conditions;
  if (!conditions)
    conditions = FindFrameConditions(in.code(), in.spec().variables.size(), in.options().follows_changes());
  if (!conditions->stays.empty()) {
    if (IsFoundTrue(in, *conditions, f)) return true;
    f = in.BeginEvaluation(entry, formula, &state, &next);
  }
  in.now().changed = 0;
  return in.Test(in.code().units[0].body, f);
}

Result<std::optional<std::size_t>> FirstBroken(Interpreter& in, std::span<const program::ActionProperty> properties,
                                               const State& state, const State& next) {
  Interpreter::Entry entry(in);
  try {
    bool is_changed = false;
    for (std::size_t i = 0; i < properties.size(); ++i) {
      const program::ActionProperty& property = properties[i];
      // Properties usually have one subscript in common: all variables.
      const bool is_known = i > 0 && SameSubscript(in, properties[i - 1].subscript, property.subscript);
      if (!is_known) is_changed = IsChanged(in, property.subscript, state, next);
      if (!is_changed) continue;
      if (!HoldsOfStep(in, entry, property.action, state, next)) return std::optional<std::size_t>(i);
    }
    return std::optional<std::size_t>();
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

}  // namespace kelpie::eval
