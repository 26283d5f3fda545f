#include "checker/refine/abstract/abstract_stepper.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/observe/mapping/mapped_states.h"
#include "checker/refine/repeat_options.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::Value;
using observe::Goal;
using observe::ObservedStep;

namespace {

// False: the state cannot have such a value there.
bool NarrowPath(const observe::StatePath& path, AbstractValue value, AbstractState& state) {
  for (std::size_t i = path.steps.size(); i-- > 0;) value = FunctionWith(path.steps[i], value);
  state[path.slot] = Meet(state[path.slot], value);
  return !state[path.slot].is_none();
}

bool NarrowByFacts(const std::vector<observe::Fact>& facts, AbstractState& state) {
  return std::ranges::all_of(facts, [&](const observe::Fact& fact) {
    return fact.op != trace::UpdateOp::kSet || !fact.pattern.is_exact() ||
           NarrowPath(fact.path, AbstractValue::Of(fact.pattern.value()), state);
  });
}

bool NarrowState(const AbstractState& other, AbstractState& state) {
  for (std::size_t slot = 0; slot < state.size(); ++slot) state[slot] = Meet(state[slot], other[slot]);
  return std::ranges::none_of(state, &AbstractValue::is_none);
}

bool IsInStates(const observe::UseFinder& uses, std::uint32_t slot) {
  return uses.KindOf(slot) == observe::UseFinder::Slot::kSpec || uses.KindOf(slot) == observe::UseFinder::Slot::kOwn;
}

// Whether the goal gives a variable of the mapping its value.
bool AssignsOwnVariable(const Goal& goal, const observe::UseFinder& uses) {
  return (goal.kind == Goal::Kind::kEqual || goal.kind == Goal::Kind::kMember) &&
         uses.KindOf(goal.slot) == observe::UseFinder::Slot::kOwn;
}

// Whether a variable of the mapping gets its value in another state than the one that a step has just reached.
bool AssignsOutOfTurn(std::span<const ObservedStep> steps) {
  for (std::uint32_t at = 0; at < steps.size() && steps[at].terms; ++at) {
    const observe::StateTerms& terms = *steps[at].terms;
    const auto assigns = [&](const Goal& goal) { return AssignsOwnVariable(goal, terms.states().uses()); };
    const auto assigns_earlier = [&](const Goal& goal) { return assigns(goal) && goal.to != at + 1; };
    if (std::ranges::any_of(terms.plan().goals, assigns) ||
        std::ranges::any_of(terms.plan().late_goals, assigns_earlier))
      return true;
  }
  return false;
}

// For OverlookedDependence::kLoweredPaths.
AbstractValue NotBelow(const AbstractValue& old, const AbstractValue& value) {
  if (const auto range = old.AsRange())
    return Meet(value, AbstractValue::Between({range->low, AbstractValue::kUnbounded}));
  std::optional<AbstractValue::Function> function = value.AsFunction();
  if (!function) return value;
  for (auto& [key, entry] : function->entries) entry = NotBelow(old.At(AbstractValue::Of(key)), entry);
  return AbstractValue::Like(std::move(*function));
}

}  // namespace

AbstractStepper::AbstractStepper(Stepper& stepper, std::int64_t& work_left, OverlookedDependence overlooked)
    : stepper_(stepper),
      hidden_(stepper),
      work_left_(work_left),
      overlooked_(overlooked),
      spec_(stepper.program(), stepper.evaluator(), work_left),
      predicates_(stepper.program(), stepper.evaluator(), predicate_work_left_) {}

AbstractState AbstractStepper::Cover(std::span<const eval::State> states) const {
  KELPIE_ASSERT(!states.empty(), "there is a state to cover");
  AbstractState all(states.front().size(), AbstractValue::None());
  for (const eval::State& state : states) {
    for (std::uint32_t slot = 0; slot < all.size(); ++slot) {
      // Reading such a variable is an error, which is no violation.
      const bool has_no_value =
          stepper_.program().IsCarried(slot) && eval::Same(state[slot], Value::String(observe::kNoValueYet));
      all[slot] = Join(all[slot], has_no_value ? AbstractValue() : AbstractValue::Of(state[slot]));
    }
  }
  return all;
}

AbstractState AbstractStepper::WithHidden(AbstractState state) {
  constexpr std::size_t kJoinedRounds = 3;  // later rounds widen
  if (hidden_.bad_input()) return AbstractState(state.size());
  const std::vector<eval::ClaimedAction>& claims = hidden_.claims();
  // It ends when each action in turn has added nothing.
  for (std::size_t turn = 0, idle_count = 0; idle_count < claims.size(); ++turn) {
    AbstractState next = spec_.WithSuccessors(claims[turn % claims.size()], state);
    ++idle_count;
    for (std::size_t slot = 0; slot < state.size(); ++slot) {
      if (overlooked_ == OverlookedDependence::kLoweredPaths) next[slot] = NotBelow(state[slot], next[slot]);
      if (stepper_.program().IsCarried(slot) || state[slot].Covers(next[slot])) continue;
      state[slot] =
          turn < kJoinedRounds * claims.size() ? Join(state[slot], next[slot]) : Widen(state[slot], next[slot]);
      idle_count = 0;
    }
  }
  return state;
}

std::optional<AbstractState> AbstractStepper::After(AbstractState state, const observe::Observation& event) {
  for (const ObservedStep& step : event.steps) {
    std::optional<AbstractState> end;
    if (const auto* const branches = observe::BranchesOf(step); branches != nullptr && !step.guess) {
      // The options of a Repeat also stand for their mixed sequences, so nothing is known behind them.
      const bool has_choice = RepeatOptions(*branches).has_choice();
      if (has_choice) end = AbstractState(state.size());
      for (std::size_t i = 0; !has_choice && i < branches->size(); ++i)
        AddEnds((*branches)[i], false, false, state, end);
    } else {
      AddEnds({&step, 1}, true, event.kind == trace::EventKind::kObserve, state, end);
    }
    if (!end) return std::nullopt;
    state = std::move(*end);
  }
  return state;
}

std::optional<AbstractState> AbstractStepper::Satisfying(AbstractState state,
                                                         std::span<const resolve::ExprId> predicates) {
  for (const resolve::ExprId predicate : predicates) {
    predicate_work_left_ = kWorkOfPredicate;
    std::optional<AbstractState> narrowed = predicates_.Satisfying(state, predicate);
    if (!narrowed) return std::nullopt;
    state = std::move(*narrowed);
  }
  return state;
}

void AbstractStepper::AddEnds(std::span<const ObservedStep> steps, bool is_claim, bool is_observation,
                              const AbstractState& from, std::optional<AbstractState>& end) {
  // The rejection of such a step may be bad input, which is no violation.
  const auto is_doubtful = [](const ObservedStep& step) {
    return step.guess || !step.is_disjunct ||
           (step.terms && (step.terms->failure() || step.terms->states().IsResultUnknown(step.terms->frame())));
  };
  // The elements of a line's `steps` each have their own frame, and a Way has only one.
  const bool is_joined = steps.back().terms && steps.back().terms->first_step() > 0;
  if (is_joined || AssignsOutOfTurn(steps) || std::ranges::any_of(steps, is_doubtful))
    return void(end = AbstractState(from.size()));
  Ways ways = {{.states = {from}, .frame = {}}};
  if (const auto& terms = steps.front().terms) {
    observe::MappedStates& module = terms->states();
    if (!line_ || &line_->states() != &module) mapping_.emplace(module.module(), module.evaluator(), work_left_);
    line_ = terms;
    ways.front().frame.resize(terms->frame().size());
    for (const std::uint32_t slot : module.uses().SlotsOf(observe::UseFinder::Slot::kEvent))
      ways.front().frame[slot] = AbstractValue::Of(terms->frame()[slot]);
  }
  const observe::PlannedStep no_plan;
  for (std::uint32_t at = 0; at < steps.size(); ++at) {
    const ObservedStep& step = steps[at];
    const observe::PlannedStep& plan = step.terms ? step.terms->plan() : no_plan;
    for (Way& way : std::exchange(ways, {})) {
      if (NarrowByFacts(step.reads, way.states.back())) ways.push_back(std::move(way));
    }
    for (const Goal& goal : plan.goals) ways = Solve(is_claim ? Goal{.expr = goal.expr} : goal, std::move(ways));
    for (const Way& way : std::exchange(ways, {}))
      Take(step, is_claim ? is_observation : plan.is_observation, way, ways);
    for (const resolve::ExprId formula : plan.formulas)
      ways = Solve({.expr = formula, .from = at, .to = at + 1}, std::move(ways));
    for (const Goal& goal : plan.late_goals) ways = Solve(goal, std::move(ways));
  }
  for (const Way& way : ways) JoinInto(end ? *end : end.emplace(way.states.back()), way.states.back());
}

// A goal that gives a variable its values is a formula like any other, because the variable begins as unknown.
AbstractStepper::Ways AbstractStepper::Solve(const Goal& goal, Ways ways) {
  observe::MappedStates& module = line_->states();
  for (Way& way : ways) {
    if (goal.source.is_valid() && goal.kind != Goal::Kind::kTest) way.frame[goal.slot] = {};
    for (const observe::RuleArgument& unknown : goal.unknown)
      way.frame[module.module().expr(unknown.value).variable.index] = {};
  }
  if (goal.kind == Goal::Kind::kArguments) return ways;
  Ways solved;
  for (const Way& way : ways) {
    for (const AbstractStep& step : mapping_->Assume(goal.expr, InModule(way, goal.from, goal.to))) {
      Way next = way;
      for (std::uint32_t slot = 0; slot < next.frame.size(); ++slot) {
        if (module.uses().KindOf(slot) == observe::UseFinder::Slot::kBound) next.frame[slot] = step.before[slot];
        if (!IsInStates(module.uses(), slot)) continue;
        next.states[goal.to][module.uses().SpecSlot(slot)] = step.after[slot];
        next.states[goal.from][module.uses().SpecSlot(slot)] = step.before[slot];
      }
      AddWay(std::move(next), solved);
    }
  }
  return solved;
}

void AbstractStepper::Take(const ObservedStep& step, bool is_observation, const Way& way, Ways& next) {
  std::optional<eval::ClaimedAction> claim = step.action;
  AbstractState arguments;
  for (std::size_t i = 0; claim && i < claim->parameters.size(); ++i)
    arguments.push_back(AbstractValue::Of(claim->parameters[i].value_or(Value::Unset())));
  const AbstractState& before = way.states.back();
  AbstractState after(before.size());
  if (!NarrowByFacts(step.updates, after)) return;
  if (step.terms && !AddComputed(step.terms->plan(), way, arguments, after)) return;
  TermInterpreter::Steps steps;
  if (!is_observation) steps = spec_.Take(claim ? &*claim : nullptr, arguments, {before, after});
  if ((is_observation || step.may_stutter) && NarrowState(before, after)) steps.push_back({after, after});
  for (AbstractStep& taken : steps) {
    CarryOwnVariables(step, taken);
    Way longer = way;
    longer.states.back() = std::move(taken.before);
    longer.states.push_back(std::move(taken.after));
    AddWay(std::move(longer), next);
  }
}

void AbstractStepper::CarryOwnVariables(const ObservedStep& step, AbstractStep& taken) const {
  for (std::size_t slot = 0; slot < taken.after.size(); ++slot) {
    if (stepper_.program().IsCarried(slot)) taken.after[slot] = taken.before[slot];
  }
  if (!step.terms) return;
  const observe::UseFinder& uses = step.terms->states().uses();
  for (const Goal& goal : step.terms->plan().late_goals) {
    if (AssignsOwnVariable(goal, uses)) taken.after[uses.SpecSlot(goal.slot)] = {};
  }
}

bool AbstractStepper::AddComputed(const observe::PlannedStep& plan, const Way& way, AbstractState& arguments,
                                  AbstractState& after) {
  const AbstractStep step = InModule(way, way.states.size() - 1, way.states.size() - 1);
  for (const observe::RuleArgument& argument : plan.computed_arguments) {
    if (argument.position < arguments.size()) arguments[argument.position] = mapping_->ValueOf(argument.value, step);
  }
  return std::ranges::all_of(plan.computed_facts, [&](const observe::RuleFact& fact) {
    observe::StatePath path{.slot = line_->states().uses().SpecSlot(fact.path.slot), .steps = {}};
    for (const observe::RulePath::Step& index : fact.path.steps) {
      const AbstractValue key =
          index.expr.is_valid() ? mapping_->ValueOf(index.expr, step) : AbstractValue::Of(Value::String(index.field));
      if (key.exact() == nullptr) return true;
      path.steps.push_back(*key.exact());
    }
    return NarrowPath(path, mapping_->ValueOf(fact.value, step), after);
  });
}

AbstractStep AbstractStepper::InModule(const Way& way, std::size_t from, std::size_t to) const {
  KELPIE_ASSERT(from <= to && to < way.states.size(), "a goal reads states that the branch has reached");
  const observe::UseFinder& uses = line_->states().uses();
  AbstractStep step{way.frame, way.frame};
  for (std::uint32_t slot = 0; slot < way.frame.size(); ++slot) {
    if (!IsInStates(uses, slot)) continue;
    step.before[slot] = way.states[from][uses.SpecSlot(slot)];
    step.after[slot] = way.states[to][uses.SpecSlot(slot)];
  }
  return step;
}

void AbstractStepper::AddWay(Way way, Ways& ways) {
  if (ways.size() < TermInterpreter::kCasesMax) return ways.push_back(std::move(way));
  JoinInto(ways.back().frame, way.frame);
  for (std::size_t i = 0; i < way.states.size(); ++i) JoinInto(ways.back().states[i], way.states[i]);
}

}  // namespace kelpie::refine
