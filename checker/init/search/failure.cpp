#include "checker/init/search/failure.h"

#include <algorithm>

namespace kelpie::init {

namespace {

Outcome RunWithBindings(Draft draft, const Failure& failure, std::size_t count, Trials& trials) {
  if (failure.rule && count < draft.rules[*failure.rule].bindings.size())
    draft.rules[*failure.rule].bindings.resize(count);
  return trials.Run(draft, failure.lines_max);
}

// In a search over orders, the line may be explained while a concurrent one is not.
bool GetsPast(const Outcome& outcome, const Failure& failure) {
  return outcome.conforms() || (failure.line < outcome.is_explained.size() && outcome.is_explained[failure.line]);
}

}  // namespace

Failure Diagnose(const Inputs& inputs, Trials& trials, const Draft& draft, const Outcome& outcome) {
  Failure failure{outcome, outcome.failed.value_or(0), outcome.is_explained.size()};
  const std::optional<std::size_t> index = RuleOfLine(inputs, draft, outcome.failed);
  if (!index || !draft.rules[*index].is_active()) return failure;
  const Rule& rule = draft.rules[*index];
  failure.rule = index;
  const EnvelopeProposal& envelope = inputs.envelope;
  if (envelope.has_prefixes && !envelope.has_operations) failure.lines_max = failure.line + 1;
  while (failure.lines_max < inputs.sample.lines.size() && inputs.sample.lines[failure.lines_max].is_tied)
    ++failure.lines_max;
  failure.held = std::ranges::count_if(rule.kind->lines,
                                       [&](std::size_t event) { return envelope.events[event].last < failure.line; });
  // A rule without an action needs one binding to say anything.
  std::size_t low = rule.action == nullptr ? 1 : 0;
  std::size_t high = rule.bindings.size();
  while (low < high) {
    // At the first line of a kind, the step is the most likely cause.
    const std::size_t middle = low == 0 && failure.held == 0 ? 0 : (low + high) / 2;
    Outcome fewer = RunWithBindings(draft, failure, middle, trials);
    if (GetsPast(fewer, failure) || (!fewer.is_violation() && !fewer.is_error())) {
      low = middle + 1;
    } else {
      high = middle;
      failure.outcome = std::move(fewer);
    }
  }
  if (high > 0) failure.binding = high - 1;
  return failure;
}

bool Helps(const Repair& repair, const Failure& failure, Trials& trials) {
  // Diagnose has seen that the earlier bindings hold.
  if (repair.binding_count < failure.binding_count()) return true;
  const Outcome outcome = RunWithBindings(repair.draft, failure, repair.binding_count, trials);
  return GetsPast(outcome, failure) || (failure.outcome.is_error() && !failure.binding && outcome.is_violation());
}

}  // namespace kelpie::init
