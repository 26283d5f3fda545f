// How far the check of one trace has come. The search writes it; any thread and signal handlers may read it.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <string>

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
  // The log is being checked again, to see whether the verdict depends on a guess about how to read it.
  void set_second_reading(bool is_second) { is_second_reading_.store(is_second, std::memory_order_relaxed); }
  [[nodiscard]] bool is_second_reading() const { return is_second_reading_.load(std::memory_order_relaxed); }

  // Set before the check, and called on its threads. `text` says where the searches are stuck, and is empty when they
  // have got further. `is_due`: they have been stuck for about two seconds of counted work.
  std::function<void(const std::string& text, bool is_due)> on_stuck;
  // The same for the formula that takes most of the time. `place` is its file and line, and is empty if there is none.
  std::function<void(const std::string& place)> on_slow;

 private:
  std::atomic<Phase> phase_ = Phase::kWaiting;
  std::atomic<std::uint64_t> event_ = 0;
  std::atomic<std::uint64_t> state_count_ = 0;
  std::atomic<bool> is_second_reading_ = false;
};

}  // namespace kelpie::refine
