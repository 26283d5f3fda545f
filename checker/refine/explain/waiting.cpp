#include "checker/refine/explain/waiting.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "checker/base/assert.h"
#include "checker/eval/work_limit.h"
#include "checker/observe/state_terms.h"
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
  bool is_enabled = false;
  if (!step || !step->action) return false;
  (void)stepper.evaluator().Successors(state, {.claim = &*step->action}, [&](const eval::Successor&) {
    is_enabled = true;
    return false;
  });
  return is_enabled;
}

}  // namespace

std::size_t FindAwaitedEvent(Stepper& stepper, const eval::State& state,
                             const std::vector<const observe::Observation*>& events) {
  constexpr std::size_t kStatesMax = 8;  // after one event
  KELPIE_ASSERT(!events.empty(), "some event is stuck");
  const eval::WorkLimit limit(stepper.budget().explain_work_max);
  UnguardedSteps unguarded(stepper);
  std::vector<std::vector<eval::State>> states_after(events.size());
  for (std::size_t i = 0; i < events.size(); ++i) {
    const std::optional<observe::ObservedStep> step = ClaimIn(state, *events[i]);
    if (!step) continue;
    NearnessMeter meter(*step, state);
    unguarded.ForEach(*step, state, meter, [&](const eval::Successor& successor, const Nearness&) {
      if (states_after[i].size() < kStatesMax) states_after[i].push_back(successor.state);
    });
  }
  const auto waits_for = [&](std::size_t waiting, std::size_t awaited) {
    const auto enables = [&](const eval::State& after) { return IsEnabledIn(stepper, after, *events[waiting]); };
    return !enables(state) && std::ranges::any_of(states_after[awaited], enables);
  };
  std::size_t blamed = 0;
  std::vector<bool> is_visited(events.size());
  for (std::size_t other = 0; other < events.size(); ++other) {
    is_visited[blamed] = true;
    if (is_visited[other] || !waits_for(blamed, other) || waits_for(other, blamed)) continue;
    blamed = std::exchange(other, 0);
  }
  return eval::WorkLimit::is_reached() ? 0 : blamed;
}

}  // namespace kelpie::refine
