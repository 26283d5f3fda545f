// Gives an exploration progress reports and checkpoints by the clock, and stops it at a time limit or a signal.
//
//   ClockMonitor monitor({.observe = print, .progress_seconds = 10, .checkpoints = &files, .checkpoint_seconds = 300});
//   explore::Explore(evaluator, {.monitor = &monitor});
//
// Threads: it starts a timer thread. The callback runs on the thread of the search.
#pragma once

#include <chrono>
#include <functional>
#include <optional>

#include "checker/base/ticker.h"
#include "checker/explore/monitor.h"
#include "checker/monitor/checkpoint_files.h"
#include "checker/os/interrupt.h"

namespace kelpie::monitor {

struct MonitorOptions {
  std::function<void(const explore::Progress&)> observe;  // may be empty
  double progress_seconds = 0;                            // 0: no periodic reports
  CheckpointFiles* checkpoints = nullptr;                 // may be null
  double checkpoint_seconds = 0;                          // from the end of one checkpoint to the next
  bool handles_signals = false;                           // if checkpoints are written
  std::optional<double> stop_seconds = std::nullopt;      // the time is up after so many
};

class ClockMonitor final : public explore::Monitor {
 public:
  explicit ClockMonitor(MonitorOptions options);

  [[nodiscard]] bool Report(explore::Progress progress) override;
  [[nodiscard]] bool IsTimeUp() const override { return options_.stop_seconds && Seconds() >= *options_.stop_seconds; }
  [[nodiscard]] bool IsCheckpointDue() const override;
  void SaveCheckpoint(explore::Progress progress, const std::function<void(explore::ValueWriter&)>& save) override;
  [[nodiscard]] std::string_view resumed_search() const override;
  void RejectCheckpoint(const std::string& reason) override { options_.checkpoints->Reject(reason); }

 private:
  [[nodiscard]] double Seconds() const;
  [[nodiscard]] bool is_writing() const {
    return options_.checkpoints != nullptr && options_.checkpoints->is_writing();
  }

  MonitorOptions options_;
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  explore::Progress previous_;  // the last report with rates, or the start of the search
  double saved_seconds_ = 0;
  std::optional<os::Interrupt> interrupt_;
  base::Ticker ticker_;
};

}  // namespace kelpie::monitor
