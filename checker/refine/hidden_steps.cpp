#include "checker/refine/hidden_steps.h"

#include <algorithm>
#include <optional>
#include <unordered_map>
#include <utility>

#include "checker/eval/action/false_assertion.h"
#include "checker/refine/branch_search.h"
#include "checker/refine/coverage/coverage_tracker.h"
#include "checker/refine/explain/behavior.h"
#include "checker/refine/furthest_line.h"
#include "checker/refine/solver/guards.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;

namespace {

// A candidate and how often each declared action was taken since the last event.
struct Reached {
  Candidate candidate;
  std::vector<std::uint32_t> taken;
  std::uint64_t depth = 0;
};

// States that were reached with no more of any action make others of the same state superfluous.
class ReachedStates {
 public:
  void Add(Reached reached) {
    const std::uint64_t hash = eval::HashState(reached.candidate.state);
    const auto [first, last] = by_hash_.equal_range(hash);
    const auto known_entry = std::find_if(first, last, [&](const auto& entry) {
      const Reached& known = all_[entry.second];
      return std::ranges::equal(known.taken, reached.taken, std::ranges::less_equal()) &&
             eval::SameState(known.candidate.state, reached.candidate.state) &&
             liveness::IsSame(known.candidate.owed, reached.candidate.owed) &&
             FirstViolationOf(known.candidate) >= FirstViolationOf(reached.candidate);
    });
    if (known_entry != last) {
      // Nothing more follows from it, but it may be the better way to the state itself.
      if (IsPreferred(reached.candidate, all_[known_entry->second].candidate))
        better_.push_back(std::move(reached.candidate));
      return;
    }
    by_hash_.emplace(hash, all_.size());
    all_.push_back(std::move(reached));
  }
  [[nodiscard]] bool Has(const State& state) const {
    const auto [first, last] = by_hash_.equal_range(eval::HashState(state));
    return std::any_of(first, last,
                       [&](const auto& entry) { return eval::SameState(all_[entry.second].candidate.state, state); });
  }
  [[nodiscard]] std::size_t size() const { return all_.size(); }
  // By value: adding moves them.
  [[nodiscard]] Reached at(std::size_t i) const { return all_[i]; }
  [[nodiscard]] Frontier Candidates() && {
    Frontier frontier;
    for (Reached& reached : all_) frontier.push_back(std::move(reached.candidate));
    for (Candidate& candidate : better_) frontier.push_back(std::move(candidate));
    MergeEqual(frontier);
    return frontier;
  }

 private:
  std::vector<Reached> all_;
  Frontier better_;
  std::unordered_multimap<std::uint64_t, std::size_t> by_hash_;
};

struct StateLess {
  bool operator()(const State& a, const State& b) const {
    return std::ranges::lexicographical_compare(a, b, eval::ValueLess());
  }
};

bool HasUnnamedStep(const observe::ObservedStep& rule) {
  return std::ranges::any_of(*observe::BranchesOf(rule), [](const auto& branch) { return !branch.front().action; });
}

// A branch of the rule that names no action is about the steps of `hidden`.
std::vector<State> SortedSuccessorsBy(Stepper& stepper, const observe::ObservedStep& rule,
                                        const eval::ClaimedAction& hidden, const State& state,
                                        const StepContext& context, StepResult& result) {
  Frontier successors;
  BranchSearch search(&stepper, rule, context, result);
  search.set_default_action(&hidden);
  search.Run({state}, successors);
  std::vector<State> states = StatesOf(successors);
  std::ranges::sort(states, StateLess());
  return states;
}

// Of the steps before earlier events a chain needs those that the result lists, and the last one for its count.
void DropUnlisted(const HiddenTrail& trail, std::uint64_t listed_max) {
  if (!trail || !trail->from.empty()) return;
  while (trail->earlier && trail->earlier->count > listed_max) trail->earlier = HiddenTrail(trail->earlier->earlier);
}

}  // namespace

void HiddenOptions::Allow(const HiddenAction& action) {
  const auto known = std::ranges::find(actions, action.name, &HiddenAction::name);
  if (known == actions.end()) {
    actions.push_back(action);
  } else {
    known->times_max = std::max(known->times_max, action.times_max);
  }
}

bool HiddenOptions::has_unbounded() const { return std::ranges::any_of(actions, &HiddenAction::is_unbounded); }

HiddenSteps::HiddenSteps(Stepper& stepper) : stepper_(stepper), options_(stepper.budget().hidden) {
  const program::Program& program = stepper.program();
  for (const HiddenAction& hidden : options_.actions) {
    const program::ActionOperator* const action = program.FindClaimable(hidden.name);
    if (action == nullptr) {
      bad_input_ = {"unknown-hidden-action", "an action that may be hidden is no disjunct of Next", hidden.name,
                    "the name of an action of " + program.spec->name, "see --hidden"};
      return;
    }
    paths_.push_back(std::make_unique<program::ClaimPaths>(program::FindClaimPaths(program, action->definition)));
    eval::ClaimedAction claim{.paths = paths_.back().get()};
    claim.parameters.resize(program.spec->definition(action->definition).parameters.size());
    all_.push_back({claims_.size(), claim});
    claims_.push_back(std::move(claim));
  }
}

// Whether the event can come next; of several steps in one, the first.
bool HiddenSteps::CanFollow(const State& state, const observe::Observation& event, const StepContext& context,
                            StepResult& result) {
  const observe::ObservedStep& step = event.steps.front();
  if (event.kind == trace::EventKind::kObserve) return Stepper::IsObservedIn(state, step, result);
  Frontier next;
  stepper_.Expand(state, step, observe::PinnedValues(step, state.size()), context, result, next);
  return !next.empty();
}

namespace {

std::vector<std::pair<std::string, Value>> ArgumentsOf(const eval::ClaimedAction& claim,
                                                       const program::Program& program) {
  std::vector<std::pair<std::string, Value>> arguments;
  if (claim.paths == nullptr) return arguments;
  for (const auto& [name, value] : ClaimedArguments(program, claim)) {
    if (std::ranges::count(arguments, name, &std::pair<std::string, Value>::first) == 0)
      arguments.emplace_back(name, value);
  }
  return arguments;
}

}  // namespace

// An action whose arguments nobody can list, as the time that passes: some of its steps behind which the event can
// come. The event says which do, by its guard, its effect and what it shows.
std::vector<symbolic::Behavior> HiddenSteps::StepsEnabling(const State& from, const eval::ClaimedAction& action,
                                                           const observe::Observation& event,
                                                           const EventReference& where) {
  constexpr std::size_t kWaysMax = 4;
  const observe::ObservedStep& step = event.steps.front();
  if (!step.is_disjunct || step.terms || step.formulas) return {};
  symbolic::UnknownStates states = stepper_.MakeUnknownStates(stepper_.guard_options().limits);
  const std::vector<std::optional<Value>> nothing(from.size());
  states.BeginAt({from});
  states.Take({.claim = &action, .pinned = &nothing, .name = "a hidden step"});
  states.RequireSteps(stepper_.program().action_properties);
  states.Require(stepper_.properties().InvariantConjuncts());
  bool is_told = true;  // what is not is asked when the event comes
  states.Agree(KnownPlaces(step.reads, false, is_told));
  const std::vector<symbolic::PlaceFact> updates = KnownPlaces(step.updates, false, is_told);
  if (event.kind == trace::EventKind::kObserve) {
    states.Agree(updates);
  } else {
    const auto pinned = observe::PinnedValues(step, from.size());
    symbolic::GuardRequest request{.claim = step.action ? &*step.action : nullptr, .pinned = &pinned};
    for (const symbolic::PlaceFact& place : updates) {
      if (!place.path.empty()) request.facts.push_back(place);
    }
    request.name = QueryName(where, step);
    states.Take(request);
  }
  return states.Find(kWaysMax).behaviors;
}

Candidate HiddenSteps::Extend(const Candidate& from, const State& next, std::size_t action,
                              const eval::ClaimedAction& claim, std::vector<std::pair<std::string, Value>> arguments,
                              const EventReference& where) {
  eval::WorkMeter::Count(eval::Work::kHiddenStep);
  ++step_count_;
  auto step = std::make_shared<HiddenStep>();
  step->before = where.index;
  step->before_id = where.id;
  if (LengthOf(from.hidden) < options_.listed_max) step->before_file = where.file;
  step->before_line = where.line;
  step->action = options_.actions[action].name;
  step->arguments = std::move(arguments);
  step->from = from.state;
  step->earlier = from.hidden;
  step->count = LengthOf(from.hidden) + 1;
  Candidate to{next, std::move(step)};
  stepper_.Link(from, WitnessKind::kHidden, claim, where, to);
  return to;
}

// Which steps from one state a mapping's HiddenStep allows. It evaluates the rule when a step first needs it.
class HiddenSteps::RuleFilter {
 public:
  // All arguments outlive the object. Without a rule it allows every step.
  RuleFilter(Stepper& stepper, const observe::ObservedStep* rule, const State& from, const StepContext& context,
             StepResult& result)
      : stepper_(stepper), rule_(rule), from_(from), context_(context), result_(result) {}

  [[nodiscard]] const State& from() const { return from_; }
  [[nodiscard]] bool Allows(const eval::ClaimedAction& action, const State& next) {
    if (rule_ == nullptr) return true;
    if (action_ == nullptr || (action_ != &action && HasUnnamedStep(*rule_)))
      allowed_ = SortedSuccessorsBy(stepper_, *rule_, action, from_, context_, result_);
    action_ = &action;
    return std::ranges::binary_search(allowed_, next, StateLess());
  }

 private:
  Stepper& stepper_;
  const observe::ObservedStep* rule_;
  const State& from_;
  const StepContext& context_;
  StepResult& result_;
  const eval::ClaimedAction* action_ = nullptr;  // of the last question
  std::vector<State> allowed_;  // sorted
};

const observe::ObservedStep* HiddenSteps::RuleBefore(const observe::Observation* event) const {
  return event != nullptr && event->hidden ? event->hidden.get() : options_.last_rule.get();
}

eval::Status HiddenSteps::ForEachStep(const Instance& instance, RuleFilter& filter,
                                      eval::FunctionRef<bool(const eval::Successor&)> visit) {
  const State& from = filter.from();
  eval::Status status = stepper_.evaluator().Successors(from, {.claim = &instance.claim}, [&](const auto& next) {
    eval::WorkMeter::Count(eval::Work::kState);
    return eval::SameState(from, next.state) || !filter.Allows(claims_[instance.action], next.state) || visit(next);
  });
  eval::DropFalseAssertion(stepper_.program(), status);
  return status;
}

void HiddenSteps::ForEachStep(const State& from, std::size_t action, const observe::Observation& next_event,
                              const EventReference& where, StepResult& result,
                              eval::FunctionRef<void(const eval::Successor&)> visit) {
  const StepContext context{where};
  RuleFilter filter(stepper_, RuleBefore(&next_event), from, context, result);
  const eval::Status status = ForEachStep(all_[action], filter, [&](const eval::Successor& next) {
    visit(next);
    return true;
  });
  if (status) result.error = status;
}

bool HiddenSteps::Follow(Candidate& candidate, std::span<const State> path, const observe::Observation& next_event,
                         const EventReference& where, StepResult& result) {
  if (path.size() - 1 > options_.steps_max) return false;
  DropUnlisted(candidate.hidden, options_.listed_max);
  std::vector<std::uint32_t> taken(claims_.size());
  for (const State& next : path.subspan(1)) {
    std::optional<Candidate> reached;
    for (std::size_t action = 0; action < claims_.size() && !reached; ++action) {
      if (taken[action] == options_.actions[action].times_max) continue;
      ForEachStep(candidate.state, action, next_event, where, result, [&](const eval::Successor& successor) {
        if (reached || !eval::SameState(successor.state, next)) return;
        reached = Extend(candidate, next, action, claims_[action], successor.action().arguments, where);
        CoverageTracker::AddHiddenStep(successor.definition, *reached);
        ++taken[action];
      });
    }
    if (!reached || !stepper_.properties().Holds(candidate.state, next, result.error)) return false;
    candidate = std::move(*reached);
  }
  return true;
}

void HiddenSteps::Closure(Frontier& frontier, const EventReference& where, const observe::Observation* next_event,
                          StepResult& result, bool is_counted) {
  const Budget& budget = stepper_.budget();
  if (is_endless_) {
    result.limit = FrontierLimit(budget);
    return;
  }
  const StepContext context{.where = where, .is_one_of_many = frontier.size() > 1};
  ReachedStates reached;
  for (Candidate& candidate : frontier) {
    DropUnlisted(candidate.hidden, options_.listed_max);
    reached.Add({std::move(candidate), std::vector<std::uint32_t>(claims_.size()), 0});
  }
  const std::size_t told_count = reached.size();            // that need no hidden step
  bool is_any_ready = false;                                // the event can follow on one of them
  const std::uint64_t states_max = std::min(budget.frontier_max, closure_max_);
  const std::size_t reached_max = 2 * states_max;  // before equal states are merged
  for (std::size_t i = 0; i < reached.size() && reached.size() <= reached_max; ++i) {
    if (budget.furthest != nullptr) budget.furthest->Tick(&where);
    const Reached from = reached.at(i);
    const State& state = from.candidate.state;
    RuleFilter filter(stepper_, RuleBefore(next_event), state, context, result);
    for (const Instance& instance : restriction_ != nullptr ? *restriction_ : all_) {
      const std::size_t action = instance.action;
      if (from.taken[action] == options_.actions[action].times_max) {
        if (restriction_ == nullptr || has_met_bound_) continue;
        RuleFilter all(stepper_, nullptr, state, context, result);
        const auto is_known = [&](const eval::Successor& next) { return !(has_met_bound_ = !reached.Has(next.state)); };
        if (ForEachStep(instance, all, is_known)) has_met_bound_ = true;
        continue;
      }
      const auto take = [&](const State& next, const eval::ClaimedAction& claim, resolve::DefinitionId taken,
                            std::vector<std::pair<std::string, Value>> arguments) {
        if (!stepper_.properties().Holds(state, next, result.error)) return true;
        if (from.depth == options_.steps_max) {
          result.AddGap({.limit = {"max-hidden", options_.steps_max, "--max-hidden"}, .overrides = true});
          return false;
        }
        Reached more{Extend(from.candidate, next, action, claim, std::move(arguments), where), from.taken,
                     from.depth + 1};
        if (is_counted) CoverageTracker::AddHiddenStep(taken, more.candidate);
        more.taken[action] += options_.actions[action].is_unbounded() ? 0 : 1;
        reached.Add(std::move(more));
        return reached.size() <= reached_max;
      };
      const auto visit = [&](const eval::Successor& successor) {
        return take(successor.state, claims_[action], successor.definition, successor.action().arguments);
      };
      const eval::Status status = ForEachStep(instance, filter, visit);
      const bool is_endless = status && status->kind == eval::ErrorKind::kNotEnumerable;
      if (!is_endless || !stepper_.may_solve()) {
        if (status) result.error = status;
        continue;
      }
      result.AddGap({.limit = {"hidden", 0, "events that show what " + options_.actions[action].name + " did"}});
      if (next_event == nullptr || next_event->steps.empty() || CanFollow(from.candidate.state, *next_event, context, result)) continue;
      for (std::size_t one = 0; !is_any_ready && one < told_count; ++one)
        is_any_ready = CanFollow(reached.at(one).candidate.state, *next_event, context, result);
      if (is_any_ready) continue;
      const program::ActionOperator* const named = stepper_.program().FindAction(options_.actions[action].name);
      const resolve::DefinitionId taken =
          named != nullptr && named->is_leaf ? named->definition : resolve::DefinitionId();
      for (const symbolic::Behavior& way : StepsEnabling(from.candidate.state, instance.claim, *next_event, where)) {
        if (eval::SameState(state, way.states[1]) || !filter.Allows(claims_[action], way.states[1])) continue;
        (void)take(way.states[1], way.steps.front(), taken, ArgumentsOf(way.steps.front(), stepper_.program()));
      }
    }
  }
  const bool is_cut_off = reached.size() > reached_max;
  frontier = std::move(reached).Candidates();
  if (is_cut_off || frontier.size() > states_max) result.limit = FrontierLimit(budget);
  is_endless_ = is_cut_off && options_.has_unbounded();
}

namespace {

bool IsSameStep(const HiddenUse& use, const HiddenStep& step) {
  return use.before == step.before && use.action == step.action &&
         std::equal(use.arguments.begin(), use.arguments.end(), step.arguments.begin(), step.arguments.end(),
                    [](const auto& a, const auto& b) { return a.first == b.first && eval::Same(a.second, b.second); });
}

}  // namespace

void HiddenSteps::Report(const Candidate& end, CheckResult& report) const {
  report.hidden_unlisted = LengthOf(end.hidden);
  for (const HiddenStep* step = end.hidden.get(); step != nullptr; step = step->earlier.get()) {
    if (step->count > options_.listed_max) continue;
    --report.hidden_unlisted;
    const bool is_same = !report.hidden.empty() && IsSameStep(report.hidden.back(), *step);
    if (!is_same) {
      report.hidden.push_back({step->before, step->before_id, step->action, step->arguments, 0, false,
                               step->before_file, step->before_line});
    }
    ++report.hidden.back().count;
  }
  std::reverse(report.hidden.begin(), report.hidden.end());
}

}  // namespace kelpie::refine
