// How far the check of one trace has come. The search writes it; any thread and signal handlers may read it.
#pragma once

#include <atomic>
#include <cstdint>

namespace kelpie::refine {

class SearchProgress {
 public:
  enum class Phase : std::uint8_t { kWaiting, kFrontier, kBacktracking, kOrders, kRepairs, kDone };

  void set_phase(Phase phase) { phase_.store(phase, std::memory_order_relaxed); }
  void set_event(std::uint64_t event) { event_.store(event, std::memory_order_relaxed); }
  void set_state_count(std::uint64_t count) { state_count_.store(count, std::memory_order_relaxed); }

  [[nodiscard]] Phase phase() const { return phase_.load(std::memory_order_relaxed); }
  // The event that is being checked, 1-based. In a search over orders, the furthest one that was tried.
  [[nodiscard]] std::uint64_t event() const { return event_.load(std::memory_order_relaxed); }
  // The size of the frontier, the states that the depth-first search holds, or the cuts that were visited.
  [[nodiscard]] std::uint64_t state_count() const { return state_count_.load(std::memory_order_relaxed); }

 private:
  std::atomic<Phase> phase_ = Phase::kWaiting;
  std::atomic<std::uint64_t> event_ = 0;
  std::atomic<std::uint64_t> state_count_ = 0;
};

}  // namespace kelpie::refine
