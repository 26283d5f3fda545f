#include "checker/refine/solver/symbolic_frontier.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include "checker/eval/work_limit.h"
#include "checker/liveness/progress.h"
#include "checker/observe/mapping/predicate_import.h"
#include "checker/observe/state_terms.h"
#include "checker/refine/solver/guards.h"
#include "checker/symbolic/unknown_states.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using observe::ObservedStep;
using symbolic::PlaceFact;

namespace {

constexpr std::size_t kSettledMax = 4;  // so many states are a frontier as any other
constexpr std::size_t kTriesMax = 16;
constexpr std::size_t kListedMax = 64;
constexpr std::size_t kFollowedMax = 128;           // of those that may not be all
constexpr std::size_t kImportedExprsMax = 200'000;  // in one window; the solver does not get later formulas

// Of many some, from near and far.
void KeepFollowed(Frontier& frontier) {
  MergeEqual(frontier);
  if (frontier.size() <= kFollowedMax) return;
  for (std::size_t i = 1; i < kFollowedMax; ++i) {
    const std::size_t at = i * frontier.size() / kFollowedMax;
    if (at != i) frontier[i] = std::move(frontier[at]);
  }
  frontier.resize(kFollowedMax);
}

}  // namespace

// The events that the search can backtrack over, and the places between them from which it can begin again.
struct SymbolicFrontier::Window {
  struct Event {
    ObservedStep step;
    EventReference where;
    bool is_observation = false;
    bool is_noted = false;  // in the writers
    // Of an event that may be more steps than can be listed: the one that is followed.
    std::optional<eval::ClaimedAction> chosen = std::nullopt;
    std::optional<observe::StepFormulas> formulas = std::nullopt;  // imported when the solver first needs them
    std::shared_ptr<const ObservedStep> hidden_rule = nullptr;
    std::vector<std::size_t> hidden = {};  // the declared actions that the solver takes before it
  };
  struct Place {
    Frontier from;          // empty: the start
    std::size_t event = 0;  // that comes next
  };

  const observe::StepFormulas& FormulasOf(Event& event) {
    if (event.formulas) return *event.formulas;
    if (editor.program()->spec->exprs.size() > exprs_max)
      return event.formulas.emplace(observe::StepFormulas{{}, false});
    return event.formulas.emplace(observe::ImportStep(event.step, event.is_observation, editor));
  }

  program::ExprEditor editor;      // the solver's copy of the program, which gets the formulas of a mapping
  symbolic::UnknownStates few;     // with small sets and short sequences alone: these do mostly, and cost little
  symbolic::UnknownStates states;  // with all that the limits allow
  std::function<void(symbolic::UnknownStates&)> begin;  // at the start
  std::vector<Event> events;                            // since the first place
  std::vector<Place> places;
  std::vector<resolve::ExprId> invariants;
  std::size_t exprs_max = editor.program()->spec->exprs.size() + kImportedExprsMax;
  std::size_t found_max = kSettledMax;                 // behaviors that the solver is asked for
  bool is_forgetful = false;                           // there may be behaviors that the solver does not look for
  std::uint64_t queries_end = UINT64_MAX;              // for the present event
  std::optional<ObservedStep> initial = std::nullopt;  // an init event whose formulas the solver does not have
};

SymbolicFrontier::SymbolicFrontier(Stepper& stepper, CoverageTracker& coverage, History& history)
    : stepper_(stepper),
      coverage_(coverage),
      history_(history),
      is_available_(stepper.budget().holds_unknown && stepper.budget().hidden.actions.empty() &&
                    stepper.progress() == nullptr && stepper.may_solve()) {}

SymbolicFrontier::~SymbolicFrontier() = default;

void SymbolicFrontier::Abandon() {
  window_.reset();
  is_available_ = false;
}

std::optional<resolve::ExprId> SymbolicFrontier::Open(const ObservedStep* initial) {
  window_.reset();
  coverage_.NoteBranching();
  const symbolic::GuardLimits& limits = stepper_.guard_options().limits;
  symbolic::GuardLimits few = limits;
  few.sequence_length_max = std::min<std::size_t>(few.sequence_length_max, 1);
  const eval::EvalOptions& options = stepper_.evaluator().options();
  symbolic::SolverCounts& counts = stepper_.Solver().counts();
  program::ExprEditor editor(stepper_.program());
  const auto imported = initial != nullptr ? observe::ImportPredicate(*initial, editor) : std::nullopt;
  if (imported) start_evaluator_ = std::make_unique<eval::Evaluator>(editor.program(), stepper_.constants(), options);
  eval::Evaluator& evaluator = imported ? *start_evaluator_ : stepper_.evaluator();
  const auto make = [&](const symbolic::GuardLimits& own) -> symbolic::UnknownStates {
    return {editor.program(), stepper_.constants(), evaluator, options.limits, own, counts};
  };
  if (!hidden_ && !stepper_.budget().hidden.actions.empty()) hidden_ = std::make_unique<HiddenSteps>(stepper_);
  window_.reset(new Window{.editor = editor, .few = make(few), .states = make(limits)});
  window_->invariants = stepper_.properties().InvariantConjuncts();
  window_->places.emplace_back();
  return imported;
}

bool SymbolicFrontier::BeginWhere(std::vector<resolve::ExprId> conjuncts, const std::vector<observe::Fact>& known,
                                  const ObservedStep* initial, const EventReference& where, Frontier& frontier,
                                  StepResult& result) {
  bool is_told = true;
  const std::vector<PlaceFact> places = KnownPlaces(known, false, is_told);
  const Budget& budget = stepper_.budget();
  if (!budget.holds_unknown || !stepper_.may_solve() || !is_told) return false;
  // With hidden actions or liveness a sample decides less than a longer list of states, if the search can take one.
  if (!is_available_ && frontier.size() > budget.frontier_max && budget.strategy != Strategy::kFrontier) return false;
  frontier.clear();
  const bool has_formulas = initial != nullptr && initial->terms;
  const std::optional<resolve::ExprId> imported = Open(has_formulas ? initial : nullptr);
  const auto find = [&](bool is_imported) {
    if (has_formulas && !is_imported) window_->initial = *initial;
    window_->begin = [conjuncts, places, invariants = window_->invariants](symbolic::UnknownStates& states) {
      states.BeginWhere(conjuncts);
      states.Agree(places);
      states.Require(invariants);
    };
    return FindFrom(0, window_->states, false, {where}, result);
  };
  if (imported) conjuncts.push_back(*imported);
  symbolic::FoundBehaviors found = find(imported.has_value());
  if (imported && found.behaviors.empty() && !found.is_all) {  // the solver may lack an operator of the mapping
    conjuncts.pop_back();
    Open();
    found = find(false);
  }
  if (!found.behaviors.empty()) {
    frontier = Settle(found, 0);
    return true;
  }
  if (!found.is_all) result.AddGap(WhyIncomplete(), where);
  window_.reset();
  return found.is_all;
}

SymbolicFrontier::Outcome SymbolicFrontier::BeginAtStep(Frontier& frontier, const ObservedStep& step,
                                                        const StepContext& context, StepResult& result) {
  Open();
  window_->places.front().from = frontier;
  window_->events.push_back({step, context.where});
  return Backtrack(frontier, context, result);
}

std::optional<SymbolicFrontier::Outcome> SymbolicFrontier::TryAtStep(Frontier& frontier, const ObservedStep& step,
                                                                     const StepContext& context) {
  StepResult result;
  const Outcome outcome = BeginAtStep(frontier, step, context, result);
  if (outcome == Outcome::kExplained || outcome == Outcome::kRefuted) return outcome;
  window_.reset();
  return std::nullopt;
}

void SymbolicFrontier::ListLastStates(Frontier& frontier) {
  if (window_->is_forgetful || window_->events.empty() || stepper_.progress() != nullptr) return;
  const EventReference where = window_->events.back().where;
  StepResult result;
  window_->queries_end = UINT64_MAX;
  window_->found_max = kListedMax;
  const symbolic::FoundBehaviors found = FindFrom(0, window_->states, false, {where}, result);
  window_->found_max = kSettledMax;
  if (found.is_all && !found.behaviors.empty()) frontier = Settle(found, 0);
}

bool SymbolicFrontier::is_out_of_queries() const { return stepper_.Solver().counts().queries > window_->queries_end; }

symbolic::Incomplete SymbolicFrontier::WhyIncomplete() const {
  const auto& gap = window_->states.incomplete();
  if (is_out_of_queries())
    return {"max-queries", stepper_.guard_options().queries_max, "--max-queries",
            "too much is open for so many queries"};
  if (gap) return *gap;
  if (hidden_) {
    return {"hidden", 0, "finite sets for the first states",
            "not all hidden steps were tried from first states that cannot be listed"};
  }
  if (window_->is_forgetful)
    return {"max-back", stepper_.guard_options().back_max, "--max-back", "an earlier event may have been another step"};
  return {"choices", kSettledMax, "events that say more of what they were",
          "what the solver cannot be told refuses the states that it finds"};
}

// Gives the solver all events since a place. `is_one`: only the first of them may be another step than the one that is
// followed. `has_formulas`: with those of a mapping.
bool SymbolicFrontier::Encode(std::size_t place, symbolic::UnknownStates& states, bool is_one, bool has_formulas,
                              const StepContext& context) {
  const Window::Place& begun = window_->places[place];
  if (begun.from.empty()) {
    window_->begin(states);
  } else {
    states.BeginAt(StatesOf(begun.from));
  }
  bool is_told = !begun.from.empty() || !window_->initial;  // all that the events say
  const auto take = [&](const symbolic::GuardRequest& request, const std::vector<resolve::ExprId>& formulas) {
    states.Take(request);
    for (const resolve::ExprId formula : formulas) states.RequireSteps({{.action = formula}});
    states.RequireSteps(stepper_.program().action_properties);
    states.Require(window_->invariants);
  };
  for (std::size_t i = begun.event; i < window_->events.size() && !is_out_of_queries(); ++i) {
    Window::Event& event = window_->events[i];
    for (const std::size_t hidden : event.hidden)
      take({.claim = &hidden_->claims()[hidden], .name = "a hidden step"}, {});
    std::vector<resolve::ExprId> formulas;
    if (has_formulas) formulas = window_->FormulasOf(event).conjuncts;
    const std::vector<PlaceFact> reads = KnownPlaces(event.step.reads, false, is_told);
    const std::vector<PlaceFact> updates = KnownPlaces(event.step.updates, !event.is_observation, is_told);
    is_told = is_told && event.step.closed_slots.empty() && !event.step.terms && !event.step.formulas;
    states.Agree(reads);
    if (event.is_observation) {
      states.Agree(updates);
      states.Require(formulas);
      continue;
    }
    const auto pinned = observe::PinnedValues(event.step, stepper_.program().spec->variables.size());
    const auto& action = is_one && i > begun.event && event.chosen ? event.chosen : event.step.action;
    symbolic::GuardRequest request{.claim = action ? &*action : nullptr, .pinned = &pinned};
    for (const PlaceFact& fact : updates) {
      if (!fact.path.empty() || fact.change != symbolic::PlaceChange::kIs) request.facts.push_back(fact);
    }
    request.name = QueryName(context.where, event.step);
    take(request, formulas);
  }
  return is_told;
}

// Behaviors from a place through all events since, a few.
symbolic::FoundBehaviors SymbolicFrontier::FindFrom(std::size_t place, symbolic::UnknownStates& states, bool is_one,
                                                    const StepContext& context, StepResult& result) {
  const Window::Place& begun = window_->places[place];
  const bool is_told = Encode(place, states, is_one, true, context);
  if (is_out_of_queries()) return {};
  symbolic::FoundBehaviors found = states.Find(window_->found_max);
  // Where a formula has no value or an operator that the solver lacks, the mapping's own evaluation decides.
  const auto has_formulas = [](const Window::Event& one) { return one.formulas && !one.formulas->conjuncts.empty(); };
  const bool is_unclear = states.error() || (states.incomplete() && states.incomplete()->name == "unsupported");
  if (is_unclear && found.behaviors.empty() && std::ranges::any_of(window_->events, has_formulas)) {
    Encode(place, states, is_one, false, context);
    if (is_out_of_queries()) return {};
    found = states.Find(window_->found_max);
  }
  if (const auto& disagreement = states.disagreement()) {
    if (eval::WorkLimit::is_reached()) return {};  // the evaluator had no work left to confirm the behaviors
    throw Disagreement("the two guard engines disagree at event " + std::to_string(context.where.index) + ": " +
                       disagreement->values);
  }
  if (is_told && !states.incomplete()) return found;
  // What the solver was not told is looked at here.
  const auto is_refused = [&](const symbolic::Behavior& behavior) {
    return !Explains(behavior, begun.event, result);
  };
  if (std::erase_if(found.behaviors, is_refused) > 0) found.is_all = false;
  return found;
}

// Whether the action with the arguments of `step` leads to `after`.
bool SymbolicFrontier::IsStep(const State& before, const ObservedStep& step, const State& after) {
  const EventReference nowhere;
  StepResult unused;
  Frontier next;
  stepper_.Expand(before, step, Stepper::Pinned(after.begin(), after.end()), {nowhere}, unused, next);
  return std::ranges::any_of(next, [&](const Candidate& one) { return eval::SameState(one.state, after); });
}

bool SymbolicFrontier::Explains(const symbolic::Behavior& behavior, std::size_t event, StepResult& result) {
  if (stepper_.properties().BrokenInvariant(behavior.states.front(), result.error)) return false;
  if (event == 0 && window_->initial && !Stepper::IsObservedIn(behavior.states.front(), *window_->initial, result))
    return false;
  std::size_t at = 0;
  for (; event < window_->events.size(); ++event) {
    const Window::Event& one = window_->events[event];
    at += one.hidden.size();
    const State& before = behavior.states[at];
    std::optional<ObservedStep> computed;
    const ObservedStep* const said = Stepper::Bind(before, one.step, computed, result);
    if (said == nullptr) return false;
    if (one.is_observation) {
      if (!Stepper::IsObservedIn(before, *said, result)) return false;
      continue;
    }
    const State& after = behavior.states[++at];
    if (stepper_.CheckSuccessor(before, *said, after, result)) return false;
    // The solver may have chosen other arguments than the mapping computes.
    const bool computes = one.step.terms && !one.step.terms->plan().computed_arguments.empty();
    if (computes && !IsStep(before, *said, after)) return false;
  }
  return true;
}

// The candidate at the place with which the behavior begins.
Candidate SymbolicFrontier::StartOf(const symbolic::Behavior& behavior, std::size_t place) const {
  const auto& [begun, begin] = window_->places[place];
  const auto from = std::ranges::find_if(
      begun, [&](const Candidate& one) { return eval::SameState(one.state, behavior.states.front()); });
  Candidate start = from != begun.end() ? *from : Candidate{behavior.states.front()};
  if (begun.empty() && stepper_.progress() != nullptr) start.owed = stepper_.progress()->Begin();
  if (!start.way && stepper_.budget().kept_steps_min > 0)
    start.way = StartWay(start.state, begin < window_->events.size() ? window_->events[begin].where.index - 1 : 0);
  return start;
}

// The behaviors become candidates, with all that happened on their ways. Where they are all that there are, the walk
// goes on as any other.
Frontier SymbolicFrontier::Settle(const symbolic::FoundBehaviors& found, std::size_t place) {
  const std::size_t begin = window_->places[place].event;
  std::vector<Window::Place> places;  // behind it
  Frontier settled;
  for (const symbolic::Behavior& behavior : found.behaviors) {
    Candidate at = StartOf(behavior, place);
    std::size_t step = 0;
    for (std::size_t i = begin; i < window_->events.size(); ++i) {
      Window::Event& event = window_->events[i];
      if (event.is_observation) {
        Candidate same = at;
        stepper_.Link(at, WitnessKind::kObserve, std::nullopt, event.where, same);
        at = std::move(same);
        continue;
      }
      const eval::ClaimedAction& claim = behavior.steps[step];
      Candidate next{behavior.states[++step]};
      const bool is_named = claim.paths != nullptr;
      if (&behavior == &found.behaviors.front() && is_named && (event.chosen || i == begin)) {
        event.chosen = claim;
        if (i > begin) places.push_back({{at}, i});
      }
      stepper_.Link(at, WitnessKind::kStep, is_named ? std::optional(claim) : std::nullopt, event.where, next);
      next.action = is_named ? claim.paths->definition : resolve::DefinitionId{};
      coverage_.Extend(at, event.step, next);
      if (!std::exchange(event.is_noted, true)) history_.NoteStep(at.state, next.state, event.step, event.where);
      at = std::move(next);
    }
    settled.push_back(std::move(at));
  }
  MergeEqual(settled);
  const bool has_all_obligations = stepper_.progress() == nullptr || window_->events.empty();
  if (place == 0 && found.is_all && !window_->is_forgetful && has_all_obligations) {
    window_.reset();
    return settled;
  }
  window_->places.resize(place + 1);
  std::move(places.begin(), places.end(), std::back_inserter(window_->places));
  window_->places.push_back({{settled.front()}, window_->events.size()});
  return settled;
}

// The successors of the sample. Sets `is_unbounded` if one of its states has more than can be listed.
Frontier SymbolicFrontier::FollowAll(const Frontier& frontier, const ObservedStep& step, const StepContext& context,
                                     StepResult& result) {
  Frontier next;
  std::optional<Gap> earlier_gap = result.gap;
  if (context.is_observation()) {
    stepper_.Observe(frontier, step, context.where, result, next);
  } else {
    const auto pinned = observe::PinnedValues(step, stepper_.program().spec->variables.size());
    for (std::uint32_t from = 0; from < frontier.size() && !result.is_unbounded; ++from) {
      const std::size_t known = next.size();
      stepper_.StepFrom(frontier, from, step, pinned, context, result, next);
      result.is_unbounded = result.is_unbounded || next.size() - known > kListedMax;
    }
  }
  // Both concern only some of the states. The solver meets them again if they matter.
  result.error.reset();
  result.gap = std::move(earlier_gap);
  return next;
}

// The step with all its arguments, as one of the states that are followed may take it. Nothing: none can, or it has no
// name to give them to.
std::optional<ObservedStep> SymbolicFrontier::Choose(const Frontier& frontier, const StepContext& context,
                                                     StepResult& result) {
  auto& places = window_->places;
  const std::size_t here = window_->events.size() - 1;
  if (places.size() > 1 && places.back().event == here) places.pop_back();
  for (const Candidate& candidate : frontier) {
    places.push_back({{candidate}, here});
    const symbolic::FoundBehaviors found = FindAny(places.size() - 1, false, context, result);
    if (found.behaviors.empty()) {
      places.pop_back();
      continue;
    }
    const eval::ClaimedAction& claim = found.behaviors.front().steps.back();
    if (claim.paths == nullptr) return std::nullopt;
    ObservedStep chosen = window_->events.back().step;
    chosen.action = window_->events.back().chosen = claim;
    return chosen;
  }
  return std::nullopt;
}

// The last event from the states that are followed. False: it refuses them all.
bool SymbolicFrontier::Follow(Frontier& frontier, const StepContext& context, StepResult& result) {
  Window::Event& event = window_->events.back();
  StepContext own = context;
  own.may_be_unbounded = true;
  Frontier next = FollowAll(frontier, event.step, own, result);
  if (std::exchange(result.is_unbounded, false)) {
    next.clear();
    const std::optional<ObservedStep> chosen = Choose(frontier, context, result);
    if (chosen) next = FollowAll(frontier, *chosen, own, result);
    result.is_unbounded = own.may_be_unbounded = false;
    // One of the successors that can be listed may satisfy a formula that the solver lacks.
    if (next.empty() && event.step.terms) next = FollowAll(frontier, event.step, own, result);
    result.is_unbounded = false;
  }
  if (next.empty()) return false;
  KeepFollowed(next);
  if (hidden_)
    history_.NoteHiddenSteps(event.is_observation ? next.front() : frontier[next.front().parent], frontier,
                             event.where);
  if (!event.is_observation) {
    const State& before = frontier[next.front().parent].state;
    coverage_.Advance(frontier, event.step, next, false);
    history_.NoteStep(before, next.front().state, event.step, event.where);
  }
  event.is_noted = true;
  frontier = std::move(next);
  return true;
}

symbolic::FoundBehaviors SymbolicFrontier::FindAny(std::size_t place, bool is_one, const StepContext& context,
                                                   StepResult& result) {
  symbolic::FoundBehaviors found = FindFrom(place, window_->few, is_one, context, result);
  if (found.behaviors.empty() && !found.is_all) found = FindFrom(place, window_->states, is_one, context, result);
  return found;
}

// The candidates to which the events and hidden steps lead from the first state of the behavior.
Frontier SymbolicFrontier::FollowFromStart(const symbolic::Behavior& behavior) {
  Frontier frontier = {StartOf(behavior, 0)};
  std::size_t taken = 0;
  std::optional<std::uint64_t> line;
  for (const Window::Event& event : window_->events) {
    StepResult result;
    ObservedStep step = event.step;
    taken += event.hidden.size();
    if (!event.is_observation && behavior.steps[taken++].paths != nullptr) step.action = behavior.steps[taken - 1];
    if (std::exchange(line, event.where.index) != event.where.index) {
      const observe::Observation next{
          .kind = event.is_observation ? trace::EventKind::kObserve : trace::EventKind::kStep,
          .steps = {step},
          .hidden = event.hidden_rule};
      hidden_->Closure(frontier, event.where, &next, result, true);
    }
    const WitnessKind kind = event.is_observation ? WitnessKind::kObserve : WitnessKind::kStep;
    Frontier next = FollowAll(frontier, step, {event.where, kind}, result);
    if (next.empty()) return next;
    KeepFollowed(next);
    for (std::size_t i = 0; !event.is_observation && i < next.size(); ++i)
      coverage_.Extend(frontier[next[i].parent], event.step, next[i]);
    frontier = std::move(next);
  }
  return frontier;
}

// The solver looks for other first states. It takes the hidden actions that a followed behavior took before the earlier
// events, and short sequences of them before the last one. HiddenSteps then decides which steps are allowed.
bool SymbolicFrontier::BacktrackOverHidden(Frontier& frontier, const StepContext& context, StepResult& result) {
  if (!window_->places.front().from.empty()) return false;
  const std::vector<HiddenAction>& actions = stepper_.budget().hidden.actions;
  auto& events = window_->events;
  const auto first_of = [&](std::uint64_t index) {
    return std::ranges::find_if(events, [&](const Window::Event& one) { return one.where.index == index; });
  };
  for (Window::Event& event : events) event.hidden.clear();
  for (const HiddenStep* step = frontier.front().hidden.get(); step != nullptr; step = step->earlier.get()) {
    const auto event = first_of(step->before);
    const auto action = std::ranges::find(actions, step->action, &HiddenAction::name);
    if (event != events.end() && action != actions.end())
      event->hidden.insert(event->hidden.begin(), static_cast<std::size_t>(action - actions.begin()));
  }
  std::vector<std::vector<std::size_t>> sequences(1);
  for (std::size_t i = 0; i < sequences.size() && i < kTriesMax && !is_out_of_queries(); ++i) {
    const std::vector<std::size_t> sequence = first_of(context.where.index)->hidden = sequences[i];
    for (const symbolic::Behavior& behavior : FindAny(0, false, context, result).behaviors) {
      Frontier followed = FollowFromStart(behavior);
      if (followed.empty()) continue;
      frontier = std::move(followed);
      window_->places.resize(1);
      return true;
    }
    for (std::size_t action = 0; action < actions.size(); ++action) {
      if (std::cmp_greater_equal(std::ranges::count(sequence, action), actions[action].times_max)) continue;
      sequences.emplace_back(sequence).push_back(action);
    }
  }
  return false;
}

// None of the states that are followed explains the last event.
SymbolicFrontier::Outcome SymbolicFrontier::Backtrack(Frontier& frontier, const StepContext& context,
                                                      StepResult& result) {
  const auto give_up = [&] {
    result.AddGap(WhyIncomplete(), context.where);
    result.limit = ToLimit(WhyIncomplete());
    return Outcome::kLimit;
  };
  if (hidden_) return BacktrackOverHidden(frontier, context, result) ? Outcome::kExplained : give_up();
  // Mostly one of the last choices was wrong, and the others stand.
  for (std::size_t place = window_->places.size(), tries = 0; place-- > 0 && tries < kTriesMax;) {
    const std::size_t event = window_->places[place].event;
    if (event >= window_->events.size() || !window_->events[event].chosen) continue;
    ++tries;
    symbolic::FoundBehaviors found = FindAny(place, true, context, result);
    if (found.behaviors.empty()) continue;
    found.is_all = false;  // there are those with other choices
    frontier = Settle(found, place);
    return Outcome::kExplained;
  }
  for (std::size_t back = 1;; back *= 2) {
    const std::size_t place = window_->places.size() - std::min(back, window_->places.size());
    const symbolic::FoundBehaviors found = FindAny(place, false, context, result);
    if (!found.behaviors.empty()) {
      frontier = Settle(found, place);
      return Outcome::kExplained;
    }
    if (place > 0 && !is_out_of_queries()) continue;
    if (place == 0 && found.is_all && !window_->is_forgetful) {
      window_.reset();
      return Outcome::kRefuted;
    }
    if (window_->states.error()) {
      result.error = window_->states.error();
      return Outcome::kError;
    }
    return give_up();
  }
}

SymbolicFrontier::Outcome SymbolicFrontier::Advance(Frontier& frontier, const ObservedStep& step,
                                                    const StepContext& context, StepResult& result,
                                                    std::shared_ptr<const ObservedStep> hidden_rule) {
  ForgetEarly(frontier);
  window_->queries_end =
      stepper_.Solver().counts().queries + std::min(stepper_.guard_options().queries_max, UINT64_MAX / 2);
  window_->events.push_back({step, context.where, context.is_observation()});
  window_->events.back().hidden_rule = std::move(hidden_rule);
  // The solver looks for no stuttering step, and for only some hidden ones, so it refutes nothing.
  window_->is_forgetful |= step.may_stutter || hidden_ != nullptr;
  return Follow(frontier, context, result) ? Outcome::kExplained : Backtrack(frontier, context, result);
}

// Nobody goes back for ever: memory stays flat.
void SymbolicFrontier::ForgetEarly(const Frontier& frontier) {
  if (window_->events.size() < stepper_.guard_options().back_max) return;
  auto& places = window_->places;
  const auto kept = std::find_if(places.begin(), places.end() - 1, [&](const Window::Place& place) {
    return 2 * place.event >= stepper_.guard_options().back_max;
  });
  places.erase(places.begin(), kept);
  if (places.size() == 1) places.front() = {frontier, window_->events.size()};
  const std::size_t forgotten = places.front().event;
  window_->events.erase(window_->events.begin(), window_->events.begin() + static_cast<std::ptrdiff_t>(forgotten));
  for (Window::Place& place : places) place.event -= forgotten;
  window_->initial.reset();
  window_->is_forgetful = true;
}

}  // namespace kelpie::refine
