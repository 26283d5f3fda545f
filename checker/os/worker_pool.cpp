#include "checker/os/worker_pool.h"

#include <sched.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <deque>
#include <exception>
#include <fstream>
#include <mutex>
#include <string>
#include <utility>

#include "checker/base/assert.h"
#include "checker/os/stack.h"

namespace kelpie::os {

struct WorkerPool::Shared {
  struct Task {
    Job job;
    std::size_t worker_end;  // it is for the threads below this worker
    std::size_t left_count;  // those that have not yet done it or left it out
  };
  struct Failure {
    std::exception_ptr thrown;
    std::uint64_t ticket = UINT64_MAX;
    std::size_t worker = 0;
  };

  void RunThread(std::size_t worker, const ThreadBody& body) {
    if (const std::exception_ptr thrown = body ? Try([&] { body(worker, [&] { ServeAs(worker); }); }) : nullptr) {
      const std::lock_guard lock(mutex);
      Fail({thrown, 0, worker});
    }
    // After a failure this leaves out all jobs, so that nobody waits for them. After the end it returns at once.
    ServeAs(worker);
  }

  void ServeAs(std::size_t worker) {
    std::uint64_t ticket = 0;  // of the last task that this thread has seen
    const auto has_news = [&] { return last_ticket > ticket || is_over; };
    for (std::unique_lock lock(mutex);;) {
      if (is_in_rounds) {
        lock.unlock();
        LookOut(has_news);
        lock.lock();
      }
      changed.wait(lock, has_news);
      if (is_over) return;
      if (++ticket <= done_ticket) continue;  // it was for other workers
      Task& task = tasks[ticket - done_ticket - 1];
      if (worker >= task.worker_end) continue;
      if (ticket <= failure.ticket) {
        lock.unlock();
        const std::exception_ptr thrown = Try([&] { task.job(worker); });
        lock.lock();
        if (thrown != nullptr) Fail({thrown, ticket, worker});
      }
      --task.left_count;
      while (!tasks.empty() && tasks.front().left_count == 0) {
        tasks.pop_front();
        ++done_ticket;
        done.notify_one();
      }
    }
  }

  // Requires: the mutex is held.
  void Fail(Failure next) {
    if (std::pair(next.ticket, next.worker) < std::pair(failure.ticket, failure.worker)) failure = std::move(next);
  }

  std::uint64_t Push(Job job, std::size_t worker_end, bool is_round) {
    KELPIE_ASSERT(worker_end > 1 && worker_end <= threads.size() + 1, "the pool has the workers of a job");
    {
      const std::lock_guard lock(mutex);
      tasks.push_back({std::move(job), worker_end, worker_end - 1});
      is_in_rounds = is_round;
      ++last_ticket;
    }
    changed.notify_all();
    return last_ticket;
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

  template <typename Action>
  static std::exception_ptr Try(const Action& action) noexcept {
    try {
      action();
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
    threads.clear();
  }

  std::mutex mutex;
  std::condition_variable changed;
  std::condition_variable done;
  std::deque<LargeStackThread> threads;  // of all workers but the caller
  std::deque<Task> tasks;                // from the one after `done_ticket` to `last_ticket`
  Failure failure;
  bool is_in_rounds = false;  // the last task is of Run
  // Changed with the mutex held, looked at without it too.
  std::atomic<std::uint64_t> last_ticket = 0;
  std::atomic<std::uint64_t> done_ticket = 0;
  std::atomic<bool> is_over = false;
};

WorkerPool::WorkerPool(std::size_t count, const ThreadBody& body) : shared_(std::make_unique<Shared>()) {
  try {
    for (std::size_t worker = 1; worker < count; ++worker)
      shared_->threads.emplace_back([shared = shared_.get(), worker, body] { shared->RunThread(worker, body); }, count);
  } catch (...) {
    shared_->Stop();
    throw;
  }
}

WorkerPool::~WorkerPool() { shared_->Stop(); }

void WorkerPool::Run(std::size_t count, const Job& job) {
  if (count == 1) return job(0);
  const std::uint64_t ticket = shared_->Push([&job](std::size_t worker) { job(worker); }, count, true);
  const std::exception_ptr own = Shared::Try([&] { job(0); });
  const auto is_done = [&] { return shared_->done_ticket == ticket; };
  Shared::LookOut(is_done);
  std::unique_lock lock(shared_->mutex);
  shared_->done.wait(lock, is_done);
  if (own != nullptr) shared_->Fail({own, ticket, 0});
  if (shared_->failure.thrown != nullptr) std::rethrow_exception(std::exchange(shared_->failure, {}).thrown);
}

void WorkerPool::ForEach(std::size_t count, const std::function<void(std::size_t)>& job) {
  std::atomic<std::size_t> next = 0;
  Run(std::clamp<std::size_t>(count, 1, shared_->threads.size() + 1), [&](std::size_t /*worker*/) {
    for (std::size_t item = next++; item < count; item = next++) job(item);
  });
}

std::uint64_t WorkerPool::Submit(Job job) { return shared_->Push(std::move(job), shared_->threads.size() + 1, false); }

void WorkerPool::Wait(std::uint64_t ticket) {
  KELPIE_ASSERT(ticket <= shared_->last_ticket, "the ticket is from Submit");
  std::unique_lock lock(shared_->mutex);
  shared_->done.wait(lock, [&] { return shared_->done_ticket >= ticket; });
  if (shared_->failure.ticket > ticket) return;
  shared_->done.wait(lock, [&] { return shared_->tasks.empty(); });
  std::rethrow_exception(shared_->failure.thrown);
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
