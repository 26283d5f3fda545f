// Streams the steps of a run in the order in which `check` explains it.
//
//   CheckedOrder steps(reader, input.checked_order());
//   while (steps.Next(step).value()) ...
//
// Canonical order sorts lines with equal stamps by the names of their files, so it would make the order of two steps
// depend on the speed of the machine. Memory: the steps that wait for a later one, at most kWaitingMax.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "checker/diff/step_reader.h"

namespace kelpie::diff {

class CheckedOrder {
 public:
  static constexpr std::size_t kWaitingMax = 100'000;  // with more, the oldest keeps its canonical place

  // `order`: numbers of events. Steps that it lacks keep their place. Both arguments outlive this object.
  CheckedOrder(StepReader& reader, std::span<const std::uint64_t> order);

  // As StepReader::Next, but Step::number is that of the canonical order.
  [[nodiscard]] Result<bool> Next(Step& step);

 private:
  StepReader& reader_;
  std::span<const std::uint64_t> order_;  // what is still to come
  std::vector<bool> is_ordered_;          // by the number of the event
  std::map<std::uint64_t, Step> waiting_;
  std::uint64_t last_read_ = 0;
};

}  // namespace kelpie::diff
