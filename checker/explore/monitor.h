// The link between a running search and the clock, the signals and the checkpoint files, which this library cannot use.
//
//   if (monitor.is_due() && !monitor.Report(progress)) ...      // interrupted
//   if (monitor.IsCheckpointDue()) monitor.SaveCheckpoint(progress, [&](ValueWriter& out) { ... });
//
// Threads: the search calls it from one thread, while no worker is at work. Any thread may call set_due.
#pragma once

#include <atomic>
#include <functional>
#include <string>
#include <string_view>

#include "checker/explore/checkpoint/value_stream.h"
#include "checker/explore/explorer.h"

namespace kelpie::explore {

// ExploreResult::limit_name of a search that its monitor has stopped.
inline constexpr const char* kInterrupted = "interrupted";

class Monitor {
 public:
  virtual ~Monitor() = default;

  // The search makes a periodic report before it expands further states.
  [[nodiscard]] bool is_due() const { return is_due_.load(std::memory_order_relaxed); }

  // False: the search must stop.
  [[nodiscard]] virtual bool Report(Progress progress) = 0;
  // True: the search must end as after TLCSet("exit", TRUE). It reads the clock, so ask only if is_due().
  [[nodiscard]] virtual bool IsTimeUp() const { return false; }
  [[nodiscard]] virtual bool IsCheckpointDue() const = 0;
  // Does nothing if no checkpoints are wanted.
  virtual void SaveCheckpoint(Progress progress, const std::function<void(ValueWriter&)>& save) = 0;

  // What an earlier `save` wrote, until Progress::Event::kResumed is reported. Empty: the search starts anew.
  [[nodiscard]] virtual std::string_view resumed_search() const = 0;
  virtual void RejectCheckpoint(const std::string& reason) = 0;

 protected:
  void set_due(bool is_due) { is_due_.store(is_due, std::memory_order_relaxed); }

 private:
  std::atomic<bool> is_due_ = false;
};

}  // namespace kelpie::explore
