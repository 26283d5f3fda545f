#include "checker/explore/store/row_layout.h"

#include <algorithm>
#include <utility>

#include "checker/eval/action/reads.h"

namespace kelpie::explore {

namespace {

// The values that the states have at one shape.
struct SampledShape {
  std::uint32_t index = 0;
  std::vector<eval::Value> values = {};

  [[nodiscard]] std::uint32_t size() const {
    return values.front().is_function() ? static_cast<std::uint32_t>(values.front().size()) : 0;
  }
};

}  // namespace

RowLayout::RowLayout(std::size_t variable_count) : variable_count_(variable_count), shapes_(variable_count) {
  for (std::uint32_t slot = 0; slot < variable_count_; ++slot) AssignColumns(slot, slot);
}

RowLayout::RowLayout(std::span<const eval::State> states)
    : variable_count_(states.front().size()), shapes_(variable_count_) {
  std::vector<SampledShape> level;
  for (std::uint32_t slot = 0; slot < variable_count_; ++slot) {
    level.push_back({slot});
    for (const eval::State& state : states) level.back().values.push_back(state[slot]);
  }
  std::size_t column_count = variable_count_;
  for (std::uint32_t depth = 0; depth < eval::Reads::kPathMax; ++depth) {
    std::ranges::stable_sort(level, {}, &SampledShape::size);
    for (const SampledShape& sampled : std::exchange(level, {})) {
      const Shape split{.first_part = static_cast<std::uint32_t>(shapes_.size()),
                        .part_count = sampled.size(),
                        .depth = depth,
                        .sample = sampled.values.front()};
      if (split.part_count > eval::Reads::kEntriesMax || column_count + split.part_count - 1 > kColumnsMax) break;
      if (!std::ranges::all_of(sampled.values, [&](const eval::Value& value) { return split.Fits(value); })) continue;
      column_count += split.part_count - 1;
      shapes_[sampled.index] = split;
      shapes_.resize(shapes_.size() + split.part_count);
      for (std::uint32_t i = 0; i < split.part_count; ++i) {
        level.push_back({split.first_part + i});
        for (const eval::Value& value : sampled.values) level.back().values.push_back(value.item(i));
      }
    }
  }
  for (std::uint32_t slot = 0; slot < variable_count_; ++slot) AssignColumns(slot, slot);
}

void RowLayout::AssignColumns(std::uint32_t index, std::uint32_t slot) {
  Shape& shape = shapes_[index];
  shape.first = static_cast<std::uint32_t>(slots_.size());
  if (shape.is_leaf()) slots_.push_back(slot);
  for (std::uint32_t i = 0; i < shape.part_count; ++i) AssignColumns(shape.first_part + i, slot);
  shape.width = static_cast<std::uint32_t>(slots_.size()) - shape.first;
}

}  // namespace kelpie::explore
