#include "checker/refine/solver/symbolic_frontier.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include "checker/eval/work_limit.h"
#include "checker/liveness/progress.h"
#include "checker/observe/mapping/predicate_import.h"
#include "checker/refine/solver/known_places.h"
#include "checker/symbolic/unknown_states.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using observe::ObservedStep;
using symbolic::PlaceFact;

// The events that the search can backtrack over, and the places between them from which it can begin again.
struct SymbolicFrontier::Window {
  struct Event {
    ObservedStep step;
    EventReference where;
    bool is_observation = false;
    bool is_noted = false;  // in the writers and the vacuity
    // Of an event that may be more steps than can be listed: the one that is followed.
    std::optional<eval::ClaimedAction> chosen = std::nullopt;
  };
  struct Place {
    Frontier from;          // empty: the start
    std::size_t event = 0;  // that comes next
  };
  symbolic::UnknownStates few;     // with small sets and short sequences alone: these do mostly, and cost little
  symbolic::UnknownStates states;  // with all that the limits allow
  std::function<void(symbolic::UnknownStates&)> begin;  // at the start
  std::vector<Event> events;                            // since the first place
  std::vector<Place> places;
  std::vector<resolve::ExprId> invariants;
  bool is_forgetful = false;               // there were earlier places
  std::uint64_t queries_end = UINT64_MAX;  // for the present event
  std::optional<ObservedStep> initial = std::nullopt;  // an init event whose formulas the solver does not have
};

namespace {

constexpr std::size_t kSettledMax = 4;  // so many states are a frontier as any other
constexpr std::size_t kTriesMax = 16;
constexpr std::size_t kListedMax = 64;
constexpr std::size_t kFollowedMax = 128;  // of those that may not be all

}  // namespace

SymbolicFrontier::SymbolicFrontier(Stepper& stepper, CoverageTracker& coverage, VacuityTracker& vacuity,
                                   History& history)
    : stepper_(stepper),
      coverage_(coverage),
      vacuity_(vacuity),
      history_(history),
      is_available_(stepper.budget().holds_unknown && stepper.budget().hidden.actions.empty() &&
                    stepper.progress() == nullptr && stepper.may_solve()) {}

SymbolicFrontier::~SymbolicFrontier() = default;

void SymbolicFrontier::Abandon() {
  window_.reset();
  is_available_ = false;
}

void SymbolicFrontier::Open(const std::shared_ptr<const program::Program>& program) {
  coverage_.NoteBranching();
  const symbolic::GuardLimits& limits = stepper_.guard_options().limits;
  symbolic::GuardLimits few = limits;
  few.sequence_length_max = std::min<std::size_t>(few.sequence_length_max, 1);
  const eval::EvalOptions& options = stepper_.evaluator().options();
  if (program) start_evaluator_ = std::make_unique<eval::Evaluator>(program, stepper_.constants(), options);
  const auto make = [&](const symbolic::GuardLimits& own) -> symbolic::UnknownStates {
    if (!program) return stepper_.MakeUnknownStates(own);
    return {program, stepper_.constants(), *start_evaluator_, options.limits, own, stepper_.Solver().counts()};
  };
  window_.reset(new Window{.few = make(few), .states = make(limits)});
  window_->invariants = stepper_.properties().InvariantConjuncts();
  window_->places.emplace_back();
}

bool SymbolicFrontier::BeginWhere(std::vector<resolve::ExprId> conjuncts, const std::vector<observe::Fact>& known,
                                  const ObservedStep* initial, const EventReference& where, Frontier& frontier,
                                  StepResult& result) {
  bool is_told = true;
  const std::vector<PlaceFact> places = KnownPlaces(known, false, is_told);
  if (!is_available_ || !is_told) return false;
  frontier.clear();
  std::optional<program::ExprEditor> editor;
  if (initial != nullptr && initial->terms) editor.emplace(stepper_.program());
  const std::optional<resolve::ExprId> imported = editor ? observe::ImportPredicate(*initial, *editor) : std::nullopt;
  const auto find = [&](bool is_imported) {
    Open(is_imported ? editor->program() : nullptr);
    if (editor && !is_imported) window_->initial = *initial;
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

bool SymbolicFrontier::is_out_of_queries() const { return stepper_.Solver().counts().queries > window_->queries_end; }

symbolic::Incomplete SymbolicFrontier::WhyIncomplete() const {
  const auto& gap = window_->states.incomplete();
  if (is_out_of_queries())
    return {"max-queries", stepper_.guard_options().queries_max, "--max-queries",
            "too much is open for so many queries"};
  if (gap) return *gap;
  if (window_->is_forgetful)
    return {"max-back", stepper_.guard_options().back_max, "--max-back", "an earlier event may have been another step"};
  return {"choices", kSettledMax, "events that say more of what they were",
          "what the solver cannot be told refuses the states that it finds"};
}

// Behaviors from a place through all events since, a few. `is_one`: only the first of them may be another step than the
// one that is followed.
symbolic::FoundBehaviors SymbolicFrontier::FindFrom(std::size_t place, symbolic::UnknownStates& states, bool is_one,
                                                    const StepContext& context, StepResult& result) {
  const Window::Place& begun = window_->places[place];
  if (begun.from.empty()) {
    window_->begin(states);
  } else {
    states.BeginAt(StatesOf(begun.from));
  }
  bool is_told = !begun.from.empty() || !window_->initial;  // all that the events say
  for (std::size_t i = begun.event; i < window_->events.size(); ++i) {
    if (is_out_of_queries()) return {};
    const Window::Event& event = window_->events[i];
    const std::vector<PlaceFact> reads = KnownPlaces(event.step.reads, false, is_told);
    const std::vector<PlaceFact> updates = KnownPlaces(event.step.updates, !event.is_observation, is_told);
    is_told = is_told && event.step.closed_slots.empty() && !event.step.terms && !event.step.formulas;
    states.Agree(reads);
    if (event.is_observation) {
      states.Agree(updates);
      continue;
    }
    const auto pinned = observe::PinnedValues(event.step, stepper_.program().spec->variables.size());
    const auto& action = is_one && i > begun.event && event.chosen ? event.chosen : event.step.action;
    symbolic::GuardRequest request{.claim = action ? &*action : nullptr, .pinned = &pinned};
    for (const PlaceFact& fact : updates) {
      if (!fact.path.empty() || fact.change != symbolic::PlaceChange::kIs) request.facts.push_back(fact);
    }
    request.name = QueryName(context.where, event.step);
    states.Take(request);
    states.RequireSteps(stepper_.program().action_properties);
    states.Require(window_->invariants);
  }
  symbolic::FoundBehaviors found = states.Find(kSettledMax);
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

bool SymbolicFrontier::Explains(const symbolic::Behavior& behavior, std::size_t event, StepResult& result) {
  if (stepper_.properties().BrokenInvariant(behavior.states.front(), result.error)) return false;
  if (event == 0 && window_->initial && !Stepper::IsObservedIn(behavior.states.front(), *window_->initial, result))
    return false;
  std::size_t at = 0;
  for (; event < window_->events.size(); ++event) {
    const Window::Event& one = window_->events[event];
    const State& before = behavior.states[at];
    std::optional<ObservedStep> computed;
    const ObservedStep* const said = Stepper::Bind(before, one.step, computed, result);
    if (said == nullptr) return false;
    if (one.is_observation) {
      if (!Stepper::IsObservedIn(before, *said, result)) return false;
    } else if (stepper_.CheckSuccessor(before, *said, behavior.states[++at], result)) {
      return false;
    }
  }
  return true;
}

// The behaviors become candidates, with all that happened on their ways. Where they are all that there are, the walk
// goes on as any other.
Frontier SymbolicFrontier::Settle(const symbolic::FoundBehaviors& found, std::size_t place) {
  const Frontier begun = window_->places[place].from;
  const std::size_t begin = window_->places[place].event;
  std::vector<Window::Place> places;  // behind it
  Frontier settled;
  for (const symbolic::Behavior& behavior : found.behaviors) {
    const auto from = std::find_if(begun.begin(), begun.end(), [&](const Candidate& one) {
      return eval::SameState(one.state, behavior.states.front());
    });
    Candidate at = from != begun.end() ? *from : Candidate{behavior.states.front()};
    if (!at.way && stepper_.budget().kept_steps_min > 0)
      at.way = StartWay(at.state, begin < window_->events.size() ? window_->events[begin].where.index - 1 : 0);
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
      if (!std::exchange(event.is_noted, true)) {
        vacuity_.NoteState(next.state);
        history_.NoteStep(at.state, next.state, event.step, event.where);
      }
      at = std::move(next);
    }
    settled.push_back(std::move(at));
  }
  MergeEqual(settled);
  if (place == 0 && found.is_all && !window_->is_forgetful) {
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
  if (context.is_observation()) {
    stepper_.Observe(frontier, step, context.where, result, next);
  } else {
    const auto pinned = observe::PinnedValues(step, stepper_.program().spec->variables.size());
    StepContext own = context;
    own.may_be_unbounded = !step.terms && !step.formulas;
    for (std::uint32_t from = 0; from < frontier.size() && !result.is_unbounded; ++from) {
      const std::size_t known = next.size();
      stepper_.StepFrom(frontier, from, step, pinned, own, result, next);
      result.is_unbounded = result.is_unbounded || next.size() - known > kListedMax;
    }
  }
  result.error.reset();  // of some of the states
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
  Frontier next = FollowAll(frontier, event.step, context, result);
  if (std::exchange(result.is_unbounded, false)) {
    next.clear();
    const std::optional<ObservedStep> chosen = Choose(frontier, context, result);
    if (chosen) next = FollowAll(frontier, *chosen, context, result);
    result.is_unbounded = false;
  }
  if (next.empty()) return false;
  MergeEqual(next);
  // Of many some, from near and far.
  for (std::size_t i = 0; next.size() > kFollowedMax && i < kFollowedMax; ++i) {
    const std::size_t at = i * next.size() / kFollowedMax;
    if (at != i) next[i] = std::move(next[at]);
  }
  if (next.size() > kFollowedMax) next.resize(kFollowedMax);
  if (!event.is_observation) {
    const State& before = frontier[next.front().parent].state;
    coverage_.Advance(frontier, event.step, next, false);
    vacuity_.NoteState(next.front().state);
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

// None of the states that are followed explains the last event.
SymbolicFrontier::Outcome SymbolicFrontier::Backtrack(Frontier& frontier, const StepContext& context,
                                                      StepResult& result) {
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
    result.AddGap(WhyIncomplete(), context.where);
    result.limit = ToLimit(WhyIncomplete());
    return Outcome::kLimit;
  }
}

SymbolicFrontier::Outcome SymbolicFrontier::Advance(Frontier& frontier, const ObservedStep& step,
                                                    const StepContext& context, StepResult& result) {
  ForgetEarly(frontier);
  window_->queries_end =
      stepper_.Solver().counts().queries + std::min(stepper_.guard_options().queries_max, UINT64_MAX / 2);
  window_->events.push_back({step, context.where, context.is_observation()});
  window_->is_forgetful |= step.may_stutter;  // the solver looks for steps alone, so it refutes nothing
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
