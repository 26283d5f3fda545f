#include "checker/diff/step_runner.h"

#include <algorithm>
#include <utility>

#include "checker/observe/state_terms.h"
#include "checker/value/value_order.h"

namespace kelpie::diff {

namespace {

eval::EvalOptions RunnerOptions(eval::EvalOptions options, bool counts_truths) {
  options.counts_truths = counts_truths;
  return eval::AlongBehaviors(std::move(options));
}

}  // namespace

bool Contains(const States& states, const eval::State& state) {
  return std::ranges::any_of(states, [&](const eval::State& one) { return eval::SameState(one, state); });
}

// The constants were read without an error when the reader's checker was made.
StepRunner::StepRunner(StepReader& reader, bool counts_truths)
    : evaluator_(reader.side()->loaded.program,
                 observe::ReadConstants(*reader.side()->loaded.program, reader.input().header()).value(),
                 RunnerOptions(reader.input().options().check.eval, counts_truths)) {}

std::optional<States> StepRunner::After(States states, const Step& step) {
  if (!step.is_checkable) return std::nullopt;
  for (const observe::ObservedStep& part : step.observation.steps) {
    States after;
    for (const eval::State& before : states) {
      if (!AddSuccessors(before, part, step.observation.kind == trace::EventKind::kStep, after)) return std::nullopt;
    }
    states = std::move(after);
  }
  return states;
}

bool StepRunner::AddSuccessors(const eval::State& before, const observe::ObservedStep& part, bool is_step,
                               States& after) {
  if (part.terms) {
    const auto computed = part.terms->In(before, part);
    return computed.ok() && (!computed.value() || AddSuccessors(before, *computed.value(), is_step, after));
  }
  if (observe::FirstReadMismatch(part.reads, before)) return true;
  bool is_decided = true;
  const auto add = [&](const eval::State& state) {
    if (observe::FirstUpdateMismatch(part, before, state) || Contains(after, state)) return true;
    const eval::Result<bool> holds = part.formulas ? part.formulas->Hold(before, state) : eval::Result<bool>(true);
    if (holds.ok() && holds.value()) after.push_back(state);
    is_decided = holds.ok() && after.size() <= kStatesMax;
    return is_decided;
  };
  if (!is_step || part.may_stutter) add(before);
  if (!is_step || !is_decided) return is_decided;
  const std::vector<std::optional<eval::Value>> pinned = observe::PinnedValues(part, before.size());
  const eval::Status error =
      evaluator_.Successors(before, {.claim = part.action ? &*part.action : nullptr, .pinned = &pinned},
                            [&](const eval::Successor& successor) { return add(successor.state); });
  return !error && is_decided;
}

bool Follow(StepReader& reader, const Step& step) {
  if (!step.is_checkable) return false;
  refine::Checker& checker = *reader.side()->checker;
  (void)checker.Feed(step.translated.event, step.where, step.translated.terms);
  return !checker.is_final();
}

}  // namespace kelpie::diff
