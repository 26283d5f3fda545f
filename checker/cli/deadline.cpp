#include "checker/cli/deadline.h"

#include <atomic>
#include <cstdint>

#include "checker/eval/work_limit.h"
#include "checker/os/interrupt.h"
#include "checker/value/large_blocks.h"

namespace kelpie::cli {

namespace {

std::atomic<bool> must_stop_solver = false;  // the solver takes a plain function

}  // namespace

std::string CheckSeconds(double seconds) {
  constexpr double kSecondsMax = 1e9;
  return seconds > 0 && seconds <= kSecondsMax ? "" : "--seconds: expected a number above 0";
}

Deadline::Deadline(double seconds_max, CheckOptions& options)
    : limit_(seconds_max), memory_([this](std::uint64_t limit_mib) {
        limit_.MarkOutOfMemory(limit_mib);
        must_stop_solver = true;
      }) {
  must_stop_solver = false;
  options.budget.time_limit = &limit_;
  options.guards.limits.solver.is_interrupted = [] { return must_stop_solver || os::Interrupt::is_met(); };
  eval::on_large_block = [] { eval::WorkLimit::TrySpend(0); };
  if (seconds_max <= 0) return;
  constexpr std::uint64_t kGraceMs = 250;
  const std::uint64_t ms = static_cast<std::uint64_t>(seconds_max * 1'000) + 1;
  alarm_.emplace(ms, [this] { limit_.MarkReached(); });
  last_alarm_.emplace(ms + kGraceMs, [this] {
    limit_.MarkReached();
    limit_.MarkOverdue();
    must_stop_solver = true;
  });
}

void Deadline::StopIfStuckAfterSignal(refine::SearchProgress& progress) {
  constexpr std::uint64_t kTickMs = 250;
  constexpr std::uint64_t kGraceMs = 3'000;
  progress.on_stuck = [this, show = progress.on_stuck](const std::string& text, bool is_due) {
    if (is_due || text.empty()) is_stuck_ = is_due;
    if (show) show(text, is_due);
  };
  signal_watch_.emplace(kTickMs, [this, waited_ms = std::uint64_t{0}]() mutable {
    if (os::Interrupt::is_met()) waited_ms += kTickMs;
    if (waited_ms >= kGraceMs && is_stuck_) limit_.MarkInterrupted();
  });
}

}  // namespace kelpie::cli
