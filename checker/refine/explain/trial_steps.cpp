#include "checker/refine/explain/trial_steps.h"

#include <functional>
#include <optional>
#include <utility>

#include "checker/eval/work_limit.h"
#include "checker/refine/replay.h"

namespace kelpie::refine {

using eval::State;
using observe::ObservedStep;

Checker::TrialSteps::TrialSteps(Checker& checker)
    : checker_(checker),
      counts_before_(checker.guards_ ? checker.guards_->counts() : symbolic::SolverCounts()),
      may_solve_(checker.guard_options_.engine != GuardEngine::kConcrete) {}

bool Checker::TrialSteps::is_spent() const { return is_out_of_states() || eval::WorkLimit::is_reached(); }

bool Checker::TrialSteps::MaySeeMore() {
  ++seen_count_;
  if (is_spent()) NoteGap();
  return !is_spent();
}

// An unknown answer has taken a whole limit's time, which a hint is not worth twice.
bool Checker::TrialSteps::MaySolve() {
  if (!may_solve_ || is_spent()) return false;
  const symbolic::SolverCounts& counts = checker_.Solving().counts();
  is_out_of_queries_ = counts.queries - counts_before_.queries >= kQueriesMax;
  return !is_out_of_queries_ && counts.unknown == counts_before_.unknown;
}

Checker::TrialSteps::Visitor Checker::TrialSteps::Checked(const State& state, const ObservedStep& step,
                                                          const Visitor& visit) {
  return [this, &state, &step, &visit](const eval::Successor& successor) {
    if (!MaySeeMore()) return false;
    checker_.step_error_.reset();
    const bool is_rejected = checker_.JudgeSuccessor(state, step, successor.state).has_value();
    if (checker_.step_error_) NoteGap();
    return is_rejected || checker_.step_error_ || visit(successor);
  };
}

bool Checker::TrialSteps::Enumerate(const State& state, const ObservedStep& step, const Visitor& visit) {
  const auto pinned = observe::PinnedValues(step, state.size());
  const auto completed = step.action ? checker_.inversion_.Complete(*step.action, state, step.updates) : std::nullopt;
  eval::SuccessorRequest request;
  if (step.action) request.claim = completed ? &*completed : &*step.action;
  request.pinned = &pinned;
  const eval::Status status = checker_.evaluator_->Successors(state, request, Checked(state, step, visit));
  if (status && status->kind == eval::ErrorKind::kNotEnumerable) return false;
  if (status) NoteGap();
  return true;
}

void Checker::TrialSteps::ForEach(const State& state, const ObservedStep& step, const Visitor& visit) {
  std::optional<ObservedStep> computed;
  checker_.step_error_.reset();
  const ObservedStep* const said = checker_.SaidIn(state, step, computed);
  if (checker_.step_error_) NoteGap();
  if (said == nullptr || Enumerate(state, *said, visit)) return;
  if (!MaySolve()) return NoteGap();
  const auto pinned = observe::PinnedValues(*said, state.size());
  symbolic::GuardAnswer answer = checker_.Solving().Solve(state, *said, pinned, "a repair", true);
  if (answer.incomplete || answer.error) NoteGap();
  const Visitor checked = Checked(state, *said, visit);
  for (symbolic::FoundStep& found : answer.steps) {
    const std::function<eval::ActionInstance()> describe = [&] { return found.instance; };
    if (!checked(eval::Successor(found.next, found.instance.definition, describe))) return;
  }
}

void Checker::TrialSteps::ForEachBefore(const MetEvent* event, const State& state, const ObservedStep& step,
                                        const Visitor& visit) {
  if (Enumerate(state, step, visit)) return;
  NoteGap();
  if (event == nullptr || !step.action || !MaySolve()) return;
  observe::Observation awaited;
  awaited.kind = event->is_observation ? trace::EventKind::kObserve : trace::EventKind::kStep;
  awaited.steps.push_back(event->step);
  const Visitor checked = Checked(state, step, visit);
  for (const symbolic::Behavior& found : checker_.HiddenWays(state, *step.action, awaited)) {
    ReplayStep(*checker_.evaluator_, checker_.inversion_, &found.steps.front(), state, found.states[1], checked);
  }
}

bool Checker::TrialSteps::IsObserved(const State& state, const ObservedStep& observation) {
  checker_.step_error_.reset();
  const bool is_observed = MaySeeMore() && checker_.IsObservedIn(state, observation);
  if (checker_.step_error_) NoteGap();
  return is_observed;
}

Frontier Checker::TrialSteps::WithHidden(Frontier from, std::uint64_t event) {
  if (checker_.hidden_claims_.empty() || from.empty()) return from;
  checker_.frontier_ = std::move(from);
  checker_.lost_.reset();
  checker_.step_error_.reset();
  EventReference where;
  where.index = event;
  checker_.TakeHidden(where);
  const bool is_cut_off = std::exchange(checker_.is_final_, false);
  if (is_cut_off || checker_.lost_ || checker_.step_error_) NoteGap();
  return std::exchange(checker_.frontier_, {});
}

}  // namespace kelpie::refine
