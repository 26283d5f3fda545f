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

// The greatest is the likeliest.
auto RankOf(const BranchSearch::Miss& miss, Stepper& stepper, UnguardedSteps& steps) {
  const auto [at, phase, solved] = miss.progress;
  const std::optional<eval::ClaimedAction>& action = miss.step.action;
  const std::optional<Obstacle> obstacle = action ? FindObstacle(stepper, *action, miss.from.state) : std::nullopt;
  bool is_enabled = !action;
  if (action && !obstacle) {
    (void)stepper.evaluator().Successors(miss.from.state, {.claim = &*action}, [&](const eval::Successor&) {
      is_enabled = true;
      return false;
    });
  }
  const bool is_possible = !obstacle || !obstacle->is_in_every_state;
  const bool conditions_hold = phase > 0;
  const Nearness nearness = NearnessOf(miss, steps);
  return std::tuple(at, is_possible, conditions_hold, conditions_hold ? 0 : solved, UINT64_MAX - nearness.weight, phase,
                    !obstacle, is_enabled, UINT64_MAX - nearness.distance, solved);
}

}  // namespace

std::optional<BranchSearch::Miss> FindNearestBranch(Stepper& stepper, const observe::ObservedStep& line,
                                                    const StepContext& context, const Frontier& frontier) {
  constexpr std::size_t kRankedMax = BranchSearch::kRefusedMax;
  KELPIE_ASSERT(observe::BranchesOf(line) != nullptr, "the line has branches");
  std::vector<BranchSearch::Miss> misses;
  for (const std::vector<observe::ObservedStep>& branch : *observe::BranchesOf(line)) {
    observe::ObservedStep alone = line;
    alone.terms = std::make_shared<const observe::StateTerms>(observe::StateTerms::Branches{branch});
    std::optional<BranchSearch::Miss> miss;
    StepResult ignored;
    Frontier none;
    BranchSearch search(&stepper, alone, context, ignored);
    search.set_nearest(&miss);
    search.set_refused_steps(&misses);
    for (const Candidate& candidate : frontier) search.Run(candidate, none);
    if (miss) misses.push_back(std::move(*miss));
  }
  if (misses.size() < 2) return misses.empty() ? std::nullopt : std::optional(std::move(misses.front()));
  std::ranges::stable_sort(misses, std::ranges::greater(), &BranchSearch::Miss::progress);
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
  return std::move(misses[best]);
}

}  // namespace kelpie::refine
