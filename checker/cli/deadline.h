// Ends the checks of a verb when the time of --seconds is over, when memory runs short, or when a followed check
// is stuck after a signal.
//
//   const Deadline deadline(seconds_max, options);
//   CheckTraces(traces, options);
//
// Threads: one object at a time.
#pragma once

#include <atomic>
#include <optional>
#include <string>

#include "checker/base/ticker.h"
#include "checker/driver/check_options.h"
#include "checker/os/memory_guard.h"
#include "checker/refine/time_limit.h"

namespace kelpie::cli {

// What is wrong with the value of --seconds; empty: nothing.
[[nodiscard]] std::string CheckSeconds(double seconds);

class Deadline {
 public:
  // `seconds_max`: 0 for no limit. `options` refers to this object afterwards.
  Deadline(double seconds_max, CheckOptions& options);

  // A signal lets a followed check catch up with its trace. This ends a search that does not get further by then.
  void StopIfStuckAfterSignal(refine::SearchProgress& progress);

  [[nodiscard]] const refine::TimeLimit& limit() const { return limit_; }

 private:
  refine::TimeLimit limit_;
  os::MemoryGuard memory_;
  std::atomic<bool> is_stuck_ = false;
  std::optional<base::Ticker> signal_watch_;
  std::optional<base::Ticker> alarm_;
  std::optional<base::Ticker> last_alarm_;
};

}  // namespace kelpie::cli
