// Visits the stored states of a finished exploration again, and reports its progress.
#pragma once

#include "checker/eval/evaluator.h"
#include "checker/explore/monitor.h"

namespace kelpie::driver {

class StateScan {
 public:
  // Requires: the store has all states of the model. `monitor` may be null.
  StateScan(const explore::StateStore& store, explore::Monitor* monitor) : store_(store), monitor_(monitor) {}

  // Stops at the first state that passes the test.
  bool Any(const std::function<bool(const eval::State& state, bool is_initial)>& test);
  [[nodiscard]] const explore::StateStore& store() const { return store_; }

 private:
  const explore::StateStore& store_;
  explore::Monitor* monitor_;
  std::uint64_t visited_count_ = 0;
};

// Also those outside the constraints. Absent after an evaluation error.
[[nodiscard]] std::optional<std::vector<eval::State>> ListSuccessors(eval::Evaluator& evaluator,
                                                                     const eval::State& state,
                                                                     const eval::ClaimedAction* claim = nullptr);

}  // namespace kelpie::driver
