#include "checker/observe/mapping/branch_plan.h"

#include <algorithm>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "checker/observe/stuttering.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprKind;

namespace {

class BranchPlanner {
 public:
  BranchPlanner(const Program& spec, MappedStates& states, const MappingFormula& formula, const Branch& branch,
                bool is_hidden)
      : spec_(spec),
        module_(states.module()),
        uses_(states.uses()),
        formula_(formula),
        branch_(branch),
        is_hidden_(is_hidden) {}

  eval::Result<BranchPlan> Run() {
    ReadFactor();
    for (const Rounds& rounds : repeats_) PlanRounds(rounds);
    for (std::uint32_t at = 0; at < plan_.steps.size() && !error_; ++at) PlanStep(at);
    for (const Conjunct& conjunct : conjuncts_) {
      if (!conjunct.is_done) FailUnbound(conjunct);
      plan_.leaves.push_back(conjunct.node->expr);
      if (IsStep(conjunct)) plan_.actions.push_back(conjunct.node->expr);
      if (conjunct.node->is_test) plan_.tests.push_back(conjunct.node->expr);
    }
    if (error_) return std::move(*error_);
    if (plan_.steps.size() == 1 && plan_.steps.front().is_observation) plan_.steps.front().conjuncts = plan_.leaves;
    plan_.is_claim = std::ranges::all_of(plan_.steps, [&](const PlannedStep& step) {
      const auto is_test = [](const Goal& goal) { return goal.kind == Goal::Kind::kTest; };
      return step.late_goals.empty() && std::ranges::all_of(step.goals, is_test) &&
             (!step.is_observation || plan_.steps.size() == 1);
    });
    return std::move(plan_);
  }

 private:
  using Kind = MappingFormula::Kind;

  // A leaf, with the states before and after the factor that it stands in.
  struct Conjunct {
    const MappingFormula::Node* node = nullptr;
    std::uint32_t from = 0;
    std::uint32_t to = 0;
    bool is_done = false;
  };

  // What the rounds of a Repeat take up of branch_ and of conjuncts_. The ends are exclusive.
  struct Rounds {
    std::size_t token_begin = 0;
    std::size_t conjunct_begin = 0;
    std::size_t token_end = 0;
    std::size_t conjunct_end = 0;
    std::vector<std::uint32_t> first_steps = {};
  };

  [[nodiscard]] const Expr& ExprOf(const Conjunct& conjunct) const { return module_.expr(conjunct.node->expr); }
  [[nodiscard]] const std::string& NameOf(const Conjunct& action) const {
    return module_.spec->definition(ExprOf(action).definition).name;
  }
  [[nodiscard]] bool IsStep(const Conjunct& conjunct) const {
    const Kind kind = conjunct.node->kind;
    return kind == Kind::kAction ? spec_.FindClaimable(NameOf(conjunct)) != nullptr : kind == Kind::kNext;
  }
  [[nodiscard]] static bool IsOfStep(const Conjunct& conjunct, std::uint32_t at) {
    return conjunct.from == at && conjunct.to == at + 1;
  }

  void ReadFactor() {
    const auto from = static_cast<std::uint32_t>(plan_.steps.size());
    std::vector<Conjunct> own;
    std::size_t composition_count = 0;
    while (next_ < branch_.size() && branch_[next_] != kNextFactor && branch_[next_] != kEndFactors) {
      const std::uint32_t token = branch_[next_++];
      if (token >= kBeginFactors) {
        ++composition_count;
        ReadComposition(token >= kBeginRounds);
      } else {
        own.push_back({&formula_.nodes[token], from});
      }
    }
    if (composition_count == 0) plan_.steps.emplace_back();
    if (composition_count > 1) FailBesideComposition(formula_.nodes[formula_.root].expr);
    for (Conjunct& conjunct : own) {
      conjunct.to = static_cast<std::uint32_t>(plan_.steps.size());
      if (composition_count == 0 || !IsStep(conjunct)) {
        conjuncts_.push_back(conjunct);
      } else {
        FailBesideComposition(conjunct.node->expr);
      }
    }
  }

  void ReadComposition(bool has_rounds) {
    Rounds rounds{next_, conjuncts_.size()};
    do {
      rounds.first_steps.push_back(static_cast<std::uint32_t>(plan_.steps.size()));
      ReadFactor();
    } while (branch_[next_++] == kNextFactor);
    rounds.token_end = next_;
    rounds.conjunct_end = conjuncts_.size();
    if (has_rounds) repeats_.push_back(std::move(rounds));
  }

  void PlanRounds(const Rounds& rounds) {
    auto repetition = std::make_shared<Repetition>();
    for (std::size_t i = 0; i < branch_.size(); ++i) {
      if (i < rounds.token_begin || i >= rounds.token_end) repetition->context.push_back(branch_[i]);
    }
    std::set<std::uint32_t> outer;
    for (std::size_t i = 0; i < conjuncts_.size(); ++i) {
      const Uses& uses = *conjuncts_[i].node->uses;
      if (i < rounds.conjunct_begin || i >= rounds.conjunct_end) outer.insert(uses.bound.begin(), uses.bound.end());
    }
    repetition->outer_slots.assign(outer.begin(), outer.end());
    repetition->round_steps = rounds.first_steps;
    repetition->plan_size = static_cast<std::uint32_t>(plan_.steps.size());
    for (std::uint32_t round = 0; round < rounds.first_steps.size(); ++round) {
      plan_.steps[rounds.first_steps[round]].repetition = repetition;
      plan_.steps[rounds.first_steps[round]].round = round;
    }
  }

  void PlanStep(std::uint32_t at) {
    PlannedStep& step = plan_.steps[at];
    Conjunct* const action = FindAction(at, step);
    if (action != nullptr) action->is_done = true;
    for (Conjunct& conjunct : conjuncts_) {
      if (!conjunct.is_done && IsEventFact(conjunct, at, step)) conjunct.is_done = true;
    }
    Schedule(at, false, step.goals);
    if (action != nullptr) PlanArguments(*action, step);
    for (Conjunct& conjunct : conjuncts_) {
      const Uses* const uses = conjunct.node->uses;
      if (conjunct.is_done || !IsOfStep(conjunct, at) || !uses->own_primed.empty() || !IsBound(*uses, at)) continue;
      conjunct.is_done = true;
      step.state_reads.push_back(conjunct.node->expr);
      std::optional<RuleFact> fact = FactOf(conjunct, true);
      if (fact && fact->path.is_after) {
        step.computed_facts.push_back(std::move(*fact));
      } else {
        step.formulas.push_back(conjunct.node->expr);
      }
    }
    Schedule(at, true, step.late_goals);
    for (const Conjunct& conjunct : conjuncts_) {
      if (!conjunct.is_done && conjunct.to == at + 1 && !conjunct.node->uses->own_primed.empty()) FailUnbound(conjunct);
    }
  }

  // Decides what kind of step it is. Of several operators one is claimed, and the others are formulas about its step.
  Conjunct* FindAction(std::uint32_t at, PlannedStep& step) {
    const auto rank = [&](const Conjunct& one) {
      const std::string& name = NameOf(one);
      return std::tuple(spec_.FindAction(name) == nullptr, spec_.FindClaimable(name) == nullptr,
                        one.node->uses->bound.empty(), std::string_view(name));
    };
    Conjunct* action = nullptr;
    bool is_any_step = false;
    bool primes = false;
    std::set<std::uint32_t> unchanged;
    const std::size_t variable_count = uses_.SlotsOf(UseFinder::Slot::kSpec).size();
    for (Conjunct& conjunct : conjuncts_) {
      if (!IsOfStep(conjunct, at)) continue;
      if (conjunct.node->kind == Kind::kNext) {
        is_any_step = conjunct.is_done = true;
        continue;
      }
      if (conjunct.node->kind == Kind::kAction && (action == nullptr || rank(conjunct) < rank(*action)))
        action = &conjunct;
      const Uses& uses = *conjunct.node->uses;
      primes = primes || conjunct.node->primes;
      if (conjunct.node->is_check || KeepsVariables(module_, ExprOf(conjunct)))
        unchanged.insert(uses.state.begin(), uses.state.end());
    }
    if (action != nullptr && is_any_step && spec_.FindAction(NameOf(*action)) == nullptr) action = nullptr;
    if (action != nullptr) step.action = NameOf(*action);
    step.is_observation =
        action == nullptr && !is_any_step && ((!primes && !is_hidden_) || unchanged.size() == variable_count);
    for (Conjunct& conjunct : conjuncts_) {
      if (!IsOfStep(conjunct, at) || conjunct.is_done || &conjunct == action) continue;
      const bool is_stutter = conjunct.node->uses->own.empty() && (ExprOf(conjunct).kind == ExprKind::kUnchanged ||
                                                                   KeepsVariables(module_, ExprOf(conjunct)));
      conjunct.is_done = step.is_observation && is_stutter;
    }
    return action;
  }

  void PlanArguments(Conjunct& action, PlannedStep& step) {
    const program::ActionOperator* const claimable = spec_.FindClaimable(step.action);
    if (claimable == nullptr) return;  // the check reports that Next lacks it
    const std::vector<ExprId>& operands = ExprOf(action).operands;
    const auto is_given = [&](std::uint32_t i) {
      const ExprKind kind = module_.expr(operands[i]).kind;
      const Uses& uses = uses_.Of(operands[i]);
      return kind != ExprKind::kOperatorRef && kind != ExprKind::kBuiltinRef && kind != ExprKind::kLambda &&
             !uses.reads_next() && IsBound(uses, action.to);
    };
    Goal search{.kind = Goal::Kind::kArguments, .expr = action.node->expr, .from = action.from, .to = action.from};
    bool is_needed = false;  // something else reads an unknown argument
    for (std::uint32_t i = 0; i < operands.size(); ++i) {
      if (is_given(i)) {
        if (!uses_.Of(operands[i]).is_of_event()) search.known.push_back({i, operands[i]});
      } else if (const std::optional<std::uint32_t> slot = UnboundVariable(operands[i])) {
        search.unknown.push_back({i, operands[i]});
        is_needed = is_needed || IsReadElsewhere(*slot, action, i);
      } else {
        is_needed = true;
      }
    }
    const bool is_searched = is_needed && !search.unknown.empty();
    if (is_searched) {
      for (const RuleArgument& unknown : search.unknown) bound_.insert(module_.expr(unknown.value).variable.index);
      step.goals.push_back(std::move(search));
      Schedule(action.from, false, step.goals);
    }
    const auto& parameters = spec_.spec->definition(claimable->definition).parameters;
    for (std::uint32_t i = 0; i < operands.size(); ++i) {
      if (!is_given(i)) {
        // An argument that a claim cannot carry is checked by the application, as a formula about the step.
        if (is_needed) action.is_done = false;
      } else if (uses_.Of(operands[i]).is_of_event()) {
        step.arguments.emplace_back(parameters[i].name, operands[i]);
      } else {
        step.computed_arguments.push_back({i, operands[i]});
        plan_.steps[action.from].state_reads.push_back(operands[i]);
      }
    }
  }

  bool IsReadElsewhere(std::uint32_t slot, const Conjunct& action, std::uint32_t position) {
    const std::vector<ExprId>& operands = ExprOf(action).operands;
    for (std::uint32_t i = 0; i < operands.size(); ++i) {
      if (i != position && uses_.Of(operands[i]).bound.contains(slot)) return true;
    }
    return std::ranges::any_of(conjuncts_, [&](const Conjunct& other) {
      return &other != &action && !other.is_done && other.node->uses->bound.contains(slot);
    });
  }

  // --- goals

  [[nodiscard]] bool IsBound(const Uses& uses, std::uint32_t to) const {
    return std::ranges::includes(bound_, uses.bound) && std::ranges::all_of(uses.own_primed, [&](std::uint32_t slot) {
             return assigned_.contains({slot, to});
           });
  }

  [[nodiscard]] std::optional<std::uint32_t> UnboundVariable(ExprId id) const {
    const Expr& e = module_.expr(id);
    const bool is_unbound = e.kind == ExprKind::kVariable &&
                            uses_.KindOf(e.variable.index) == UseFinder::Slot::kBound &&
                            !bound_.contains(e.variable.index);
    return is_unbound ? std::optional(e.variable.index) : std::nullopt;
  }

  // A bound variable without a value, or a primed variable of the mapping without one.
  [[nodiscard]] std::optional<std::uint32_t> Target(ExprId id, std::uint32_t to) const {
    const Expr& e = module_.expr(id);
    if (e.kind != ExprKind::kPrime) return UnboundVariable(id);
    const Expr& inner = module_.expr(e.operands[0]);
    const bool is_open = inner.kind == ExprKind::kVariable &&
                         uses_.KindOf(inner.variable.index) == UseFinder::Slot::kOwn &&
                         !assigned_.contains({inner.variable.index, to});
    return is_open ? std::optional(inner.variable.index) : std::nullopt;
  }

  [[nodiscard]] bool IsInfinite(ExprId set) const {
    const Expr& e = module_.expr(set);
    return IsBuiltin(e, {Builtin::kNat, Builtin::kIntSet, Builtin::kStringSet, Builtin::kSeq}) &&
           module_.Replaces(e.builtin, e.is_instanced) == nullptr;
  }

  // What a conjunct can do now, if anything, and how late that should come.
  std::optional<std::pair<int, Goal>> GoalOf(const Conjunct& conjunct) {
    const Uses& uses = *conjunct.node->uses;
    Goal goal{
        .expr = conjunct.node->expr, .from = conjunct.from, .to = uses.reads_next() ? conjunct.to : conjunct.from};
    if (IsBound(uses, conjunct.to)) return std::pair(0, goal);
    const Expr& e = ExprOf(conjunct);
    if (!IsBuiltin(e, {Builtin::kEqual, Builtin::kIn})) return std::nullopt;
    const bool is_equation = e.builtin == Builtin::kEqual;
    for (std::size_t side = 0; side < (is_equation ? 2U : 1U); ++side) {
      const std::optional<std::uint32_t> slot = Target(e.operands[side], conjunct.to);
      goal.source = e.operands[1 - side];
      if (!slot || !IsBound(uses_.Of(goal.source), conjunct.to) || IsInfinite(goal.source)) continue;
      goal.kind = is_equation ? Goal::Kind::kEqual : Goal::Kind::kMember;
      goal.slot = *slot;
      // A set of the state is smaller than a constant one as a rule, and an empty set needs no value from the state.
      const bool reads_state = uses_.Of(goal.source).reads_state();
      return std::pair(is_equation ? (reads_state ? 4 : 1) : (reads_state ? 2 : 3), goal);
    }
    return std::nullopt;
  }

  // Adds all goals that can be solved before step `at`, or right after it: each test as early as possible.
  void Schedule(std::uint32_t at, bool is_after, std::vector<Goal>& goals) {
    for (;;) {
      Conjunct* chosen = nullptr;
      std::pair<int, Goal> best;
      for (Conjunct& conjunct : conjuncts_) {
        if (conjunct.is_done || conjunct.from > at) continue;
        if (conjunct.node->uses->reads_next() && conjunct.to > at + (is_after ? 1 : 0)) continue;
        std::optional<std::pair<int, Goal>> goal = GoalOf(conjunct);
        if (!goal || (chosen != nullptr && goal->first >= best.first)) continue;
        chosen = &conjunct;
        best = std::move(*goal);
      }
      if (chosen == nullptr) return;
      chosen->is_done = true;
      plan_.steps[at].state_reads.push_back(chosen->node->expr);
      const Goal& goal = goals.emplace_back(std::move(best.second));
      if (goal.kind == Goal::Kind::kTest) continue;
      if (uses_.KindOf(goal.slot) == UseFinder::Slot::kOwn) {
        assigned_.emplace(goal.slot, goal.to);
        plan_.assigns = true;
      } else {
        bound_.insert(goal.slot);
      }
    }
  }

  // --- facts

  // Adds the conjunct to the step's claim if it equates a place before or after the step with a value of the event.
  bool IsEventFact(const Conjunct& conjunct, std::uint32_t at, PlannedStep& step) {
    std::optional<RuleFact> fact = FactOf(conjunct, false);
    if (!fact || (fact->path.is_after ? conjunct.to != at + 1 : conjunct.from != at)) return false;
    step.facts.push_back(std::move(*fact));
    return true;
  }

  bool IsValue(ExprId id, bool may_read_state) {
    const Uses& uses = uses_.Of(id);
    return may_read_state ? !uses.reads_next() : uses.is_of_event();
  }

  std::optional<RuleFact> FactOf(const Conjunct& conjunct, bool may_read_state) {
    const Expr& e = ExprOf(conjunct);
    if (conjunct.node->kind != Kind::kFormula || conjunct.node->is_test || !IsBuiltin(e, Builtin::kEqual))
      return std::nullopt;
    for (std::size_t side = 0; side < 2; ++side) {
      RuleFact fact{{}, e.operands[1 - side]};
      if (IsValue(fact.value, may_read_state) && ReadPath(e.operands[side], may_read_state, fact.path)) return fact;
    }
    return std::nullopt;
  }

  // x, x[e].f, x'[e], x[e]'. Below a prime an index cannot be computed from the state before the step.
  bool ReadPath(ExprId id, bool may_read_state, RulePath& path) {
    const Expr& e = module_.expr(id);
    switch (e.kind) {
      case ExprKind::kVariable: path.slot = e.variable.index; return uses_.KindOf(path.slot) == UseFinder::Slot::kSpec;
      case ExprKind::kPrime: path.is_after = true; return ReadPath(e.operands[0], false, path);
      case ExprKind::kField:
        if (!ReadPath(e.operands[0], may_read_state, path)) return false;
        path.steps.push_back({{}, e.text});
        return true;
      case ExprKind::kFunctionApply:
        if (!IsValue(e.operands[1], may_read_state) || !ReadPath(e.operands[0], may_read_state, path)) return false;
        path.steps.push_back({e.operands[1], {}});
        return true;
      default: return false;
    }
  }

  // --- errors

  void FailBesideComposition(ExprId id) {
    if (error_) return;
    error_ = UnsupportedForm("a composition is conjoined with an action or with another composition",
                             module_.expr(id).span, "write the action into one factor: (A /\\ C) \\cdot B");
  }

  void FailUnbound(const Conjunct& conjunct) {
    if (error_) return;
    const tla::Span& span = ExprOf(conjunct).span;
    error_ = std::ranges::includes(bound_, conjunct.node->uses->bound)
                 ? UnsupportedForm("this formula primes a variable of the mapping that the rule gives no value", span,
                                   "add a conjunct v' = e or v' \\in S")
                 : UnsupportedForm("a variable of \\E in this formula has no values to try", span,
                                   "give it a finite set, or pass it as a whole argument of the action");
  }

  const Program& spec_;
  const Program& module_;
  UseFinder& uses_;
  const MappingFormula& formula_;
  const Branch& branch_;
  bool is_hidden_;
  std::size_t next_ = 0;  // in branch_
  std::vector<Conjunct> conjuncts_;
  std::vector<Rounds> repeats_;
  std::set<std::uint32_t> bound_;                               // slots of bound variables that have a value
  std::set<std::pair<std::uint32_t, std::uint32_t>> assigned_;  // slot of a variable of the mapping, and state
  BranchPlan plan_;
  eval::Status error_;
};

}  // namespace

eval::Result<BranchPlan> PlanBranch(const Program& spec, MappedStates& states, const MappingFormula& formula,
                                    const Branch& branch, bool is_hidden) {
  return BranchPlanner(spec, states, formula, branch, is_hidden).Run();
}

}  // namespace kelpie::observe
