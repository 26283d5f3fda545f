#include "checker/observe/audit/comparison_counter.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace kelpie::observe {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprKind;

// One evaluation of a branch.
class ComparisonCounter::Walk {
 public:
  // Without a frame every guard is undecided and every field is present.
  Walk(ComparisonCounter& counter, const eval::State* frame, const eval::State* before, const eval::State* after)
      : counter_(counter), frame_(frame), before_(before), after_(after) {}

  void Run(const BranchPlan& plan, Basis& found) {
    has_bound_values_ = before_ != nullptr && plan.steps.back().late_goals.empty();
    for (const ExprId leaf : plan.leaves) {
      if (std::ranges::count(plan.actions, leaf) > 0) continue;
      Visit({leaf}, {.is_formula = true, .is_asserted = std::ranges::count(plan.tests, leaf) == 0});
    }
    LinkBoundVariables();
    for (const Operands& comparison : comparisons_) {
      if (!IsOfLine(comparison) && !comparison.has_constant) continue;
      for (const std::uint32_t slot : comparison.state) found.variables.insert(NameOf(slot));
    }
    const Program& module = counter_.states_.module();
    for (const ExprId action : plan.actions) {
      const Expr& e = module.expr(action);
      for (std::size_t i = 0; e.kind == ExprKind::kApply && i < e.operands.size(); ++i) {
        const Operands argument = Visit({e.operands[i]}, {});
        const resolve::Definition& definition = module.spec->definition(e.definition);
        if (IsOfLine(argument) && !argument.lacks_field)
          found.arguments[definition.name].insert(definition.parameters[i].name);
      }
    }
  }

 private:
  using Term = FormulaInspector::Term;
  static constexpr std::size_t kVisitsMax = 20'000;  // beyond either limit a part of a formula is not looked into
  static constexpr std::size_t kDepthMax = 200;

  // What a value is computed from.
  struct Operands {
    std::set<std::uint32_t> state;
    std::set<std::uint32_t> bound;  // variables of \E
    bool has_line_value = false;
    bool lacks_field = false;
    bool has_constant = false;  // of a comparison: one side of an equation that the rule asserts

    void Add(const Operands& more) {
      state.insert(more.state.begin(), more.state.end());
      bound.insert(more.bound.begin(), more.bound.end());
      has_line_value = has_line_value || more.has_line_value;
      lacks_field = lacks_field || more.lacks_field;
    }
  };
  struct Context {
    bool is_formula = false;   // only connectives and quantifiers stand above it; otherwise it is a part of a value
    bool is_asserted = false;  // the rule says that it is true
    bool is_in_enabled = false;
    bool is_unbound = false;  // the variable of a quantifier around it has no value
    std::size_t depth = 0;

    [[nodiscard]] Context Unasserted() const { return {is_formula, false, is_in_enabled, is_unbound, depth}; }
    [[nodiscard]] Context OfValue() const { return {false, false, is_in_enabled, is_unbound, depth}; }
  };

  [[nodiscard]] const std::string& NameOf(std::uint32_t slot) const {
    return counter_.states_.module().spec->variables[slot].name;
  }
  [[nodiscard]] const Program& program() const {
    return counter_.inspector_ ? counter_.inspector_->program() : counter_.states_.module();
  }
  const Uses& UsesOf(ExprId id) {
    return (counter_.inspected_uses_ ? *counter_.inspected_uses_ : counter_.states_.uses()).Of(id);
  }
  FormulaInspector& Inspector() {
    if (!counter_.inspector_) {
      counter_.inspector_ = counter_.states_.MakeInspector();
      counter_.inspected_uses_.emplace(counter_.states_.uses(), counter_.inspector_->program());
    }
    if (frame_ != nullptr && !std::exchange(has_set_states_, true))
      counter_.inspector_->SetStates(before_ != nullptr ? *before_ : *frame_, after_ != nullptr ? *after_ : *frame_);
    return *counter_.inspector_;
  }

  [[nodiscard]] bool IsOfLine(const Operands& operands) const {
    return operands.has_line_value ||
           std::ranges::any_of(operands.bound, [&](std::uint32_t slot) { return linked_.contains(slot); });
  }

  void LinkBoundVariables() {
    for (std::size_t count = SIZE_MAX; std::exchange(count, linked_.size()) != linked_.size();) {
      for (const Operands& comparison : comparisons_) {
        if (IsOfLine(comparison)) linked_.insert(comparison.bound.begin(), comparison.bound.end());
      }
    }
  }

  // All that the text of an expression reads.
  [[nodiscard]] Operands OperandsOf(const Uses& uses) const {
    const auto is_present = [&](const FieldPath& field) {
      return frame_ == nullptr || field.In(counter_.states_.EventOf(*frame_)) != nullptr;
    };
    Operands all{uses.state, {}};
    all.lacks_field = !uses.fields.empty() && !uses.reads_whole_event && std::ranges::none_of(uses.fields, is_present);
    all.has_line_value = (uses.reads_event && !all.lacks_field) || !uses.own.empty() || !uses.own_primed.empty();
    for (const std::uint32_t slot : uses.bound) {
      const auto binding = bindings_.find(slot);
      all.Add(binding != bindings_.end() ? binding->second : Operands{{}, {slot}});
    }
    return all;
  }

  [[nodiscard]] bool CanAddNothing(const Uses& uses) const {
    const Operands all = OperandsOf(uses);
    return all.bound.empty() && std::ranges::all_of(all.state, [&](std::uint32_t slot) {
             return counter_.basis_.variables.contains(NameOf(slot));
           });
  }

  std::optional<eval::Value> ValueOf(Term term, const Context& context) {
    const Uses& uses = UsesOf(term.id);
    if (frame_ == nullptr || context.is_unbound || !uses.own_primed.empty() || (uses.primes && context.is_in_enabled))
      return std::nullopt;
    const auto has_value = [&](std::uint32_t slot) { return has_bound_values_ || bindings_.contains(slot); };
    const bool has_states = before_ != nullptr && (after_ != nullptr || !(uses.primes || term.is_primed));
    const bool has_values = (has_states || !uses.reads_state()) && std::ranges::all_of(uses.bound, has_value);
    return has_values ? Inspector().ValueOf(term) : std::nullopt;
  }

  std::optional<bool> TruthOf(Term term, const Context& context) {
    const std::optional<eval::Value> value = ValueOf(term, context);
    return value && value->is_bool() ? std::optional(value->as_bool()) : std::nullopt;
  }

  // Notes the comparisons in a formula, and returns the operands of a value.
  Operands Visit(Term term, Context context) {
    const Uses& uses = UsesOf(term.id);
    const bool may_meet_line = uses.reads_event || !uses.bound.empty() || !uses.own.empty() || !uses.own_primed.empty();
    const Expr e = program().expr(term.id);
    context.is_asserted = context.is_asserted && (!e.span.is_known() || counter_.states_.uses().IsOwnText(e.span));
    if (context.is_formula && ((!may_meet_line && !context.is_asserted) || CanAddNothing(uses))) return {};
    const bool has_action = uses.has_enabled || (context.is_in_enabled && uses.primes);
    if (!context.is_formula && (uses.path || (!may_meet_line && !has_action))) return OperandsOf(uses);
    if (++visit_count_ > kVisitsMax || ++context.depth > kDepthMax) return Conclude(OperandsOf(uses), context);
    switch (e.kind) {
      case ExprKind::kAnd:
      case ExprKind::kOr: return VisitJunction(term, e, context);
      case ExprKind::kIf: return VisitArms(term, {{e.operands[0], e.operands[1]}, {{}, e.operands[2]}}, context);
      case ExprKind::kCase: return VisitArms(term, e.arms, context);
      case ExprKind::kLabel: return Visit(term.With(e.operands[0]), context);
      case ExprKind::kLet: return Visit(term.With(Inspector().Expand(term.id)), context);
      case ExprKind::kPrime: return context.is_in_enabled ? Operands() : Visit({e.operands[0], true}, context);
      case ExprKind::kUnchanged: return context.is_in_enabled || context.is_formula ? Operands() : OperandsOf(uses);
      case ExprKind::kEnabled:
        context.is_in_enabled = true;
        return Visit(term.With(e.operands[0]), context.Unasserted());
      case ExprKind::kAngleAction:
        if (!context.is_in_enabled) break;
        return Visit(term.With(e.operands[0]), context);
      case ExprKind::kForAll: return VisitBinder(term, e, 0, context);
      case ExprKind::kExists: return VisitBinder(term, e, 0, context.Unasserted());
      case ExprKind::kChoose:
      case ExprKind::kSetFilter:
      case ExprKind::kSetMap:
      case ExprKind::kFunction: return Conclude(VisitBinder(term, e, 0, context.OfValue()), context);
      case ExprKind::kApply:
        if (program().IsReplacedByValue(e.definition) ||
            program().spec->definition(program().Effective(e.definition)).is_recursive)
          break;
        return Visit(term.With(Inspector().Expand(term.id)), context);
      case ExprKind::kBuiltin:
        if (e.builtin == Builtin::kNot) return Visit(term.With(e.operands[0]), context.Unasserted());
        if (e.builtin == Builtin::kImplies) return VisitArms(term, {{e.operands[0], e.operands[1]}}, context);
        break;
      default: break;
    }
    return VisitOperation(term, e, context);
  }

  Operands Conclude(Operands operands, const Context& context) {
    if (!context.is_formula) return operands;
    if (!operands.lacks_field) comparisons_.push_back(std::move(operands));
    return {};
  }

  // An expression that evaluates all its parts.
  Operands VisitOperation(Term term, const Expr& e, const Context& context) {
    const Uses& uses = UsesOf(term.id);
    if (context.is_in_enabled && uses.primes) return {};
    // The parts of these have free names, or are not all that they read.
    if (!e.bounds.empty() || !e.updates.empty() || e.definition.is_valid() || e.operands.empty() ||
        e.kind == ExprKind::kConstant)
      return Conclude(OperandsOf(uses), context);
    if (!context.is_formula && IsPresenceTest(e)) return {};
    const bool is_equation = e.kind == ExprKind::kBuiltin && e.builtin == Builtin::kEqual;
    if (is_equation && !uses.own_primed.empty() && UsesOf(e.operands[0]).state.empty()) return {};  // an assignment
    Operands all;
    for (const ExprId operand : e.operands) {
      const Operands one = Visit(term.With(operand), context.OfValue());
      all.Add(one);
      all.has_constant |= is_equation && context.is_asserted && one.state.empty() && one.bound.empty();
    }
    return Conclude(std::move(all), context);
  }

  bool IsPresenceTest(const Expr& e) {
    if (e.kind != ExprKind::kBuiltin || (e.builtin != Builtin::kIn && e.builtin != Builtin::kNotIn)) return false;
    const Expr& set = program().expr(e.operands[1]);
    return set.kind == ExprKind::kBuiltin && set.builtin == Builtin::kDomain && UsesOf(set.operands[0]).path &&
           !UsesOf(e.operands[0]).reads_event && !UsesOf(e.operands[0]).reads_state();
  }

  Operands VisitJunction(Term term, const Expr& e, const Context& context) {
    const bool is_or = e.kind == ExprKind::kOr;
    Operands all;
    for (std::size_t i = 0; i < e.operands.size(); ++i) {
      const Term operand = term.With(e.operands[i]);
      all.Add(Visit(operand, is_or ? context.Unasserted() : context));
      const bool may_decide = i + 1 < e.operands.size() && (is_or || !context.is_asserted);
      if (may_decide && TruthOf(operand, context) == is_or) {
        ++skip_count_;
        break;
      }
    }
    return all;
  }

  Operands VisitArms(Term term, const std::vector<resolve::CaseArm>& arms, const Context& context) {
    Operands all;
    for (const resolve::CaseArm& arm : arms) {
      std::optional<bool> is_taken = true;
      if (arm.guard.is_valid()) {
        all.Add(Visit(term.With(arm.guard), context.Unasserted()));
        is_taken = TruthOf(term.With(arm.guard), context);
        if (is_taken == false || (is_taken == true && arms.size() > 1)) ++skip_count_;
      }
      if (is_taken != false) all.Add(Visit(term.With(arm.value), context));
      if (is_taken == true) break;
    }
    return all;
  }

  // Binds the variables from `index` on. Each has the operands of its set.
  Operands VisitBinder(Term term, const Expr& e, std::size_t index, Context context) {
    const FormulaInspector::Quantifier& binder = Inspector().Open(term.id);
    if (index == binder.variables.size()) return Visit(term.With(binder.body), context);
    const FormulaInspector::Quantifier::Variable& variable = binder.variables[index];
    const Term set = term.With(variable.set);
    Operands all = set.id.is_valid() ? Visit(set, context.OfValue()) : Operands();
    bindings_[variable.slot] = all;
    if (e.kind == ExprKind::kExists) bindings_[variable.slot].bound.insert(variable.slot);
    const std::optional<eval::Value> elements = set.id.is_valid() ? ValueOf(set, context) : std::nullopt;
    // That a set of the state has no such element is a comparison too.
    if (!elements || !elements->is_set() || (elements->size() == 0 && !all.state.empty())) {
      context.is_unbound = true;
      all.Add(VisitBinder(term, e, index + 1, context));
      return all;
    }
    if (elements->size() == 0) ++skip_count_;
    for (const eval::Value& element : elements->items()) {
      const std::size_t skipped = skip_count_;
      Inspector().Assign(variable.slot, element);
      all.Add(VisitBinder(term, e, index + 1, context));
      if (skip_count_ == skipped || visit_count_ > kVisitsMax / 2) break;
    }
    return all;
  }

  ComparisonCounter& counter_;
  const eval::State* frame_;
  const eval::State* before_;
  const eval::State* after_;
  bool has_bound_values_ = false;  // of the variables that the branch binds
  bool has_set_states_ = false;
  std::map<std::uint32_t, Operands> bindings_;  // by slot, of the variables that the walk has bound
  std::vector<Operands> comparisons_;
  std::set<std::uint32_t> linked_;  // variables of \E that are compared with the line
  std::size_t visit_count_ = 0;
  std::size_t skip_count_ = 0;  // parts that a guard has left out; without one, further elements show nothing new
};

BranchComparisons::BranchComparisons(std::shared_ptr<ComparisonCounter> counter, std::shared_ptr<const BranchPlan> plan)
    : counter_(std::move(counter)), plan_(std::move(plan)) {
  ComparisonCounter::Walk(*counter_, nullptr, nullptr, nullptr).Run(*plan_, possible_);
}

bool BranchComparisons::is_complete() const {
  const Basis& counted = counter_->basis_;
  return awaiting_.empty() && std::ranges::includes(counted.variables, possible_.variables) &&
         std::ranges::all_of(possible_.arguments, [&](const auto& action) {
           const auto names = counted.arguments.find(action.first);
           return names != counted.arguments.end() && std::ranges::includes(names->second, action.second);
         });
}

void BranchComparisons::Count(const eval::State& frame, const eval::State* before, const eval::State* after) {
  for (const std::size_t rule : awaiting_) counter_->NoteHeld(rule);
  awaiting_.clear();
  // The formulas of a composition are about other states than those of its last step.
  if (plan_->steps.size() > 1) before = after = nullptr;
  if (!is_complete()) ComparisonCounter::Walk(*counter_, &frame, before, after).Run(*plan_, counter_->basis_);
}

}  // namespace kelpie::observe
