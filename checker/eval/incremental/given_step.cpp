// The truth of a formula about a step that is there, such as the next-state relation of what a specification refines.
//
// Most such formulas are true, by one disjunct and one value of each \E. That one is looked for where the step points
// (frame_conditions.h, step_clues.h). Only where it is not found is the formula evaluated in text order.
#include <algorithm>

#include "checker/eval/analysis/code_places.h"
#include "checker/eval/incremental/step_clues.h"
#include "checker/eval/scopes.h"

namespace kelpie::eval {

// Goes only through what makes the formula truer by being true: so what it finds true, is.
class Machine::WitnessGuess {
 public:
  WitnessGuess(Machine& machine, const FrameConditions& conditions, Value* f)
      : machine_(machine), conditions_(conditions), f_(f) {}

  bool Finds(NodeId id) {
    const Node& node = machine_.nodes_[id];
    if ((conditions_.stays[id] & machine_.now_.changed) != 0) return false;
    if (!node.is_step()) return machine_.Test(id, f_);
    const auto finds = [this](NodeId part) { return Finds(part); };
    switch (node.op) {
      case Opcode::kAnd: return std::ranges::all_of(machine_.code_->list(node), finds);
      case Opcode::kOr: return std::ranges::any_of(machine_.code_->list(node), finds);
      case Opcode::kIf: return Finds(machine_.Test(node.a, f_) ? node.b : node.c);
      case Opcode::kImplies: return !machine_.Test(node.a, f_) || Finds(node.b);
      case Opcode::kSquare: return Finds(node.a) || machine_.Test(node.b, f_);
      case Opcode::kInline: return machine_.InCall(node, f_, finds);
      case Opcode::kExists: return FindsBinding(node, 0, 0);
      default: return machine_.Test(id, f_);
    }
  }

  // Were values left out? Else what it does not find is false.
  [[nodiscard]] bool has_guessed() const { return clues_.has_value(); }

 private:
  bool FindsBinding(const Node& node, std::size_t index, std::size_t slot) {
    if (index == node.c) return Finds(node.a);
    const Binder& binder = machine_.code_->bound(node)[index];
    if (binder.set == kNoNode) return false;
    const bool is_last_slot = binder.is_tuple || slot + 1 == binder.slots.size();
    const auto finds = [&](const Value& element) {
      machine_.Bind(binder, slot, element, f_);
      return is_last_slot ? FindsBinding(node, index + 1, 0) : FindsBinding(node, index, slot + 1);
    };
    const auto goes_on = [&](const Value& element) { return !finds(element); };
    if (IsOfSubsets(binder.set)) {
      return std::ranges::any_of(Clues().sets(), [&](const Value& set) { return IsIn(binder.set, set) && finds(set); });
    }
    const Node& set_node = machine_.nodes_[binder.set];
    if (set_node.is_described() || set_node.op == Opcode::kInterval) return !machine_.ForEach(binder.set, f_, goes_on);
    const Value set = machine_.Eval(binder.set, f_);
    if (!set.is_set() || set.size() < machine_.options_.large_min)
      return !machine_.ForEachValue(set, binder.set, goes_on);
    return std::ranges::any_of(Clues().elements(),
                               [&](const Value& clue) { return set.Contains(clue) && finds(clue); });
  }

  // SUBSET S, also without some of them.
  [[nodiscard]] bool IsOfSubsets(NodeId set) const {
    const Node& node = machine_.nodes_[machine_.DescriptionOf(set)];
    if (node.op == Opcode::kSetMinus) return IsOfSubsets(node.a);
    if (node.op == Opcode::kSetFilter) return IsOfSubsets(machine_.code_->bound(node)[0].set);
    return node.op == Opcode::kPowerSet;
  }

  // A clue may be of another kind altogether.
  bool IsIn(NodeId set, const Value& clue) {
    try {
      return machine_.Contains(set, f_, clue, set);
    } catch (const EvalFailure&) {
      return false;
    }
  }

  StepClues& Clues() {
    if (clues_) return *clues_;
    clues_.emplace();
    const Context& now = machine_.now_;
    const std::size_t variable_count = machine_.spec_.variables.size();
    for (std::size_t slot = 0; slot < variable_count; ++slot) clues_->Add(now.state[slot], now.next[slot]);
    for (std::size_t i = 0; i < conditions_.derived.size(); ++i) {
      if ((now.changed >> (variable_count + i) & 1U) == 0) continue;
      const Node& unchanged = machine_.nodes_[conditions_.derived[i]];
      const Value before = machine_.Eval(unchanged.a, f_);
      clues_->Add(before, machine_.Eval(unchanged.b, f_));
    }
    return *clues_;
  }

  Machine& machine_;
  const FrameConditions& conditions_;
  Value* f_;
  std::optional<StepClues> clues_;
};

// False says nothing.
bool Machine::IsFoundTrue(const FrameConditions& conditions, Value* f) {
  const NodeId formula = code_->units[0].body;
  const std::size_t variable_count = spec_.variables.size();
  try {
    now_.changed = ChangedVariables(now_.state, now_.next, variable_count);
    for (std::size_t i = 0; i < conditions.derived.size(); ++i) {
      if (!Test(conditions.derived[i], f)) now_.changed |= std::uint64_t{1} << (variable_count + i);
    }
    if (options_.follows_changes()) {
      WitnessGuess guess(*this, conditions, f);
      if (guess.Finds(formula)) return true;
      if (!guess.has_guessed()) return false;
    }
    return Test(formula, f);
  } catch (const EvalFailure&) {
    return false;  // met again in text order, unless that meets something else first
  }
}

bool Machine::HoldsOfStep(Entry& entry, ExprId formula, const State& state, const State& next) {
  Value* f = BeginEvaluation(entry, formula, &state, &next);
  std::optional<FrameConditions>& conditions = now_.compiled->frame_conditions;
  if (!conditions) conditions = FindFrameConditions(*code_, spec_.variables.size(), options_.follows_changes());
  if (!conditions->stays.empty()) {
    if (IsFoundTrue(*conditions, f)) return true;
    f = BeginEvaluation(entry, formula, &state, &next);
  }
  now_.changed = 0;
  return Test(code_->units[0].body, f);
}

}  // namespace kelpie::eval
