#include "checker/os/interrupt.h"

#include <atomic>
#include <csignal>
#include <cstdint>
#include <ctime>

#include "trace/io/temporary_path.h"

namespace kelpie::os {

namespace {

std::atomic<bool> interrupted = false;
std::atomic<std::int64_t> first_signal_ms = -1;
static_assert(std::atomic<bool>::is_always_lock_free && std::atomic<std::int64_t>::is_always_lock_free,
              "they are set by a signal handler");

void EndUnlessRepeated(int signal) {
  constexpr std::int64_t kRepeatedMs = 1'000;
  timespec now{};
  clock_gettime(CLOCK_MONOTONIC, &now);
  const std::int64_t now_ms = now.tv_sec * 1'000 + now.tv_nsec / 1'000'000;
  std::int64_t first_ms = -1;
  if (!first_signal_ms.compare_exchange_strong(first_ms, now_ms) && now_ms - first_ms > kRepeatedMs)
    trace::io::EndBySignal(signal);
}

void Note(int signal) {
  EndUnlessRepeated(signal);
  interrupted = true;
}

// The repeated signal may still come while the program prints its result.
void RestoreHandler(int signal, void (*earlier)(int)) {
  std::signal(signal, interrupted && earlier == trace::io::EndBySignal ? EndUnlessRepeated : earlier);
}

}  // namespace

Interrupt::Interrupt() {
  interrupted = false;
  first_signal_ms = -1;
  earlier_int_ = std::signal(SIGINT, Note);
  earlier_term_ = std::signal(SIGTERM, Note);
}

Interrupt::~Interrupt() {
  RestoreHandler(SIGINT, earlier_int_);
  RestoreHandler(SIGTERM, earlier_term_);
  interrupted = false;
}

bool Interrupt::is_met() { return interrupted; }

}  // namespace kelpie::os
