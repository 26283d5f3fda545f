#include "checker/diff/sets/checked_order.h"

#include <algorithm>
#include <utility>

namespace kelpie::diff {

CheckedOrder::CheckedOrder(StepReader& reader, std::span<const std::uint64_t> order) : reader_(reader), order_(order) {
  if (!order.empty()) is_ordered_.resize(std::ranges::max(order) + 1);
  for (const std::uint64_t index : order) is_ordered_[index] = true;
}

Result<bool> CheckedOrder::Next(Step& step) {
  while (true) {
    auto due = waiting_.size() > kWaitingMax || order_.empty() ? waiting_.begin() : waiting_.end();
    for (; due == waiting_.end() && !order_.empty() && order_.front() <= last_read_; order_ = order_.subspan(1))
      due = waiting_.find(order_.front());
    if (due != waiting_.end()) {
      step = std::move(waiting_.extract(due).mapped());
      return true;
    }
    Result<bool> has_step = reader_.Next(step);
    if (!has_step || (!*has_step && waiting_.empty())) return has_step;
    last_read_ = *has_step ? step.where.index : UINT64_MAX;
    if (!*has_step) continue;
    if (last_read_ >= is_ordered_.size() || !is_ordered_[last_read_]) return true;
    waiting_.emplace(last_read_, std::exchange(step, {}));
  }
}

}  // namespace kelpie::diff
