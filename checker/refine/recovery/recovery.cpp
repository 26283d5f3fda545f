#include "checker/refine/recovery/recovery.h"

#include <algorithm>

#include "checker/base/assert.h"
#include "checker/refine/event_stepper.h"
#include "checker/refine/explain/differences.h"
#include "checker/refine/frontier_search.h"

namespace kelpie::refine {

namespace {

eval::State WithLoggedValues(eval::State state, const std::vector<observe::Fact>& facts) {
  for (const observe::Fact& fact : facts) {
    const eval::Value* const old = observe::ValueAt(state, fact.path);
    if (old == nullptr || !fact.pattern.is_exact() || (fact.op != trace::UpdateOp::kSet && !old->is_set())) continue;
    const eval::Value& logged = fact.pattern.value();
    const eval::Value value = fact.op == trace::UpdateOp::kSet      ? logged
                              : fact.op == trace::UpdateOp::kRemove ? old->WithoutElement(logged)
                                                                    : old->WithElement(logged);
    state[fact.path.slot] = PutAt(state[fact.path.slot], fact.path.steps, value);
  }
  return state;
}

}  // namespace

Frontier Recovery::After(const Frontier& frontier, const observe::ObservedStep& step, const StepContext& context,
                         const Explanation* why, bool is_repeated) {
  KELPIE_ASSERT(!frontier.empty(), "a recovery begins in some state");
  RelaxedClaim claim(step);
  if (why != nullptr) claim.Drop(stepper_.program(), *why);
  const Frontier forced = Force(frontier, claim, context);
  Frontier next;
  const auto add = [&](const Candidate& from, eval::State state, resolve::DefinitionId action) {
    next.push_back({.state = std::move(state), .action = action});
    stepper_.Link(from, WitnessKind::kStep, step.action, context.where, next.back());
  };
  for (const Candidate& to : forced) {
    add(frontier[to.parent], WithLoggedValues(to.state, claim.logged_after()), to.action);
    add(frontier[to.parent], to.state, to.action);
  }
  for (const Candidate& from : frontier) {
    if (forced.empty()) add(from, WithLoggedValues(WithLoggedValues(from.state, step.reads), step.updates), {});
    if (forced.empty() || is_repeated || claim.has_freed_variable()) next.push_back(from);
  }
  MergeEqual(next);
  return next;
}

Frontier Recovery::Force(const Frontier& frontier, RelaxedClaim& claim, const StepContext& context) {
  constexpr int kDropsMax = 16;
  for (int drops = 0; drops < kDropsMax; ++drops) {
    Frontier starts;
    for (std::uint32_t i = 0; i < frontier.size(); ++i) {
      starts.push_back({.state = WithLoggedValues(frontier[i].state, claim.logged_before()), .parent = i});
      starts.push_back({.state = frontier[i].state, .parent = i});
    }
    MergeEqual(starts);
    Stepper& relaxed = StepperWithout(claim.guards());
    EventStepper steps(relaxed);
    observe::Observation event{.steps = {claim.step()}};
    if (context.is_observation()) event.kind = trace::EventKind::kObserve;
    Frontier forced;
    for (const Candidate& start : starts) {
      const Frontier next = steps.After(start.state, event, context.where);
      // Nothing shows which of several values was meant.
      if (steps.incomplete() != nullptr || (claim.has_freed_variable() && next.size() > 1)) return {};
      for (const Candidate& to : next)
        forced.push_back({.state = to.state, .action = to.action, .parent = start.parent});
      if (forced.size() > stepper_.budget().frontier_max) return {};
    }
    if (!forced.empty()) return forced;
    FrontierSearch search(relaxed, "");
    search.Resume(std::move(starts));
    search.Advance(event, context.where);
    const std::vector<Explanation>& reasons = search.verdict().report().explanations;
    if (reasons.empty() || !claim.Drop(stepper_.program(), reasons.front())) break;
  }
  return {};
}

Stepper& Recovery::StepperWithout(const DroppedGuards& guards) {
  constexpr std::size_t kSteppersMax = 32;  // each has a copy of the specification
  const auto known = std::ranges::find_if(relaxed_, [&](const auto& one) { return one.first == guards; });
  if (known != relaxed_.end()) return *known->second;
  if (relaxed_.size() == kSteppersMax) relaxed_.erase(relaxed_.begin());
  Budget budget = stepper_.budget();
  budget.hidden = {};
  budget.checks_properties = budget.is_vacuity_wanted = budget.holds_unknown = false;
  budget.kept_steps_min = 0;
  eval::EvalOptions options = stepper_.evaluator().options();
  options.counts_truths = false;
  relaxed_.emplace_back(guards, std::make_unique<Stepper>(guards.From(stepper_.program()), stepper_.constants(), budget,
                                                          options, stepper_.guard_options()));
  return *relaxed_.back().second;
}

}  // namespace kelpie::refine
