#include "checker/explore/cache/step_answers.h"

#include <algorithm>
#include <new>
#include <utility>

namespace kelpie::explore {

std::uint32_t StepAnswers::Add(Draft& draft) {
  const std::size_t bytes = sizeof(StepAnswer) + draft.parts.size() * sizeof(StepPart) +
                            draft.steps.size() * sizeof(AnsweredStep) + draft.changes.size() * sizeof(StepChange);
  const std::size_t units = (bytes + kUnitBytes - 1) / kUnitBytes;
  if (blocks_.empty() || used_units_ + units > block_units_) {
    block_units_ = std::max(units, std::min(std::size_t{1} << kUnitBits, std::max(kFirstBlockUnits, 2 * block_units_)));
    blocks_.push_back(std::make_unique_for_overwrite<std::byte[]>(block_units_ * kUnitBytes));
    used_units_ = 0;
    bytes_ += block_units_ * kUnitBytes;
  }
  const auto place = static_cast<std::uint32_t>(((blocks_.size() - 1) << kUnitBits) | used_units_);
  used_units_ += units;
  auto* answer = new (&at(place)) StepAnswer;
  answer->step_count_ = static_cast<std::uint32_t>(draft.steps.size());
  answer->change_count_ = static_cast<std::uint32_t>(draft.changes.size());
  answer->part_count_ = static_cast<std::uint32_t>(draft.parts.size());
  std::uninitialized_move(draft.parts.begin(), draft.parts.end(), answer->parts().data());
  std::uninitialized_copy(draft.steps.begin(), draft.steps.end(), answer->steps().data());
  std::uninitialized_copy(draft.changes.begin(), draft.changes.end(), answer->changes().data());
  if (!draft.parts.empty()) with_parts_.push_back(place);
  return place;
}

void StepAnswers::Clear() {
  for (const std::uint32_t place : with_parts_) std::destroy_n(at(place).parts().data(), at(place).part_count_);
  with_parts_.clear();
  blocks_.clear();
  used_units_ = block_units_ = bytes_ = 0;
}

}  // namespace kelpie::explore
