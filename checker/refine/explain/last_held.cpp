#include "checker/refine/explain/last_held.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/base/delta_debugging.h"
#include "checker/eval/work_limit.h"

namespace kelpie::refine {

namespace {

// A minimal part of the step after which the formula no longer holds.
std::vector<StateEdit> EditsThatMatter(const FormulaProbe& probe, const eval::State& before, const eval::State& after) {
  const std::vector<StateEdit> edits = DiffStates(before, after, 0);
  std::vector<std::size_t> kept = base::FirstUnits(edits.size());
  const auto try_without = [&](std::span<const std::size_t> removed) {
    std::vector<std::size_t> rest = kept;
    std::erase_if(rest, [&](std::size_t one) { return std::ranges::binary_search(removed, one); });
    eval::State state = before;
    const bool suffices = eval::WorkLimit::TrySpend(rest.size()) &&
                          std::ranges::all_of(rest, [&](std::size_t one) { return ApplyEdit(edits[one], state); }) &&
                          probe.Holds(state) == false;
    if (suffices) kept = std::move(rest);
    return suffices;
  };
  (void)base::DeltaDebugging{[&] { return kept; }, try_without}.RemoveRanges(edits.size() / 2, 1);
  std::vector<StateEdit> relevant(kept.size());
  std::ranges::transform(kept, relevant.begin(), [&](std::size_t one) { return edits[one]; });
  return relevant;
}

}  // namespace

LastHeldStep FindLastHeld(const FormulaProbe& probe, const GivenPath& path, std::uint64_t work_per_state) {
  KELPIE_ASSERT(path.state_count > 0, "a path has a state");
  const std::uint64_t reserve = eval::WorkLimit::units_left() / 10 * 9;
  const auto holds = [&](std::size_t index) {
    return eval::WorkLimit::TrySpend(work_per_state) && probe.Holds(path.OwnState(index)) == true;
  };
  std::size_t failing = path.state_count - 1;
  std::size_t stride = 1;
  while (failing > 0 && !holds(failing - std::min(stride, failing))) {
    failing -= std::min(stride, failing);
    if (eval::WorkLimit::units_left() <= reserve) stride *= 2;
  }
  for (std::size_t holding = failing - std::min(stride, failing); holding + 1 < failing;) {
    const std::size_t middle = (holding + failing) / 2;
    (holds(middle) ? holding : failing) = middle;
  }
  if (eval::WorkLimit::is_reached()) return {};
  if (failing == 0) return {stride == 1 && path.is_whole ? LastHeld::Kind::kNever : LastHeld::Kind::kUnknown};
  return {LastHeld::Kind::kUntilEvent, failing,
          EditsThatMatter(probe, path.OwnState(failing - 1), path.OwnState(failing))};
}

}  // namespace kelpie::refine
