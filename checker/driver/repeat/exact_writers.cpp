#include "checker/driver/repeat/exact_writers.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "checker/driver/repeat/repeated_check.h"
#include "checker/driver/settings.h"
#include "checker/os/interrupt.h"
#include "checker/refine/explain/check_work.h"
#include "checker/refine/time_limit.h"
#include "checker/value/value_order.h"
#include "trace/file/run.h"

namespace kelpie::driver {

namespace {

bool LacksBehavior(const report::CheckCase& c) {
  return c.result.verdict == refine::Verdict::kViolates &&
         std::ranges::any_of(c.result.explanations, &refine::Explanation::lacks_behavior);
}

// Whether the search over orders has only proved what the canonical order showed.
bool NeedsNoOtherOrder(const report::CheckCase& c) {
  return !LacksBehavior(c) || (c.result.orders && c.result.orders->is_canonical);
}

bool NeedsOnlyFirstSearch(const report::CheckCase& c) {
  return !LacksBehavior(c) || (c.result.orders && c.result.orders->is_of_first_search);
}

std::uint64_t KeptStepsFor(const refine::CheckResult& result, const refine::Budget& budget) {
  constexpr std::uint64_t kWorkPerKeptStep = 200;
  constexpr std::uint64_t kSharingStates = 10;  // more states than these mostly have steps of their own
  return budget.explain_work_max / kWorkPerKeptStep / std::max<std::uint64_t>(result.frontier_max / kSharingStates, 1);
}

void TakeWriters(refine::CheckResult& again, refine::CheckResult& result) {
  if (!again.failed_at || !result.failed_at || again.spec != result.spec ||
      again.failed_at->index != result.failed_at->index || again.failed_at->id != result.failed_at->id)
    return;
  for (std::size_t i = 0; i < std::min(again.explanations.size(), result.explanations.size()); ++i) {
    refine::Explanation& from = again.explanations[i];
    refine::Explanation& to = result.explanations[i];
    if (from.lacks_behavior || from.check != to.check || from.before.size() != to.before.size() ||
        !eval::SameState(from.before, to.before))
      continue;
    to.written_by = std::move(from.written_by);
    to.elements = std::move(from.elements);
    to.last_held = std::move(from.last_held);
    to.is_blame_cut_short = from.is_blame_cut_short;
    to.entity = std::move(from.entity);
    to.lacks_behavior = false;
  }
}

}  // namespace

void AddExactWriters(const Engine& engine, Attempt& attempt) {
  const TraceInput& input = *attempt.input;
  std::vector<report::CheckCase>& cases = attempt.cases;
  const refine::Budget& budget = input.options().budget;
  if (!budget.finds_writers || std::ranges::none_of(cases, LacksBehavior) || trace::file::IsReadOnce(input.path()) ||
      AllowsSideEffects(input.options()) || os::Interrupt::is_met() || refine::TimeLimit::IsReached(budget.time_limit))
    return;
  for (std::size_t i = 0; i < attempt.sides.size(); ++i) {
    refine::CheckResult& result = cases[i].result;
    if (!LacksBehavior(cases[i]) || (result.orders && !result.orders->is_canonical)) continue;
    if (auto again = attempt.sides[i].checker->ExplainWithSteps(KeptStepsFor(result, budget)))
      TakeWriters(*again, result);
  }
  if (std::ranges::none_of(cases, LacksBehavior)) return;
  std::uint64_t kept_count = UINT64_MAX;
  for (const report::CheckCase& c : cases) {
    if (refine::WorkOf(c.result) > budget.explain_work_max) return;
    kept_count = std::min(kept_count, KeptStepsFor(c.result, budget));
  }
  CheckOptions options = ForVerdictOnly(input.options());
  options.requires_end = false;
  options.budget.progress = nullptr;
  options.assume_order |= std::ranges::all_of(cases, NeedsNoOtherOrder);
  options.budget.orders.is_first_search_enough = std::ranges::all_of(cases, NeedsOnlyFirstSearch);
  options.budget.kept_steps_min = std::max<std::uint64_t>(kept_count, 1);
  std::vector<report::CheckCase> others = RunEngine(engine, input.corrected_reading(), std::move(options)).cases;
  for (std::size_t i = 0; i < std::min(cases.size(), others.size()); ++i) {
    if (LacksBehavior(cases[i])) TakeWriters(others[i].result, cases[i].result);
  }
}

}  // namespace kelpie::driver
