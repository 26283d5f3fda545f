// States that cannot be listed: they are held by what they satisfy, until events settle which they are.
#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include "checker/refine/checker.h"
#include "checker/refine/solver/known_places.h"
#include "checker/symbolic/unknown_states.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using observe::ObservedStep;
using symbolic::PlaceFact;

// While it exists, frontier_ has some of the states that explain the events, and these are followed. Where none of them
// goes on, others are looked for: by the solver, from places that lie ever further back.
struct Checker::Unsettled {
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
};

namespace {

constexpr std::size_t kSettledMax = 4;  // so many states are a frontier as any other
constexpr std::size_t kTriesMax = 16;
constexpr std::size_t kListedMax = 64;
constexpr std::size_t kFollowedMax = 128;  // of those that may not be all

}  // namespace

bool Checker::MayHold() const {
  return budget_.holds_unknown && hidden_claims_.empty() && !progress_ &&
         guard_options_.engine != GuardEngine::kConcrete;
}

Guards& Checker::Solving() {
  if (!guards_) {
    guards_ = std::make_unique<Guards>(program_, constants_, *evaluator_, guard_options_, evaluator_->options().limits);
    guards_->Suppose(likely_);
  }
  return *guards_;
}

void Checker::BeginUnsettled() {
  coverage_.NoteBranching();
  const eval::EvalLimits eval_limits = evaluator_->options().limits;
  symbolic::GuardLimits few = guard_options_.limits;
  few.sequence_length_max = std::min<std::size_t>(few.sequence_length_max, 1);
  unsettled_ = std::shared_ptr<Unsettled>(new Unsettled{
      .few = {program_, constants_, *evaluator_, eval_limits, few, Solving().counts()},
      .states = {program_, constants_, *evaluator_, eval_limits, guard_options_.limits, Solving().counts()}});
  for (const program::PredicatePart& part : invariant_parts_) unsettled_->invariants.push_back(part.expr);
  unsettled_->places.emplace_back();
}

// All states that satisfy these and agree with what is known. False: they cannot be held, and the caller says why.
bool Checker::HoldStart(const std::vector<resolve::ExprId>& conjuncts, const std::vector<observe::Fact>& known,
                        const EventReference& where) {
  bool is_told = true;
  std::vector<PlaceFact> places = KnownPlaces(known, false, is_told);
  if (!MayHold() || !is_told) return false;
  frontier_.clear();
  BeginUnsettled();
  unsettled_->begin = [conjuncts, places = std::move(places),
                       invariants = unsettled_->invariants](symbolic::UnknownStates& states) {
    states.BeginWhere(conjuncts);
    states.Agree(places);
    states.Require(invariants);
  };
  present_ = where;
  const symbolic::FoundBehaviors found = FindFrom(0, unsettled_->states, false);
  if (!found.behaviors.empty()) {
    Settle(found, 0);
    return true;
  }
  if (!found.is_all) NoteGap(Gap());
  unsettled_.reset();
  return found.is_all;
}

void Checker::HoldSteps(Frontier from, const ObservedStep& step, const EventReference& where) {
  BeginUnsettled();
  unsettled_->places.front().from = from;
  frontier_ = std::move(from);
  present_ = where;
  unsettled_->events.push_back({step, where});
  (void)Reconsider();
}

symbolic::Incomplete Checker::Gap() {
  const auto& gap = unsettled_->states.incomplete();
  if (Solving().counts().queries > unsettled_->queries_end)
    return {"max-queries", guard_options_.queries_max, "--max-queries", "too much is open for so many queries"};
  if (gap) return *gap;
  if (unsettled_->is_forgetful)
    return {"max-back", guard_options_.back_max, "--max-back", "an earlier event may have been another step"};
  return {"choices", kSettledMax, "events that say more of what they were",
          "what the solver cannot be told refuses the states that it finds"};
}

// Behaviors from a place through all events since, a few. `is_one`: only the first of them may be another step than the
// one that is followed.
symbolic::FoundBehaviors Checker::FindFrom(std::size_t place, symbolic::UnknownStates& states, bool is_one) {
  const Unsettled::Place& begun = unsettled_->places[place];
  if (begun.from.empty()) {
    unsettled_->begin(states);
  } else {
    std::vector<State> first;
    for (const Candidate& candidate : begun.from) first.push_back(candidate.state);
    states.BeginAt(first);
  }
  bool is_told = true;  // all that the events say
  for (std::size_t i = begun.event; i < unsettled_->events.size(); ++i) {
    if (Solving().counts().queries > unsettled_->queries_end) return {};
    const Unsettled::Event& event = unsettled_->events[i];
    const std::vector<PlaceFact> reads = KnownPlaces(event.step.reads, false, is_told);
    const std::vector<PlaceFact> updates = KnownPlaces(event.step.updates, !event.is_observation, is_told);
    is_told = is_told && event.step.closed_slots.empty() && !event.step.terms && !event.step.formulas;
    states.Agree(reads);
    if (event.is_observation) {
      states.Agree(updates);
      continue;
    }
    const auto pinned = observe::PinnedValues(event.step, program_->spec->variables.size());
    const auto& action = is_one && i > begun.event && event.chosen ? event.chosen : event.step.action;
    symbolic::GuardRequest request{.claim = action ? &*action : nullptr, .pinned = &pinned};
    for (const PlaceFact& fact : updates) {
      if (!fact.path.empty() || fact.change != symbolic::PlaceChange::kIs) request.facts.push_back(fact);
    }
    request.name = EventName(event.step);
    states.Take(request);
    states.RequireSteps(program_->action_properties);
    states.Require(unsettled_->invariants);
  }
  symbolic::FoundBehaviors found = states.Find(kSettledMax);
  if (const auto& disagreement = states.disagreement()) {
    throw Disagreement("the two guard engines disagree at event " + std::to_string(present_.index) + ": " +
                       disagreement->values);
  }
  if (is_told && !states.incomplete()) return found;
  // What the solver was not told is looked at here.
  const auto is_refused = [&](const symbolic::Behavior& behavior) { return !Explains(behavior, begun.event); };
  if (std::erase_if(found.behaviors, is_refused) > 0) found.is_all = false;
  return found;
}

bool Checker::Explains(const symbolic::Behavior& behavior, std::size_t event) {
  if (BrokenInvariant(behavior.states.front(), nullptr)) return false;
  std::size_t at = 0;
  for (; event < unsettled_->events.size(); ++event) {
    const Unsettled::Event& one = unsettled_->events[event];
    const State& before = behavior.states[at];
    std::optional<ObservedStep> computed;
    const ObservedStep* const said = SaidIn(before, one.step, computed);
    if (said == nullptr) return false;
    if (one.is_observation) {
      if (!IsObservedIn(before, *said)) return false;
    } else if (JudgeSuccessor(before, *said, behavior.states[++at])) {
      return false;
    }
  }
  return true;
}

// The behaviors become candidates, with all that happened on their ways. Where they are all that there are, the walk
// goes on as any other.
void Checker::Settle(const symbolic::FoundBehaviors& found, std::size_t place) {
  const Frontier begun = unsettled_->places[place].from;
  const std::size_t begin = unsettled_->places[place].event;
  std::vector<Unsettled::Place> places;  // behind it
  Frontier settled;
  for (const symbolic::Behavior& behavior : found.behaviors) {
    const auto from = std::find_if(begun.begin(), begun.end(), [&](const Candidate& one) {
      return eval::SameState(one.state, behavior.states.front());
    });
    Candidate at = from != begun.end() ? *from : Candidate{behavior.states.front()};
    std::size_t step = 0;
    for (std::size_t i = begin; i < unsettled_->events.size(); ++i) {
      Unsettled::Event& event = unsettled_->events[i];
      if (event.is_observation) {
        Candidate same = at;
        GoOn(at, WitnessKind::kObserve, std::nullopt, event.where, same);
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
      GoOn(at, WitnessKind::kStep, is_named ? std::optional(claim) : std::nullopt, event.where, next);
      next.action = is_named ? claim.paths->definition : resolve::DefinitionId{};
      coverage_.Extend(at, event.step, next);
      if (!std::exchange(event.is_noted, true)) {
        taken_ = next.action;
        NoteTriviality(next.state);
        writers_.Note(at.state, next.state, WritingOf(event.step, event.where));
      }
      at = std::move(next);
    }
    settled.push_back(std::move(at));
  }
  MergeEqual(settled);
  frontier_ = std::move(settled);
  result_.frontier_max = std::max<std::uint64_t>(result_.frontier_max, frontier_.size());
  if (place == 0 && found.is_all && !unsettled_->is_forgetful) {
    unsettled_.reset();
    return;
  }
  unsettled_->places.resize(place + 1);
  std::move(places.begin(), places.end(), std::back_inserter(unsettled_->places));
  unsettled_->places.push_back({{frontier_.front()}, unsettled_->events.size()});
}

// The states behind those that are followed. Where one of them leads to more states than can be listed, is_endless_.
Frontier Checker::FollowAll(const ObservedStep& step, const EventReference& where, bool is_observation) {
  const auto pinned = observe::PinnedValues(step, program_->spec->variables.size());
  Frontier next;
  is_endless_ = false;
  may_hold_ = !step.terms && !step.formulas;
  for (std::uint32_t from = 0; from < frontier_.size() && !is_endless_; ++from) {
    const Candidate& candidate = frontier_[from];
    const std::size_t known = next.size();
    if (!is_observation) {
      ExpandCandidate(candidate.state, step, pinned, next);
    } else if (IsObservedIn(candidate.state, step)) {
      next.push_back(candidate);
    }
    is_endless_ = is_endless_ || next.size() - known > kListedMax;
    for (std::size_t i = known; i < next.size(); ++i) {
      next[i].parent = from;
      const bool is_same = is_observation || (step.may_stutter && eval::SameState(candidate.state, next[i].state));
      GoOn(candidate, is_same ? WitnessKind::kObserve : step_kind_, is_same ? std::nullopt : step.action, where,
           next[i]);
    }
  }
  may_hold_ = false;
  step_error_.reset();  // of some of the states
  impossible_.reset();
  return next;
}

// The step with all its arguments, as one of the states that are followed may take it. Nothing: none can, or it has no
// name to give them to.
std::optional<ObservedStep> Checker::Choose(const ObservedStep& step) {
  auto& places = unsettled_->places;
  const std::size_t here = unsettled_->events.size() - 1;
  if (places.size() > 1 && places.back().event == here) places.pop_back();
  for (const Candidate& candidate : frontier_) {
    places.push_back({{candidate}, here});
    const symbolic::FoundBehaviors found = FindAny(places.size() - 1, false);
    if (found.behaviors.empty()) {
      places.pop_back();
      continue;
    }
    const eval::ClaimedAction& claim = found.behaviors.front().steps.back();
    if (claim.paths == nullptr) return std::nullopt;
    ObservedStep chosen = step;
    chosen.action = unsettled_->events.back().chosen = claim;
    return chosen;
  }
  return std::nullopt;
}

// The last event from the states that are followed. False: it refuses them all.
bool Checker::Follow() {
  Unsettled::Event& event = unsettled_->events.back();
  Frontier next = FollowAll(event.step, event.where, event.is_observation);
  if (std::exchange(is_endless_, false)) {
    next.clear();
    const std::optional<ObservedStep> chosen = Choose(event.step);
    if (chosen) next = FollowAll(*chosen, event.where, false);
    is_endless_ = false;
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
    const State& before = frontier_[next.front().parent].state;
    taken_ = next.front().action;
    coverage_.Advance(frontier_, event.step, next, false);
    NoteTriviality(next.front().state);
    writers_.Note(before, next.front().state, WritingOf(event.step, event.where));
  }
  event.is_noted = true;
  frontier_ = std::move(next);
  result_.frontier_max = std::max<std::uint64_t>(result_.frontier_max, frontier_.size());
  return true;
}

symbolic::FoundBehaviors Checker::FindAny(std::size_t place, bool is_one) {
  symbolic::FoundBehaviors found = FindFrom(place, unsettled_->few, is_one);
  if (found.behaviors.empty() && !found.is_all) found = FindFrom(place, unsettled_->states, is_one);
  return found;
}

// None of the states that are followed explains the last event.
bool Checker::Reconsider() {
  const Unsettled::Event last = unsettled_->events.back();
  // Mostly one of the last choices was wrong, and the others stand.
  for (std::size_t place = unsettled_->places.size(), tries = 0; place-- > 0 && tries < kTriesMax;) {
    const std::size_t event = unsettled_->places[place].event;
    if (event >= unsettled_->events.size() || !unsettled_->events[event].chosen) continue;
    ++tries;
    symbolic::FoundBehaviors found = FindAny(place, true);
    if (found.behaviors.empty()) continue;
    found.is_all = false;  // there are those with other choices
    Settle(found, place);
    return true;
  }
  for (std::size_t back = 1;; back *= 2) {
    const std::size_t place = unsettled_->places.size() - std::min(back, unsettled_->places.size());
    const symbolic::FoundBehaviors found = FindAny(place, false);
    if (!found.behaviors.empty()) {
      Settle(found, place);
      return true;
    }
    const bool is_spent = Solving().counts().queries > unsettled_->queries_end;
    if (place > 0 && !is_spent) continue;
    if (place == 0 && found.is_all && !unsettled_->is_forgetful) {
      unsettled_.reset();
      Violate(last.step, last.where, last.is_observation);  // of some of the states in front of it
    } else if (unsettled_->states.error()) {
      step_error_ = unsettled_->states.error();
      FailWithError(last.where);
    } else {
      NoteGap(Gap());
      const LimitReached limit = ToLimit(Gap());
      FailAtLimit(limit.name, limit.value, limit.option, last.where);
    }
    return false;
  }
}

bool Checker::GoOnHeld(const ObservedStep& step, const EventReference& where, bool is_observation) {
  present_ = where;
  recent_.Forget();  // what would mend it is not looked for in some of the states
  refused_.is_alone = false;
  ForgetEarly();
  unsettled_->queries_end = Solving().counts().queries + std::min(guard_options_.queries_max, UINT64_MAX / 2);
  unsettled_->events.push_back({step, where, is_observation});
  unsettled_->is_forgetful |= step.may_stutter;  // the solver looks for steps alone, so it refutes nothing
  return Follow() || Reconsider();
}

// Nobody goes back for ever: memory stays flat.
void Checker::ForgetEarly() {
  if (unsettled_->events.size() < guard_options_.back_max) return;
  auto& places = unsettled_->places;
  const auto kept = std::find_if(places.begin(), places.end() - 1, [&](const Unsettled::Place& place) {
    return 2 * place.event >= guard_options_.back_max;
  });
  places.erase(places.begin(), kept);
  if (places.size() == 1) places.front() = {frontier_, unsettled_->events.size()};
  const std::size_t forgotten = places.front().event;
  unsettled_->events.erase(unsettled_->events.begin(),
                           unsettled_->events.begin() + static_cast<std::ptrdiff_t>(forgotten));
  for (Unsettled::Place& place : places) place.event -= forgotten;
  unsettled_->is_forgetful = true;
}

}  // namespace kelpie::refine
