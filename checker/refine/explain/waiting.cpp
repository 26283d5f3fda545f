#include "checker/refine/explain/waiting.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "checker/base/assert.h"
#include "checker/eval/work_limit.h"
#include "checker/observe/state_terms.h"
#include "checker/refine/event_stepper.h"
#include "checker/refine/explain/nearness.h"

namespace kelpie::refine {

namespace {

// Nothing: the event is not one claim of an action in this state.
std::optional<observe::ObservedStep> ClaimIn(const eval::State& state, const observe::Observation& event) {
  if (event.steps.size() != 1 || observe::BranchesOf(event.steps.front()) != nullptr) return std::nullopt;
  StepResult ignored;
  std::optional<observe::ObservedStep> computed;
  const observe::ObservedStep* const step = Stepper::Bind(state, event.steps.front(), computed, ignored);
  return step != nullptr && step->action && step->is_disjunct ? std::optional(*step) : std::nullopt;
}

bool IsEnabledIn(Stepper& stepper, const eval::State& state, const observe::Observation& event) {
  const std::optional<observe::ObservedStep> step = ClaimIn(state, event);
  return step && step->action && stepper.evaluator().HasSuccessor(state, {.claim = &*step->action});
}

std::vector<eval::State> StatesAfter(UnguardedSteps& unguarded, const eval::State& state,
                                     const observe::Observation& event) {
  constexpr std::size_t kStatesMax = 8;
  std::vector<eval::State> states;
  const std::optional<observe::ObservedStep> step = ClaimIn(state, event);
  if (!step) return states;
  NearnessMeter meter(*step, state);
  unguarded.ForEach(*step, state, meter, [&](const eval::Successor& successor, const Nearness&) {
    if (states.size() < kStatesMax) states.push_back(successor.state);
  });
  return states;
}

template <typename WaitsFor>
std::size_t FollowWaiting(std::size_t blamed, std::size_t count, const WaitsFor& waits_for) {
  std::vector<bool> is_visited(count);
  for (std::size_t other = 0; other < count;) {
    is_visited[blamed] = true;
    if (is_visited[other] || !waits_for(blamed, other) || waits_for(other, blamed)) {
      ++other;
    } else {
      blamed = std::exchange(other, 0);
    }
  }
  return blamed;
}

}  // namespace

std::size_t FindAwaitedEvent(Stepper& stepper, const eval::State& state,
                             const std::vector<const observe::Observation*>& events,
                             const std::vector<HeldUpEvent>& held_up) {
  KELPIE_ASSERT(!events.empty(), "some event is stuck");
  const eval::WorkLimit limit(stepper.budget().explain_work_max);
  UnguardedSteps unguarded(stepper);
  std::map<const observe::Observation*, std::vector<eval::State>> states_after;
  EventStepper steps(stepper);
  const auto needs = [&](std::size_t waiting, const observe::Observation* event) {
    const observe::Observation& stuck = *events[waiting];
    // If no guard is false, the event is stuck because of the values that it shows.
    const bool is_disabled = ClaimIn(state, stuck) && !IsEnabledIn(stepper, state, stuck);
    const auto enables = [&](const eval::State& after) {
      return is_disabled ? IsEnabledIn(stepper, after, stuck)
                         : !steps.After(after, stuck, {}, HiddenSteps::Use::kNone).empty();
    };
    if (enables(state)) return false;
    const auto [after, is_new] = states_after.try_emplace(event);
    if (is_new) after->second = StatesAfter(unguarded, state, *event);
    return std::ranges::any_of(after->second, enables);
  };
  const auto waits_directly = [&](std::size_t waiting, std::size_t awaited) { return needs(waiting, events[awaited]); };
  const auto waits = [&](std::size_t waiting, std::size_t awaited) {
    return waits_directly(waiting, awaited) || std::ranges::any_of(held_up, [&](const HeldUpEvent& later) {
             return later.follows[awaited] && !later.follows[waiting] && needs(waiting, later.event);
           });
  };
  // Direct waiting is the stronger evidence, so the events that are held up cannot cancel it.
  const std::size_t direct = FollowWaiting(0, events.size(), waits_directly);
  if (eval::WorkLimit::is_reached()) return 0;
  const std::size_t blamed = FollowWaiting(direct, events.size(), waits);
  return eval::WorkLimit::is_reached() ? direct : blamed;
}

}  // namespace kelpie::refine
