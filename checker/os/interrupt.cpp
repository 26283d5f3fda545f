#include "checker/os/interrupt.h"

#include <atomic>
#include <csignal>

#include "trace/io/temporary_path.h"

namespace kelpie::os {

namespace {

std::atomic<bool> interrupted = false;
static_assert(std::atomic<bool>::is_always_lock_free, "it is set by a signal handler");

void Note(int signal) {
  interrupted = true;
  std::signal(signal, trace::io::EndBySignal);
}

}  // namespace

Interrupt::Interrupt() {
  interrupted = false;
  earlier_int_ = std::signal(SIGINT, Note);
  earlier_term_ = std::signal(SIGTERM, Note);
}

Interrupt::~Interrupt() {
  std::signal(SIGINT, earlier_int_);
  std::signal(SIGTERM, earlier_term_);
  interrupted = false;
}

bool Interrupt::is_met() { return interrupted; }

}  // namespace kelpie::os
