#include "checker/os/ticker.h"

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>

namespace kelpie::os {

struct Ticker::Shared {
  std::mutex mutex;
  std::condition_variable stopped;
  bool is_stopped = false;
  std::thread thread;
};

Ticker::Ticker(std::uint64_t interval_ms, std::function<void()> tick) : shared_(std::make_unique<Shared>()) {
  const auto run = [&shared = *shared_, interval = std::chrono::milliseconds(interval_ms), tick = std::move(tick)] {
    std::unique_lock lock(shared.mutex);
    while (!shared.stopped.wait_for(lock, interval, [&shared] { return shared.is_stopped; })) tick();
  };
  try {
    shared_->thread = std::thread(run);
  } catch (const std::system_error&) {
    shared_.reset();
  }
}

Ticker::~Ticker() {
  if (!shared_) return;
  {
    const std::lock_guard lock(shared_->mutex);
    shared_->is_stopped = true;
  }
  shared_->stopped.notify_one();
  shared_->thread.join();
}

}  // namespace kelpie::os
