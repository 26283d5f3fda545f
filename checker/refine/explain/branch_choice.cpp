#include "checker/refine/explain/branch_choice.h"

#include <algorithm>
#include <memory>
#include <tuple>
#include <utility>
#include <vector>

#include "checker/base/assert.h"
#include "checker/eval/work_limit.h"
#include "checker/refine/explain/nearness.h"
#include "checker/refine/explain/unapplied_claim.h"

namespace kelpie::refine {

namespace {

// The nearest step of the branch's action. A branch that shows nothing counts as one with a wrong value.
Nearness NearnessOf(const BranchSearch::Miss& miss, UnguardedSteps& steps) {
  NearnessMeter meter(miss.step, miss.from.state);
  if (miss.after || miss.furthest_failed > Check::kEffect) return {};
  if (!meter.is_informative() || !miss.step.is_disjunct) return {1, 0};
  std::optional<Nearness> nearest;
  const auto visit = [&](const eval::Successor&, const Nearness& one) {
    nearest = std::min(nearest.value_or(one), one);
  };
  if (!miss.is_observation) steps.ForEach(miss.step, miss.from.state, meter, visit);
  return nearest ? *nearest : meter.Of(miss.from.state);
}

struct BranchMiss {
  BranchSearch::Miss miss;
  const std::vector<observe::ObservedStep>* branch = nullptr;
  std::size_t needed = 0;  // of the steps before the miss: those that the line cannot do without
};

// As in Repeat, a branch may only add steps to another one. That it gets past the end of the shorter one is no
// progress.
void DiscountOptionalSteps(std::vector<BranchMiss>& misses) {
  const auto is_same_step = [](const observe::ObservedStep& a, const observe::ObservedStep& b) {
    return a.action_name == b.action_name && a.rule == b.rule;
  };
  for (BranchMiss& longer : misses) {
    longer.needed = std::get<0>(longer.miss.progress);
    for (const BranchMiss& shorter : misses) {
      const auto [at, phase, solved] = shorter.miss.progress;
      if (at < longer.needed && at + 1 == shorter.miss.step_count && phase > 0 &&
          shorter.branch->size() <= longer.branch->size() &&
          std::equal(shorter.branch->begin(), shorter.branch->end(), longer.branch->begin(), is_same_step))
        longer.needed = at;
    }
  }
  // An optional step in the middle of a branch shows nothing of the line that could speak for it.
  std::erase_if(misses, [](const BranchMiss& one) {
    const std::size_t at = std::get<0>(one.miss.progress);
    return one.needed < at && at + 1 < one.miss.step_count;
  });
}

// The greatest is the likeliest.
auto RankOf(const BranchMiss& one, Stepper& stepper, UnguardedSteps& steps) {
  const BranchSearch::Miss& miss = one.miss;
  const auto [at, phase, solved] = miss.progress;
  const std::optional<eval::ClaimedAction>& action = miss.step.action;
  const std::optional<Obstacle> obstacle = action ? FindObstacle(stepper, *action, miss.from.state) : std::nullopt;
  bool is_enabled = !action;
  eval::NearestMiss nearest;
  if (action && !obstacle)
    is_enabled = stepper.evaluator().HasSuccessor(miss.from.state, {.claim = &*action, .nearest = &nearest});
  // A true guard about the state shows that the alternative fits it. One about constants alone holds in every state.
  const auto fitting_count = std::ranges::count_if(nearest.conjuncts, [&](const eval::ConjunctValue& guard) {
    return !is_enabled && guard.truth == eval::ConjunctValue::Truth::kTrue && guard.expr.is_valid() &&
           stepper.program().expr(guard.expr).level == resolve::Level::kState;
  });
  const bool is_possible = !obstacle || !obstacle->is_in_every_state;
  const bool conditions_hold = phase > 0;
  const Nearness nearness = NearnessOf(miss, steps);
  return std::tuple(one.needed, is_possible, conditions_hold, conditions_hold ? 0 : solved,
                    UINT64_MAX - nearness.weight, phase, !obstacle, is_enabled, UINT64_MAX - nearness.distance, solved,
                    fitting_count);
}

}  // namespace

std::optional<BranchSearch::Miss> FindNearestBranch(Stepper& stepper, const observe::ObservedStep& line,
                                                    const StepContext& context, const Frontier& frontier) {
  constexpr std::size_t kRankedMax = BranchSearch::kRefusedMax;
  KELPIE_ASSERT(observe::BranchesOf(line) != nullptr, "the line has branches");
  std::vector<BranchMiss> misses;
  std::vector<BranchSearch::Miss> refused;  // of all branches, so that its limit is about them all
  const observe::StateTerms::Branches& branches = *observe::BranchesOf(line);
  const RepeatOptions options(branches);
  for (std::size_t first = 0; first < branches.size(); ++first) {
    if (!options.IsFirst(first)) continue;
    observe::StateTerms::Branches own;
    for (const std::size_t option : options.ReachedFrom(first)) own.push_back(branches[option]);
    observe::ObservedStep alone = line;
    alone.terms = std::make_shared<const observe::StateTerms>(std::move(own));
    std::optional<BranchSearch::Miss> miss;
    StepResult ignored;
    Frontier none;
    BranchSearch search(&stepper, alone, context, ignored);
    search.set_nearest(&miss);
    search.set_refused_steps(&refused);
    search.set_linker([&](const Candidate& from, const observe::ObservedStep* step, Candidate& to) {
      to.parent = from.parent;
      stepper.Link(from, step != nullptr ? context.kind : WitnessKind::kObserve,
                   step != nullptr ? step->action : std::nullopt, context.where, to);
    });
    const std::size_t known = refused.size();
    for (const Candidate& candidate : frontier) search.Run(candidate, none);
    if (miss) refused.push_back(std::move(*miss));
    for (std::size_t i = known; i < refused.size(); ++i) misses.push_back({std::move(refused[i]), &branches[first]});
  }
  DiscountOptionalSteps(misses);
  if (misses.size() < 2) return misses.empty() ? std::nullopt : std::optional(std::move(misses.front().miss));
  std::ranges::stable_sort(misses, std::ranges::greater(), [](const BranchMiss& one) { return one.miss.progress; });
  const eval::WorkLimit limit(stepper.budget().explain_work_max);
  UnguardedSteps steps(stepper);
  std::size_t best = 0;
  auto best_rank = RankOf(misses.front(), stepper, steps);
  for (std::size_t i = 1; i < std::min(misses.size(), kRankedMax); ++i) {
    const auto rank = RankOf(misses[i], stepper, steps);
    if (eval::WorkLimit::is_reached()) break;
    if (rank <= best_rank) continue;
    best = i;
    best_rank = rank;
  }
  return std::move(misses[best].miss);
}

}  // namespace kelpie::refine
