// Calls a function at fixed intervals, on a thread of its own, until it is destroyed.
//
//   const Ticker ticker(1'000, [&] { DrawProgress(); });
//
// It has no source file, because the module of Z3 uses it and links no library of the checker.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>

namespace kelpie::base {

class Ticker {
 public:
  // The first call comes after one interval.
  Ticker(std::uint64_t interval_ms, std::function<void()> tick) : interval_(interval_ms), tick_(std::move(tick)) {
    try {
      thread_ = std::thread([this] { Run(); });
    } catch (const std::system_error&) {
      tick_ = nullptr;
    }
  }
  // Waits for a call that has begun.
  ~Ticker() {
    if (!is_running()) return;
    {
      const std::lock_guard lock(mutex_);
      is_stopped_ = true;
    }
    stopped_.notify_one();
    thread_.join();
  }
  Ticker(const Ticker&) = delete;
  Ticker& operator=(const Ticker&) = delete;

  // False: the system had no thread left, so there are no calls.
  [[nodiscard]] bool is_running() const { return thread_.joinable(); }

 private:
  void Run() {
    std::unique_lock lock(mutex_);
    while (!stopped_.wait_for(lock, interval_, [this] { return is_stopped_; })) tick_();
  }

  std::chrono::milliseconds interval_;
  std::function<void()> tick_;
  std::mutex mutex_;
  std::condition_variable stopped_;
  bool is_stopped_ = false;
  std::thread thread_;
};

}  // namespace kelpie::base
