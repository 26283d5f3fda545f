// The limits of --seconds and of memory, which end all work of a check. The searches have no clock and count no bytes:
// whoever owns the object marks it as reached, from any thread.
#pragma once

#include <algorithm>
#include <atomic>
#include <cmath>
#include <cstdint>
#include <functional>
#include <string>

#include "checker/refine/verdict.h"

namespace kelpie::refine {

class TimeLimit {
 public:
  explicit TimeLimit(double seconds) : seconds_(seconds) {}

  void MarkReached() { is_reached_.store(true, std::memory_order_relaxed); }
  // A moment later, if the searches have not ended between two steps. A verdict that was nearly there is thus not lost.
  void MarkOverdue() { is_overdue_.store(true); }
  void MarkOutOfMemory(std::uint64_t limit_mib) {
    memory_mib_.store(std::max<std::uint64_t>(limit_mib, 1));
    MarkReached();
    MarkOverdue();
  }
  void MarkInterrupted() {
    is_interrupted_.store(true);
    MarkReached();
    MarkOverdue();
  }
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
    if (const std::uint64_t mib = memory_mib_.load(); mib > 0)
      return {"memory", mib, "more MiB of memory, or a higher `ulimit -m`"};
    if (is_interrupted_) return {"signal", 0, "check the finished trace without --follow"};
    return {"seconds", static_cast<std::uint64_t>(std::ceil(seconds_)), "--seconds"};
  }
  // For a warning about a report that it has cut short.
  [[nodiscard]] std::string Reason() const {
    if (is_interrupted_) return "a signal has ended the search";
    const std::uint64_t mib = memory_mib_.load();
    return mib > 0 ? "the memory limit of " + std::to_string(mib) + " MiB was reached"
                   : "the time of --seconds is over";
  }

 private:
  double seconds_;
  std::atomic<std::uint64_t> memory_mib_ = 0;  // not 0: that limit was reached
  std::atomic<bool> is_reached_ = false;
  std::atomic<bool> is_overdue_ = false;
  std::atomic<bool> is_interrupted_ = false;
};

}  // namespace kelpie::refine
