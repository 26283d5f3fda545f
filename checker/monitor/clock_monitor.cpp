#include "checker/monitor/clock_monitor.h"

#include <utility>

namespace kelpie::monitor {

namespace {

using Event = explore::Progress::Event;

constexpr std::uint64_t kTickMs = 200;  // each tick makes the workers wait for the merge once

}  // namespace

ClockMonitor::ClockMonitor(MonitorOptions options)
    : options_(std::move(options)), ticker_(kTickMs, [this] { set_due(true); }) {}

double ClockMonitor::Seconds() const {
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - start_).count();
}

bool ClockMonitor::Report(explore::Progress progress) {
  set_due(false);
  progress.seconds = Seconds();
  const bool is_interrupted = interrupt_ && os::Interrupt::is_met();
  if (progress.event == Event::kPeriodic) {
    const double elapsed = progress.seconds - previous_.seconds;
    if (options_.progress_seconds <= 0 || elapsed < options_.progress_seconds) return !is_interrupted;
    progress.generated_per_second = static_cast<double>(progress.generated_count - previous_.generated_count) / elapsed;
    progress.distinct_per_second = static_cast<double>(progress.distinct_count - previous_.distinct_count) / elapsed;
    previous_ = progress;
  } else if (progress.event == Event::kInitialStates || progress.event == Event::kResumed) {
    previous_ = progress;
    saved_seconds_ = progress.seconds;
    if (options_.checkpoints != nullptr) options_.checkpoints->FreeResumed();
    if (options_.handles_signals && is_writing()) interrupt_.emplace();
  } else if (progress.event == Event::kSearchEnded) {
    if (is_interrupted) return false;
    interrupt_.reset();
  }
  if (options_.observe) options_.observe(progress);
  return !is_interrupted;
}

bool ClockMonitor::IsCheckpointDue() const {
  return is_writing() && Seconds() - saved_seconds_ >= options_.checkpoint_seconds;
}

void ClockMonitor::SaveCheckpoint(explore::Progress progress, const std::function<void(explore::ValueWriter&)>& save) {
  if (!is_writing()) return;
  progress.failure = options_.checkpoints->Write(save);
  if (!progress.failure.empty()) progress.event = Event::kCheckpointFailed;
  saved_seconds_ = progress.seconds = Seconds();
  set_due(false);  // the search gets a whole tick, however long the writing took
  if (options_.observe) options_.observe(progress);
}

std::string_view ClockMonitor::resumed_search() const {
  return options_.checkpoints != nullptr ? options_.checkpoints->resumed_search() : std::string_view();
}

}  // namespace kelpie::monitor
