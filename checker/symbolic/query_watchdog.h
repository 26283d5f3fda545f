// Stops a solver query from another thread when its time is up or the user interrupts. Part of the Z3 module.
//
//   watchdog.Begin(limits, is_nonlinear, [&] { Z3_solver_interrupt(context, solver); });
//   solver.check();
//   if (const std::optional<StopCause> cause = watchdog.End()) ...
//
// Threads: Begin and End are called by the thread that made the object and runs the queries.
#pragma once

#include <pthread.h>

#include <cerrno>
#include <ctime>
#include <functional>
#include <mutex>
#include <optional>
#include <system_error>
#include <utility>

#include "checker/base/ticker.h"
#include "checker/symbolic/solver.h"

namespace kelpie::symbolic {

class QueryWatchdog {
 public:
  // Throws std::system_error if there is no thread for it.
  QueryWatchdog() {
#ifndef __APPLE__  // macOS has no such clock
    if (pthread_getcpuclockid(pthread_self(), &cpu_clock_) != 0) cpu_clock_ = CLOCK_MONOTONIC;
#endif
    if (!ticker_.is_running()) throw std::system_error(EAGAIN, std::generic_category());
  }
  QueryWatchdog(const QueryWatchdog&) = delete;
  QueryWatchdog& operator=(const QueryWatchdog&) = delete;

  // `stop` may be called several times, and never after End has returned.
  void Begin(const SolverLimits& limits, bool is_nonlinear, std::function<void()> stop) {
    const std::lock_guard lock(mutex_);
    query_ = Query{limits, is_nonlinear, std::move(stop), Now(CLOCK_MONOTONIC), is_nonlinear ? Now(cpu_clock_) : 0};
  }
  // Why the query was stopped; nothing: it ended by itself.
  [[nodiscard]] std::optional<StopCause> End() {
    const std::lock_guard lock(mutex_);
    query_.reset();
    return std::exchange(cause_, std::nullopt);
  }

 private:
  struct Query {
    SolverLimits limits;
    bool is_nonlinear = false;
    std::function<void()> stop;
    std::uint64_t begin_ms = 0;
    std::uint64_t begin_cpu_ms = 0;
  };

  static std::uint64_t Now(clockid_t clock) {
    timespec now{};
    clock_gettime(clock, &now);
    return static_cast<std::uint64_t>(now.tv_sec) * 1'000 + static_cast<std::uint64_t>(now.tv_nsec) / 1'000'000;
  }

  [[nodiscard]] std::optional<StopCause> FindCause(const Query& query) const {
    // Short queries finish, so that an interrupted check can still reach a checkpoint.
    constexpr std::uint64_t kGraceMs = 500;
    const SolverLimits& limits = query.limits;
    const std::uint64_t elapsed_ms = Now(CLOCK_MONOTONIC) - query.begin_ms;
    if (limits.is_interrupted != nullptr && elapsed_ms >= kGraceMs && limits.is_interrupted()) {
      return StopCause::kInterrupted;
    }
    const bool is_late = limits.timeout_ms > 0
                             ? elapsed_ms >= limits.timeout_ms
                             : query.is_nonlinear && Now(cpu_clock_) - query.begin_cpu_ms >= limits.nonlinear_ms;
    return is_late ? std::optional(StopCause::kTime) : std::nullopt;
  }

  void Look() {
    const std::lock_guard lock(mutex_);
    if (!query_) return;
    if (!cause_) cause_ = FindCause(*query_);
    if (cause_) query_->stop();
  }

  static constexpr std::uint64_t kLookIntervalMs = 20;

  clockid_t cpu_clock_ = CLOCK_MONOTONIC;  // of the thread that runs the queries
  std::mutex mutex_;
  std::optional<Query> query_;
  std::optional<StopCause> cause_;
  base::Ticker ticker_{kLookIntervalMs, [this] { Look(); }};  // last: it uses the others
};

}  // namespace kelpie::symbolic
