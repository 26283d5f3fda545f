#include "checker/refine/explain/trial_steps.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <set>

#include "checker/eval/action/false_assertion.h"
#include "checker/eval/work_limit.h"
#include "checker/eval/work_meter.h"
#include "checker/refine/replay.h"
#include "checker/refine/time_limit.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using observe::ObservedStep;

TrialSteps::TrialSteps(Stepper& stepper, HiddenSteps& hidden)
    : stepper_(stepper), hidden_(hidden), counts_before_(stepper.solver_counts()), may_solve_(stepper.may_solve()) {}

TrialSteps::~TrialSteps() {
  if (stepper_.solver_counts().queries_max) stepper_.Solver().counts().queries_max.reset();
}

bool TrialSteps::is_spent() const {
  return is_out_of_states() || eval::WorkLimit::is_reached() || TimeLimit::IsReached(stepper_.budget().time_limit);
}

bool TrialSteps::MaySeeMore() {
  ++seen_count_;
  if (is_spent()) NoteGap();
  return !is_spent();
}

// An unknown answer has taken a whole limit's time, which a hint is not worth twice.
bool TrialSteps::MaySolve() {
  if (!may_solve_ || is_spent()) return false;
  symbolic::SolverCounts& counts = stepper_.Solver().counts();
  if (!counts.queries_max) counts.queries_max = counts_before_.queries + kQueriesMax;
  return !is_out_of_queries() && counts.unknown == counts_before_.unknown;
}

// One unknown key of a large table may take any amount of work, and cheaper repairs come after it.
void TrialSteps::RunSolver(eval::FunctionRef<void()> solve) {
  const std::uint64_t share = eval::WorkLimit::units_left() / 4;
  std::uint64_t used = 0;
  {
    const eval::WorkLimit limit(share);
    solve();
    has_cut_solver_ = has_cut_solver_ || eval::WorkLimit::is_reached();
    if (eval::WorkLimit::is_reached()) NoteGap();
    used = share - eval::WorkLimit::units_left();
  }
  eval::WorkLimit::TrySpend(used);
}

bool TrialSteps::is_out_of_queries() const {
  return stepper_.solver_counts().queries - counts_before_.queries >= kQueriesMax;
}

TrialSteps::Visitor TrialSteps::Checked(const State& state, const ObservedStep& step, const Visitor& visit) {
  return [this, &state, &step, &visit](const eval::Successor& successor) {
    if (!MaySeeMore()) return false;
    StepResult result;
    const bool is_rejected = stepper_.CheckSuccessor(state, step, successor.state, result).has_value();
    if (result.error) NoteGap();
    return is_rejected || result.error || visit(successor);
  };
}

bool TrialSteps::Enumerate(const State& state, const ObservedStep& step, const Visitor& visit) {
  const auto pinned = observe::PinnedValues(step, state.size());
  const auto completed = step.action ? stepper_.inversion().Complete(*step.action, state, step.updates) : std::nullopt;
  eval::SuccessorRequest request{.pinned = &pinned};
  if (step.action) request.claim = completed ? &*completed : &*step.action;
  const eval::Status status = stepper_.evaluator().Successors(state, request, Checked(state, step, visit));
  if (status && status->kind == eval::ErrorKind::kNotEnumerable) return false;
  if (status && !eval::IsFalseAssertion(stepper_.program(), *status)) NoteGap();
  return true;
}

void TrialSteps::ForEach(const State& state, const ObservedStep& step, const Visitor& visit) {
  std::optional<ObservedStep> computed;
  StepResult result;
  const ObservedStep* const said = Stepper::Bind(state, step, computed, result);
  if (result.error) NoteGap();
  if (said == nullptr || Enumerate(state, *said, visit)) return;
  if (!MaySolve()) return NoteGap();
  const auto pinned = observe::PinnedValues(*said, state.size());
  symbolic::GuardAnswer answer;
  RunSolver([&] { answer = stepper_.Solver().Solve(state, *said, pinned, "a repair", true); });
  if (answer.incomplete || answer.error) NoteGap();
  const Visitor checked = Checked(state, *said, visit);
  for (symbolic::FoundStep& found : answer.steps) {
    const std::function<eval::ActionInstance()> describe = [&] { return found.instance; };
    if (!checked(eval::Successor(found.next, found.instance.definition, describe))) return;
  }
}

// Each parameter takes each value of the event, as the write does that a read has seen.
void TrialSteps::ForEachGuess(const ObservedStep& event, const State& state, ObservedStep step, const Visitor& visit) {
  constexpr std::size_t kGuessesMax = 64;
  std::set<eval::Value, eval::ValueLess> values;
  for (std::size_t i = 0; event.action && i < event.action->parameters.size(); ++i) {
    if (const std::optional<eval::Value>& value = event.action->parameters[i]) values.insert(*value);
  }
  for (const observe::Fact& fact : event.reads) {
    values.insert(fact.path.steps.begin(), fact.path.steps.end());
    if (fact.pattern.is_exact()) values.insert(fact.pattern.value());
  }
  for (std::size_t guess = 0; guess < kGuessesMax && !values.empty() && step.action; ++guess) {
    std::size_t digits = guess;
    for (std::optional<eval::Value>& parameter : step.action->parameters) {
      parameter = *std::next(values.begin(), static_cast<std::ptrdiff_t>(digits % values.size()));
      digits /= values.size();
    }
    if (digits > 0 || !Enumerate(state, step, visit)) return;
  }
}

void TrialSteps::ForEachBefore(const MetEvent* event, const State& state, const ObservedStep& step,
                               const Visitor& visit, bool asks_solver) {
  if (Enumerate(state, step, visit)) return;
  NoteGap();
  if (event == nullptr || !step.action) return;
  if (!asks_solver) return ForEachGuess(event->step, state, step, visit);
  if (!MaySolve()) return;
  const observe::Observation awaited{event->is_observation ? trace::EventKind::kObserve : trace::EventKind::kStep,
                                     {event->step}};
  const Visitor checked = Checked(state, step, visit);
  std::vector<symbolic::Behavior> behaviors;
  RunSolver([&] { behaviors = hidden_.StepsEnabling(state, *step.action, awaited, {.index = event->index}); });
  for (const symbolic::Behavior& found : behaviors) {
    ReplayStep(stepper_.evaluator(), stepper_.inversion(), &found.steps.front(), state, found.states[1], checked);
  }
}

bool TrialSteps::IsObserved(const State& state, const ObservedStep& observation) {
  StepResult result;
  const bool is_observed = MaySeeMore() && Stepper::IsObservedIn(state, observation, result);
  if (result.error) NoteGap();
  return is_observed;
}

Frontier TrialSteps::WithHidden(Frontier from, const MetEvent& event) {
  if (hidden_.empty() || from.empty()) return from;
  (void)MaySolve();  // hidden steps may ask the solver, whose work must count
  StepResult result;
  const observe::Observation rule{.hidden = event.hidden};
  const std::uint64_t units_before = eval::WorkLimit::units_left();
  const std::uint64_t begin_ns = eval::WorkMeter::ns();
  hidden_.Closure(from, {.index = event.index}, &rule, result);
  // The evaluator's units miss much of what hidden steps cost.
  constexpr std::uint64_t kNsPerUnit = 200;
  const std::uint64_t counted = units_before - eval::WorkLimit::units_left();
  eval::WorkLimit::TrySpend(std::max(counted, (eval::WorkMeter::ns() - begin_ns) / kNsPerUnit) - counted);
  if (result.limit || result.gap || result.error) NoteGap();
  return from;
}

}  // namespace kelpie::refine
