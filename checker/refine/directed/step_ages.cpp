#include "checker/refine/directed/step_ages.h"

#include <algorithm>
#include <utility>

namespace kelpie::refine {

void StepAges::Note(std::span<const StateChange> steps, std::size_t gap) {
  if (std::exchange(gap_, gap) != gap) earlier_ = std::exchange(present_, {});
  for (const StateChange& step : steps) {
    present_[step.effect] = AgeOf(step.effect) + 1;
    for (const std::uint64_t edit : step.edits) present_[edit] = AgeOf(edit) + 1;
  }
}

std::vector<std::size_t> StepAges::Of(std::span<const StateChange> steps) const {
  std::vector<std::uint64_t> edits;
  for (const StateChange& step : steps) edits.insert(edits.end(), step.edits.begin(), step.edits.end());
  std::ranges::sort(edits);
  std::vector<std::size_t> ages;
  for (const StateChange& step : steps) {
    std::size_t& age = ages.emplace_back(AgeOf(step.effect));
    for (const std::uint64_t edit : step.edits) {
      const auto [first, last] = std::equal_range(edits.begin(), edits.end(), edit);
      if (last - first == 1) age = std::max(age, AgeOf(edit));
    }
  }
  return ages;
}

std::size_t StepAges::AgeOf(std::uint64_t key) const {
  const auto known = earlier_.find(key);
  return known == earlier_.end() ? 0 : known->second;
}

}  // namespace kelpie::refine
