// The limit of --seconds. The searches have no clock: whoever owns the limit marks it as reached, from any thread.
#pragma once

#include <atomic>
#include <cmath>
#include <cstdint>
#include <functional>

#include "checker/refine/verdict.h"

namespace kelpie::refine {

class TimeLimit {
 public:
  explicit TimeLimit(double seconds) : seconds_(seconds) {}

  void MarkReached() { is_reached_.store(true, std::memory_order_relaxed); }
  // A moment later, if the searches have not ended between two steps. A verdict that was nearly there is thus not lost.
  void MarkOverdue() { is_overdue_.store(true); }
  // `limit`: null if there is none.
  [[nodiscard]] static bool IsReached(const TimeLimit* limit) {
    return limit != nullptr && limit->is_reached_.load(std::memory_order_relaxed);
  }
  // The question for an eval::WorkLimit::Stop; empty if `limit` is null.
  [[nodiscard]] static std::function<bool()> StopOf(const TimeLimit* limit) {
    if (limit == nullptr) return {};
    return [limit] { return limit->is_overdue_.load(); };
  }
  [[nodiscard]] LimitReached Describe() const {
    return {"seconds", static_cast<std::uint64_t>(std::ceil(seconds_)), "--seconds"};
  }

 private:
  double seconds_;
  std::atomic<bool> is_reached_ = false;
  std::atomic<bool> is_overdue_ = false;
};

}  // namespace kelpie::refine
