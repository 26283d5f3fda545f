#include "checker/refine/directed/preconditions.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "checker/observe/mapping/mapped_states.h"
#include "checker/observe/state_terms.h"

namespace kelpie::refine {

using eval::MixHash;
using eval::State;
using eval::Value;
using observe::Goal;
using program::ExpandedAction;
using program::Term;
using resolve::ExprKind;

namespace {

using SpecSlots = std::vector<std::optional<std::uint32_t>>;

SpecSlots SpecSlotsOf(const program::Program& spec) {
  SpecSlots slots(spec.spec->variables.size());
  for (std::uint32_t slot = 0; slot < slots.size(); ++slot) slots[slot] = slot;
  return slots;
}

SpecSlots SpecSlotsOf(observe::MappedStates& states) {
  using Slot = observe::UseFinder::Slot;
  SpecSlots slots(states.module().spec->variables.size());
  for (const Slot kind : {Slot::kSpec, Slot::kOwn}) {
    for (const std::uint32_t slot : states.uses().SlotsOf(kind)) slots[slot] = states.uses().SpecSlot(slot);
  }
  return slots;
}

std::uint64_t SubjectOfPath(const observe::StatePath& path) {
  std::uint64_t subject = MixHash(1, path.slot);
  for (const Value& step : path.steps) subject = MixHash(subject, step.hash());
  return subject;
}

// The goals of a rule from `index` on that read its bound variables. `state` is one of the mapping's module.
GoalDistance DistanceOfGoals(DistanceMeter& meter, observe::MappedStates& states, std::span<const Goal> goals,
                             State& state) {
  if (goals.empty() || goals.front().kind == Goal::Kind::kArguments) return 0;
  const Goal& goal = goals.front();
  const auto rest = [&] { return DistanceOfGoals(meter, states, goals.subspan(1), state); };
  if (goal.kind == Goal::Kind::kTest) {
    const GoalDistance own = meter.Of(meter.terms().Expand(goal.expr), state);
    return own == kUnreachable ? own : AddDistances(own, rest());
  }
  const eval::Result<Value> source = states.Evaluate(goal.source, state, state);
  if (!source.ok() || source.value().is_unset()) return 0;
  const bool is_set = goal.kind == Goal::Kind::kMember;
  if (is_set && !source.value().is_set()) return 0;
  GoalDistance least = kUnreachable;
  for (const Value& value : is_set ? source.value().items() : std::span(&source.value(), 1)) {
    state[goal.slot] = value;
    least = std::min(least, rest());
    if (least == 0) break;
  }
  if (least < kUnreachable || !states.uses().Of(goal.source).reads_state()) return least;
  const auto reads_state = [&](const Goal& later) { return states.uses().Of(later.expr).reads_state(); };
  return DistanceWithoutElement(std::ranges::any_of(goals.subspan(1), reads_state));
}

// Calls visit(reader, term) for what an action reads. `reader`: the variable that the term is assigned to, if any.
template <typename Visit>
void ForEachReadTerm(const ExpandedAction& action, const Visit& visit) {
  using Kind = ExpandedAction::Kind;
  if (action.kind == Kind::kAssignment) visit(std::optional(action.slots[0]), action.value());
  if (action.kind == Kind::kGuard || action.kind == Kind::kOther) visit(std::nullopt, *action.term);
  for (const ExpandedAction::Argument& argument : action.arguments) {
    if (argument.source != nullptr) visit(std::nullopt, *argument.source);
  }
  for (const ExpandedAction& child : action.children) ForEachReadTerm(child, visit);
}

}  // namespace

GoalDistance TotalDistance(const Conditions& conditions, const State& state) {
  GoalDistance sum = 0;
  for (const Condition* condition : conditions) sum = AddDistances(sum, condition->distance(state));
  return sum;
}

const Conditions& NearestBranch(const std::vector<Conditions>& branches, const State& state) {
  return *std::ranges::min_element(branches, {}, [&](const Conditions& one) { return TotalDistance(one, state); });
}

// The formulas of the specification, or of the mapping's module.
struct PreconditionFinder::Formulas {
  Formulas(const program::Program& program, eval::Evaluator& evaluator, SpecSlots slots)
      : terms(program, evaluator), meter(terms, std::move(slots)) {}

  TermEvaluator terms;
  DistanceMeter meter;
};

// Takes the formulas of one step apart into their conjuncts.
class PreconditionFinder::Splitter {
 public:
  // `line`: null for the formulas of the specification.
  Splitter(DistanceMeter& meter, const observe::StateTerms* line) : meter_(meter), line_(line) {
    if (line != nullptr) frame_ = line->frame();
  }

  void AddFormula(const Term& formula) {
    constexpr std::size_t kSplitElementsMax = 64;
    if (!meter_.ReadsState(formula)) return;
    if (formula.Is(ExprKind::kAnd)) {
      for (const Term* part : formula.parts) AddFormula(*part);
      return;
    }
    if (formula.Is(ExprKind::kIf) || formula.Is(resolve::Builtin::kImplies)) {
      const Value test = FixedValueOf(formula[0]);
      if (test.is_bool() && (test.as_bool() || formula.parts.size() > 2)) AddFormula(formula[test.as_bool() ? 1 : 2]);
      if (test.is_bool()) return;
    }
    const bool has_one_name = formula.Is(ExprKind::kForAll) && formula.names.size() == 1 && formula.parts.size() == 2 &&
                              !formula.expr->bounds[0].is_tuple;
    const Value set = has_one_name ? FixedValueOf(formula[1]) : Value::Unset();
    if (!set.is_set() || set.size() > kSplitElementsMax) {
      const auto distance = [&meter = meter_, &formula](const State& state) { return meter.Of(formula, state); };
      return AddCondition(formula, SubjectOf(formula), distance);
    }
    for (const Value& element : set.items()) {
      terms().value_of(formula.names[0]) = element;
      AddFormula(formula[0]);
    }
    terms().value_of(formula.names[0]) = Value::Unset();
  }

  void AddAction(const ExpandedAction& action, const observe::ObservedStep& step) {
    using Kind = ExpandedAction::Kind;
    if (action.kind == Kind::kGuard && !action.is_negated) return AddFormula(*action.term);
    if (action.kind == Kind::kAssignment || action.kind == Kind::kUnchanged) {
      for (const observe::Fact& fact : step.updates) {
        if (std::ranges::binary_search(action.slots, fact.path.slot))
          AddWholeAction(action, step, {&fact, 1}, SubjectOfPath(fact.path));
      }
      return;
    }
    if (action.kind == Kind::kOther) return;
    terms().Bind(action);
    const auto is_fixed = [&](const ExpandedAction::Argument& argument) {
      return !terms().value_of(argument.name).is_unset() &&
             (argument.source == nullptr || !meter_.ReadsState(*argument.source));
    };
    const bool is_conjunction = action.kind != Kind::kGuard &&
                                (action.kind != Kind::kAny || action.children.size() == 1) &&
                                (action.kind == Kind::kClaimed || std::ranges::all_of(action.arguments, is_fixed));
    for (std::size_t i = 0; is_conjunction && i < action.children.size(); ++i) AddAction(action.children[i], step);
    terms().Unbind(action);
    if (!is_conjunction) AddWholeAction(action, step, step.updates, 0);
  }

  [[nodiscard]] std::vector<Condition> Take() { return std::move(conditions_); }

 private:
  [[nodiscard]] TermEvaluator& terms() { return meter_.terms(); }

  // Unset: the term reads the state, or has no value.
  [[nodiscard]] Value FixedValueOf(const Term& term) {
    return meter_.ReadsState(term) || !terms().IsBound(term) ? Value::Unset() : terms().In(term, frame_);
  }

  // A path has the number that SubjectOfPath gives it.
  [[nodiscard]] std::uint64_t HashOf(const Term& term) {
    if (const Value value = FixedValueOf(term); !value.is_unset()) return value.hash();
    if (term.form != Term::Form::kPlain) return 0;
    if (term.Is(ExprKind::kVariable) && meter_.ReadsState(term)) return MixHash(1, meter_.SlotsOf(term).front());
    if (term.Is(ExprKind::kFunctionApply)) return MixHash(HashOf(term[0]), HashOf(term[1]));
    if (term.Is(ExprKind::kField)) return MixHash(HashOf(term[0]), Value::String(term.expr->text).hash());
    std::uint64_t hash =
        MixHash(static_cast<std::uint64_t>(term.expr->kind), static_cast<std::uint64_t>(term.expr->builtin));
    for (const Term* part : term.parts) hash = MixHash(hash, HashOf(*part));
    return hash;
  }

  [[nodiscard]] std::uint64_t SubjectOf(const Term& formula) {
    if (!formula.Is(resolve::Builtin::kEqual) || meter_.ReadsState(formula[0]) == meter_.ReadsState(formula[1]))
      return 0;
    return HashOf(formula[meter_.ReadsState(formula[0]) ? 0 : 1]);
  }

  void AddWholeAction(const ExpandedAction& action, const observe::ObservedStep& step,
                      std::span<const observe::Fact> facts, std::uint64_t subject) {
    AddCondition(*action.term, subject, [&meter = meter_, &action, &step, facts](const State& state) {
      (void)meter.terms().Begin(step.action ? &*step.action : nullptr);
      return meter.Of(action, facts, state);
    });
  }

  // The condition keeps the values that the free names of the term have now.
  template <typename Measure>
  void AddCondition(const Term& term, std::uint64_t subject, Measure measure) {
    std::vector<Value> values;
    values.reserve(term.free.size());
    for (const program::NameId name : term.free) values.push_back(terms().value_of(name));
    const auto distance = [&terms = terms(), line = line_, &term, values, measure](const State& state) {
      for (std::size_t i = 0; i < values.size(); ++i) terms.value_of(term.free[i]) = values[i];
      const GoalDistance result = line != nullptr ? measure(line->states().Make(state, line->frame())) : measure(state);
      for (const program::NameId name : term.free) terms.value_of(name) = Value::Unset();
      return result;
    };
    conditions_.push_back({distance, meter_.SlotsOf(term), subject});
  }

  DistanceMeter& meter_;
  const observe::StateTerms* line_;
  State frame_;
  std::vector<Condition> conditions_;
};

PreconditionFinder::PreconditionFinder(Stepper& stepper)
    : spec_(std::make_unique<Formulas>(stepper.program(), stepper.evaluator(), SpecSlotsOf(stepper.program()))),
      is_read_(stepper.program().spec->variables.size()) {}

PreconditionFinder::~PreconditionFinder() = default;

void PreconditionFinder::Add(Condition condition, Conditions& conditions) {
  conditions.push_back(conditions_.emplace_back(std::make_unique<Condition>(std::move(condition))).get());
}

bool PreconditionFinder::AddGoals(const observe::StateTerms& line, Conditions& conditions) {
  observe::MappedStates& states = line.states();
  if (!mapping_) mapping_ = std::make_unique<Formulas>(states.module(), states.evaluator(), SpecSlotsOf(states));
  DistanceMeter& meter = mapping_->meter;
  Splitter splitter(meter, &line);
  std::vector<Goal> bound_goals;
  std::set<std::uint32_t> slots;
  bool chooses_from_state = false;
  for (const Goal& goal : line.plan().goals) {
    if (goal.kind == Goal::Kind::kArguments || goal.to > 0) break;
    if (goal.kind == Goal::Kind::kTest && states.uses().Of(goal.expr).bound.empty()) {
      splitter.AddFormula(meter.terms().Expand(goal.expr));
      continue;
    }
    bound_goals.push_back(goal);
    const DistanceMeter::Slots& read = meter.SlotsOf(meter.terms().Expand(goal.expr));
    slots.insert(read.begin(), read.end());
    chooses_from_state = chooses_from_state || (goal.kind == Goal::Kind::kMember && !read.empty());
  }
  for (Condition& condition : splitter.Take()) Add(std::move(condition), conditions);
  if (slots.empty()) return false;
  const auto distance = [&meter, &line, bound_goals](const State& state) {
    State module_state = line.states().Make(state, line.frame());
    return DistanceOfGoals(meter, line.states(), bound_goals, module_state);
  };
  Add({distance, {slots.begin(), slots.end()}}, conditions);
  return chooses_from_state;
}

Conditions PreconditionFinder::OfStep(const observe::ObservedStep& step, bool is_observation) {
  Conditions conditions;
  const auto add_facts = [&](const std::vector<observe::Fact>& facts) {
    for (const observe::Fact& fact : facts) {
      const auto distance = [&fact](const State& state) { return DistanceTo(fact, ValueAt(state, fact.path)); };
      Add({distance, {fact.path.slot}, SubjectOfPath(fact.path)}, conditions);
    }
  };
  add_facts(step.reads);
  if (is_observation) add_facts(step.updates);
  // The guards would be measured for every element of that set, also for those that the rule excludes.
  const bool chooses_from_state = step.terms && AddGoals(*step.terms, conditions);
  if (is_observation || chooses_from_state || step.may_stutter || !step.is_disjunct) return conditions;
  Splitter splitter(spec_->meter, nullptr);
  splitter.AddAction(spec_->terms.Begin(step.action ? &*step.action : nullptr), step);
  for (Condition& condition : splitter.Take()) Add(std::move(condition), conditions);
  return conditions;
}

std::vector<Conditions> PreconditionFinder::Of(const observe::Observation& event) {
  const auto note_reads = [&](const observe::ObservedStep& step) {
    for (const auto* facts : {&step.reads, &step.updates}) {
      for (const observe::Fact& fact : *facts) is_read_[fact.path.slot] = true;
    }
    if (!step.terms) return;
    observe::UseFinder& uses = step.terms->states().uses();
    for (const resolve::ExprId formula : step.terms->plan().state_reads) {
      for (const std::uint32_t slot : uses.Of(formula).state) is_read_[uses.SpecSlot(slot)] = true;
      for (const std::uint32_t slot : uses.Of(formula).own) is_read_[uses.SpecSlot(slot)] = true;
    }
  };
  std::vector<Conditions> branches;
  if (const auto* const alternatives = event.steps.empty() ? nullptr : observe::BranchesOf(event.steps.front())) {
    for (const std::vector<observe::ObservedStep>& steps : *alternatives) {
      std::ranges::for_each(steps, note_reads);
      branches.push_back(OfStep(steps.front(), steps.front().terms->plan().is_observation));
    }
  } else if (!event.steps.empty()) {
    std::ranges::for_each(event.steps, note_reads);
    branches.push_back(OfStep(event.steps.front(), event.kind == trace::EventKind::kObserve));
  }
  if (branches.empty()) branches.emplace_back();
  return branches;
}

DistanceMeter::Slots PreconditionFinder::RelevantSlots() {
  for (bool has_grown = true; std::exchange(has_grown, false);) {
    ForEachReadTerm(spec_->terms.Begin(nullptr), [&](std::optional<std::uint32_t> reader, const Term& term) {
      if (reader && !is_read_[*reader]) return;
      for (const std::uint32_t slot : spec_->meter.SlotsOf(term)) {
        has_grown = has_grown || !is_read_[slot];
        is_read_[slot] = true;
      }
    });
  }
  DistanceMeter::Slots slots;
  for (std::uint32_t slot = 0; slot < is_read_.size(); ++slot) {
    if (is_read_[slot]) slots.push_back(slot);
  }
  return slots;
}

}  // namespace kelpie::refine
