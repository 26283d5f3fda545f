// The frontier's side of hidden steps: all states that they lead to are candidates before the next event.
#include "checker/refine/hidden.h"

#include <algorithm>
#include <unordered_map>
#include <utility>

#include "checker/refine/checker.h"
#include "checker/refine/solver/known_places.h"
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
      return std::equal(known.taken.begin(), known.taken.end(), reached.taken.begin(),
                        [](std::uint32_t a, std::uint32_t b) { return a <= b; }) &&
             eval::SameState(known.candidate.state, reached.candidate.state) &&
             liveness::IsSame(known.candidate.owed, reached.candidate.owed);
    });
    if (known_entry != last) {
      // Nothing more follows from it, but it may be the better way to the state itself.
      if (IsBetter(reached.candidate.hidden, all_[known_entry->second].candidate.hidden))
        better_.push_back(std::move(reached.candidate));
      return;
    }
    by_hash_.emplace(hash, all_.size());
    all_.push_back(std::move(reached));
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

// Of the steps before earlier events a chain needs those that the result lists, and the last one for its count.
void DropUnlisted(const HiddenTrail& trail, std::uint64_t listed_max) {
  if (!trail || !trail->from.empty()) return;
  while (trail->earlier && trail->earlier->count > listed_max) trail->earlier = HiddenTrail(trail->earlier->earlier);
}

}  // namespace

void HiddenOptions::Allow(const HiddenAction& action) {
  const auto known =
      std::find_if(actions.begin(), actions.end(), [&](const HiddenAction& one) { return one.name == action.name; });
  if (known == actions.end()) {
    actions.push_back(action);
  } else {
    known->times_max = std::max(known->times_max, action.times_max);
  }
}

void Checker::PrepareHidden() {
  for (const HiddenAction& hidden : budget_.hidden.actions) {
    const program::ActionOperator* const action = program_->FindClaimable(hidden.name);
    if (action == nullptr) {
      Fail({"unknown-hidden-action", "an action that may be hidden is no disjunct of Next", hidden.name,
            "the name of an action of " + program_->spec->name, "see --hidden"},
           {});
      result_.failed_at.reset();
      return;
    }
    hidden_paths_.push_back(
        std::make_unique<program::ClaimPaths>(program::FindClaimPaths(*program_, action->definition)));
    eval::ClaimedAction claim;
    claim.paths = hidden_paths_.back().get();
    claim.parameters.resize(program_->spec->definition(action->definition).parameters.size());
    hidden_claims_.push_back(std::move(claim));
  }
}

// Whether the event can come next; of several steps in one, the first.
bool Checker::CanFollow(const State& state, const observe::Observation& awaited) {
  const observe::ObservedStep& step = awaited.steps.front();
  if (awaited.kind == trace::EventKind::kObserve) return IsObservedIn(state, step);
  Frontier next;
  ExpandCandidate(state, step, observe::PinnedValues(step, program_->spec->variables.size()), next);
  return !next.empty();
}

namespace {

std::vector<std::pair<std::string, Value>> ArgumentsOf(const eval::ClaimedAction& claim,
                                                       const resolve::ResolvedSpec& spec) {
  std::vector<std::pair<std::string, Value>> arguments;
  if (claim.paths == nullptr) return arguments;
  const auto& parameters = spec.definition(claim.paths->definition).parameters;
  for (std::size_t i = 0; i < claim.parameters.size(); ++i) {
    if (claim.parameters[i]) arguments.emplace_back(parameters[i].name, *claim.parameters[i]);
  }
  for (const auto& [name, value] : claim.bound) {
    const bool is_told =
        std::any_of(arguments.begin(), arguments.end(), [&n = name](const auto& one) { return one.first == n; });
    if (!is_told) arguments.emplace_back(name, value);
  }
  return arguments;
}

}  // namespace

// An action whose arguments nobody can list, as the time that passes: some of its steps behind which the event can
// come. The event says which do, by its guard, its effect and what it shows.
std::vector<symbolic::Behavior> Checker::HiddenWays(const State& from, const eval::ClaimedAction& hidden,
                                                    const observe::Observation& awaited) {
  constexpr std::size_t kWaysMax = 4;
  const observe::ObservedStep& step = awaited.steps.front();
  if (!step.is_disjunct || step.terms || step.formulas) return {};
  symbolic::UnknownStates states(program_, constants_, *evaluator_, evaluator_->options().limits, guard_options_.limits,
                                 Solving().counts());
  std::vector<resolve::ExprId> invariants;
  for (const program::PredicatePart& part : invariant_parts_) invariants.push_back(part.expr);
  const std::vector<std::optional<Value>> nothing(program_->spec->variables.size());
  states.BeginAt({from});
  states.Take({.claim = &hidden, .pinned = &nothing, .name = "a hidden step"});
  states.RequireSteps(program_->action_properties);
  states.Require(invariants);
  bool is_told = true;  // what is not is asked when the event comes
  states.Agree(KnownPlaces(step.reads, false, is_told));
  const std::vector<symbolic::PlaceFact> updates = KnownPlaces(step.updates, false, is_told);
  if (awaited.kind == trace::EventKind::kObserve) {
    states.Agree(updates);
  } else {
    const auto pinned = observe::PinnedValues(step, program_->spec->variables.size());
    symbolic::GuardRequest request{.claim = step.action ? &*step.action : nullptr, .pinned = &pinned};
    for (const symbolic::PlaceFact& place : updates) {
      if (!place.path.empty()) request.facts.push_back(place);
    }
    request.name = EventName(step);
    states.Take(request);
  }
  return states.Find(kWaysMax).behaviors;
}

void Checker::TakeHidden(const EventReference& where) {
  const observe::Observation* const awaited = std::exchange(awaited_, nullptr);
  if (hidden_claims_.empty() || is_final_) return;
  coverage_.NoteBranching();
  ReachedStates reached;
  for (Candidate& candidate : frontier_) {
    DropUnlisted(candidate.hidden, budget_.hidden.listed_max);
    reached.Add({std::move(candidate), std::vector<std::uint32_t>(hidden_claims_.size()), 0});
  }
  const std::size_t told_count = reached.size();             // that need no hidden step
  bool is_any_ready = false;                                 // the event can follow on one of them
  const std::size_t reached_max = 2 * budget_.frontier_max;  // before equal states are merged
  for (std::size_t i = 0; i < reached.size() && reached.size() <= reached_max; ++i) {
    const Reached from = reached.at(i);
    for (std::size_t action = 0; action < hidden_claims_.size(); ++action) {
      if (from.taken[action] == budget_.hidden.actions[action].times_max) continue;
      eval::SuccessorRequest request;
      request.claim = &hidden_claims_[action];
      const auto take = [&](const State& next, const eval::ClaimedAction& claim,
                            std::vector<std::pair<std::string, Value>> arguments) {
        if (eval::SameState(from.candidate.state, next)) return true;
        const eval::State& state = from.candidate.state;
        const std::uint64_t changed = eval::ChangedBits(state, next);
        if (BrokenInvariant(next, &state, changed) || BrokenProperty(state, next, changed)) return true;
        if (from.depth == budget_.hidden.steps_max) {
          lost_ = LimitReached{"max-hidden", budget_.hidden.steps_max, "--max-hidden"};
          result_.is_complete = false;
          return false;
        }
        auto step = std::make_shared<HiddenStep>();
        step->before = where.index;
        step->before_id = where.id;
        step->action = budget_.hidden.actions[action].name;
        step->arguments = std::move(arguments);
        step->from = state;
        step->earlier = from.candidate.hidden;
        step->count = LengthOf(from.candidate.hidden) + 1;
        Reached more{{next, std::move(step)}, from.taken, from.depth + 1};
        GoOn(from.candidate, WitnessKind::kHidden, claim, where, more.candidate);
        ++more.taken[action];
        reached.Add(std::move(more));
        return reached.size() <= reached_max;
      };
      const auto visit = [&](const eval::Successor& successor) {
        return take(successor.state, hidden_claims_[action], successor.action().arguments);
      };
      const auto status = evaluator_->Successors(from.candidate.state, request, visit);
      const bool is_endless = status && status->kind == eval::ErrorKind::kNotEnumerable;
      if (!is_endless || guard_options_.engine == GuardEngine::kConcrete) {
        if (status) step_error_ = status;
        continue;
      }
      if (!lost_)
        lost_ = LimitReached{"hidden", 0, "events that show what " + budget_.hidden.actions[action].name + " did"};
      result_.is_complete = false;
      if (awaited == nullptr || CanFollow(from.candidate.state, *awaited)) continue;
      for (std::size_t one = 0; !is_any_ready && one < told_count; ++one)
        is_any_ready = CanFollow(reached.at(one).candidate.state, *awaited);
      if (is_any_ready) continue;
      for (const symbolic::Behavior& way : HiddenWays(from.candidate.state, hidden_claims_[action], *awaited))
        (void)take(way.states[1], way.steps.front(), ArgumentsOf(way.steps.front(), *program_->spec));
    }
  }
  const bool is_cut_off = reached.size() > reached_max;
  frontier_ = std::move(reached).Candidates();
  if (is_cut_off || frontier_.size() > budget_.frontier_max)
    FailAtLimit("max-frontier", budget_.frontier_max, "--max-frontier", where);
}

// Who wrote what a hidden step changed: the event that it came before, by the hidden action's name.
void Checker::NoteHiddenWriting(const Candidate& candidate, const EventReference& where, Writers& writers) {
  std::vector<const HiddenStep*> steps;  // the last one first
  for (const HiddenStep* step = candidate.hidden.get(); step != nullptr && !step->from.empty();
       step = step->earlier.get())
    steps.push_back(step);
  for (std::size_t i = steps.size(); i-- > 0;) {
    std::shared_ptr<Writing> writing = writers.Write(where, "hidden " + steps[i]->action);
    for (const auto& [name, value] : steps[i]->arguments)
      writing->arguments.emplace_back(writers.SymbolOf(name), value);
    writers.Note(steps[i]->from, i > 0 ? steps[i - 1]->from : candidate.state, writing);
  }
}

// Behind an event: of the way to `first`, of the frontier in front of it.
void Checker::SettleHidden(const Candidate& first, const EventReference& where) {
  if (hidden_claims_.empty()) return;
  NoteHiddenWriting(first, where, writers_);
  for (const Candidate& candidate : frontier_) {
    for (const HiddenStep* step = candidate.hidden.get(); step != nullptr && !step->from.empty();
         step = step->earlier.get())
      step->from = State();
  }
}

namespace {

bool IsSameStep(const HiddenUse& use, const HiddenStep& step) {
  return use.before == step.before && use.action == step.action &&
         std::equal(use.arguments.begin(), use.arguments.end(), step.arguments.begin(), step.arguments.end(),
                    [](const auto& a, const auto& b) { return a.first == b.first && eval::Same(a.second, b.second); });
}

}  // namespace

const Candidate* Checker::BestCandidate() const {
  const auto fewest = std::min_element(frontier_.begin(), frontier_.end(), [](const Candidate& a, const Candidate& b) {
    return LengthOf(a.hidden) < LengthOf(b.hidden);
  });
  return fewest != frontier_.end() ? &*fewest : nullptr;
}

void Checker::ReportHidden() {
  const Candidate* const best = BestCandidate();
  if (best == nullptr) return;
  TellWitness(*best);
  result_.hidden_unlisted = LengthOf(best->hidden);
  for (const HiddenStep* step = best->hidden.get(); step != nullptr; step = step->earlier.get()) {
    if (step->count > budget_.hidden.listed_max) continue;
    --result_.hidden_unlisted;
    const bool is_same = !result_.hidden.empty() && IsSameStep(result_.hidden.back(), *step);
    if (!is_same) result_.hidden.push_back({step->before, step->before_id, step->action, step->arguments, 0});
    ++result_.hidden.back().count;
  }
  std::reverse(result_.hidden.begin(), result_.hidden.end());
}

}  // namespace kelpie::refine
