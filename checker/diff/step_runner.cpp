#include "checker/diff/step_runner.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/observe/state_terms.h"
#include "checker/value/value_order.h"

namespace kelpie::diff {

namespace {

refine::Stepper MakeStepper(const driver::SpecSide* side, StepRunner::Use use) {
  KELPIE_ASSERT(side != nullptr, "the reader has a specification");
  driver::SearchSettings search = side->search;
  // Hidden steps may lead to as many states as the reader's checker allows.
  if (use == StepRunner::Use::kTruthCounts || search.budget.hidden.actions.empty())
    search.budget.frontier_max = StepRunner::kStatesMax;
  search.budget.checks_properties = false;
  if (use == StepRunner::Use::kTruthCounts) {
    search.budget.hidden = {};
    search.budget.infers_arguments = false;
    search.eval.counts_truths = true;
    search.guards.engine = refine::GuardEngine::kConcrete;
  }
  return {side->loaded.program, side->constants, std::move(search.budget), std::move(search.eval), search.guards};
}

bool HasBranches(const observe::ObservedStep& step) { return observe::BranchesOf(step) != nullptr; }

}  // namespace

bool Contains(const States& states, const eval::State& state) {
  return std::ranges::any_of(states, [&](const eval::State& one) { return eval::SameState(one, state); });
}

StepRunner::StepRunner(StepReader& reader, Use use) : use_(use), stepper_(MakeStepper(reader.side(), use)) {}

std::optional<States> StepRunner::After(const States& states, const Step& step) {
  if (!step.is_checkable) return std::nullopt;
  if (use_ == Use::kTruthCounts && std::ranges::any_of(step.observation.steps, HasBranches)) return std::nullopt;
  events_.Reset();
  refine::Frontier closure;
  for (const eval::State& state : states) closure.emplace_back().state = state;
  // Hidden steps lead from each state to most of the others, so they are taken for all together.
  refine::StepResult result;
  if (events_.has_hidden_steps()) events_.hidden().Closure(closure, step.where, &step.observation, result);
  if (result.limit || result.gap || result.error) return std::nullopt;
  States after;
  for (const refine::Candidate& before : closure) {
    for (refine::Candidate& next :
         events_.After(before.state, step.observation, step.where, refine::HiddenSteps::Use::kNone)) {
      if (!Contains(after, next.state)) after.push_back(std::move(next.state));
    }
    if (events_.incomplete() != nullptr || events_.error() || after.size() > kStatesMax) return std::nullopt;
  }
  return after;
}

bool Follow(StepReader& reader, const Step& step) {
  if (!step.is_checkable) return false;
  refine::Checker& checker = *reader.side()->checker;
  for (const Step& tick : step.ticks) {
    if (!Follow(reader, tick)) return false;
  }
  (void)checker.Feed(step.translated.event, step.where, step.translated.terms);
  return !checker.is_final();
}

}  // namespace kelpie::diff
