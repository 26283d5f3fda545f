#include "checker/os/worker_pool.h"

#include <sched.h>
#include <unistd.h>

#include <atomic>
#include <condition_variable>
#include <deque>
#include <exception>
#include <fstream>
#include <mutex>
#include <string>

#include "checker/os/stack.h"

namespace kelpie::os {

struct WorkerPool::Shared {
  void ServeAs(std::size_t index) {
    std::unique_lock lock(mutex, std::defer_lock);
    for (std::size_t seen = 0;;) {
      if (lock.owns_lock()) lock.unlock();
      LookOut([&] { return round != seen || is_over; });
      lock.lock();
      changed.wait(lock, [&] { return round != seen || is_over; });
      if (is_over) return;
      seen = round;
      if (index >= job_count) continue;
      lock.unlock();
      std::exception_ptr thrown = Try(index);
      lock.lock();
      if (thrown != nullptr && failure == nullptr) failure = thrown;
      if (--running_count == 0) done.notify_one();
    }
  }

  // Rounds follow one another closely: going to sleep and being woken would cost as much as a short one. Yielding would
  // cost more: where other programs want the processor, each of them then has it for milliseconds.
  template <typename Condition>
  static void LookOut(const Condition& is_met) {
    constexpr int kLooks = 2000;  // some 50 microseconds
    for (int i = 0; i < kLooks && !is_met(); ++i) Pause();
  }
  static void Pause() {
#if defined(__x86_64__)
    __builtin_ia32_pause();
#endif
  }

  std::exception_ptr Try(std::size_t index) noexcept {
    try {
      (*job)(index);
    } catch (...) {
      return std::current_exception();
    }
    return nullptr;
  }

  void Stop() {
    {
      const std::lock_guard lock(mutex);
      is_over = true;
    }
    changed.notify_all();
    workers.clear();
  }

  std::mutex mutex;
  std::condition_variable changed;
  std::condition_variable done;
  std::deque<LargeStackThread> workers;  // all but the caller
  const std::function<void(std::size_t)>* job = nullptr;
  std::size_t job_count = 0;
  // Changed with the mutex held, looked at without it too.
  std::atomic<std::size_t> round = 0;  // of Run
  std::atomic<std::size_t> running_count = 0;
  std::atomic<bool> is_over = false;
  std::exception_ptr failure;
};

WorkerPool::WorkerPool(std::size_t count) : shared_(std::make_unique<Shared>()) {
  try {
    for (std::size_t index = 1; index < count; ++index)
      shared_->workers.emplace_back([shared = shared_.get(), index] { shared->ServeAs(index); }, count);
  } catch (...) {
    shared_->Stop();
    throw;
  }
}

WorkerPool::~WorkerPool() { shared_->Stop(); }

void WorkerPool::Run(std::size_t count, const std::function<void(std::size_t)>& job) {
  {
    const std::lock_guard lock(shared_->mutex);
    shared_->job = &job;
    shared_->job_count = count;
    shared_->running_count = count - 1;
    shared_->failure = nullptr;
    ++shared_->round;
  }
  shared_->changed.notify_all();
  const std::exception_ptr own = shared_->Try(0);
  Shared::LookOut([&] { return shared_->running_count == 0; });
  std::unique_lock lock(shared_->mutex);
  shared_->done.wait(lock, [&] { return shared_->running_count == 0; });
  const std::exception_ptr failure = own != nullptr ? own : shared_->failure;
  lock.unlock();
  if (failure != nullptr) std::rethrow_exception(failure);
}

std::size_t CoreCount() {
#if defined(__linux__) && !defined(KELPIE_POSIX_FALLBACKS)
  cpu_set_t cores;
  return sched_getaffinity(0, sizeof cores, &cores) == 0 ? static_cast<std::size_t>(CPU_COUNT(&cores)) : 1;
#else
  const long count = sysconf(_SC_NPROCESSORS_ONLN);
  return count > 0 ? static_cast<std::size_t>(count) : 1;
#endif
}

bool HasIdleCore() {
  std::string average;
  int runnable_count = 0;  // stays so without /proc
  std::ifstream("/proc/loadavg") >> average >> average >> average >> runnable_count;
  return runnable_count < sysconf(_SC_NPROCESSORS_ONLN);
}

}  // namespace kelpie::os
