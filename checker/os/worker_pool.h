// Threads that wait for work, with large stacks (stack.h). All parallel work of the checker runs on these.
//
//   WorkerPool pool(2);
//   pool.Run(2, [&](std::size_t worker) { ... });      // job(0) on this thread, job(1) on another
//   pool.Wait(pool.Submit([&](std::size_t worker) { ... }));   // job(1) only, while this thread goes on
//
// Each worker does its jobs in the order of their submission. After an exception no later job begins. Of several
// exceptions the caller gets that of the earliest job and the lowest worker, whichever was thrown first.
// Threads: one caller. Cost of a job: two wake-ups a worker.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>

namespace kelpie::os {

// The cores on which this process may run; at least 1.
[[nodiscard]] std::size_t CoreCount();
// Whether the machine has fewer runnable threads than cores at this moment; true if it does not say.
[[nodiscard]] bool HasIdleCore();

class WorkerPool {
 public:
  using Job = std::function<void(std::size_t worker)>;
  // The body of a thread: it sets up what the thread's jobs need, and calls `serve`, which returns when the pool ends.
  // An exception before that call fails the first job.
  using ThreadBody = std::function<void(std::size_t worker, const std::function<void()>& serve)>;

  // `count` workers, the caller being worker 0. Throws ThreadStartError when there are no more threads.
  explicit WorkerPool(std::size_t count, const ThreadBody& body = nullptr);
  // Waits for the jobs that have begun, and leaves out the others.
  ~WorkerPool();
  WorkerPool(const WorkerPool&) = delete;
  WorkerPool& operator=(const WorkerPool&) = delete;

  // job(0) to job(count - 1) at once. It throws what they throw, and the pool can then be used again.
  // Requires: count is from 1 to the number of workers.
  void Run(std::size_t count, const Job& job);
  // Gives each of the items 0 to count - 1 to the next worker that is free.
  void ForEach(std::size_t count, const std::function<void(std::size_t item)>& job);

  // Gives the job to all workers but the caller, and returns its ticket. Requires: there is such a worker.
  std::uint64_t Submit(Job job);
  // Until the jobs up to this ticket are done; 0 is that of no job. If one has failed, it throws once no job runs any
  // more, because jobs may refer to the caller's variables.
  void Wait(std::uint64_t ticket);

 private:
  struct Shared;
  std::unique_ptr<Shared> shared_;
};

}  // namespace kelpie::os
