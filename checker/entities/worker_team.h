// Workers on threads of their own, each of which does all jobs in the order of their submission.
//
//   WorkerTeam::Run(setup, 4, [&](WorkerTeam& team) { team.Wait(team.Submit([&](Worker& worker) { ... })); });
//
// A single worker runs on the caller's thread, within Submit.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <exception>
#include <functional>
#include <mutex>
#include <vector>

#include "checker/entities/worker.h"

namespace kelpie::entities {

class WorkerTeam {
 public:
  using Job = std::function<void(Worker&)>;

  // The workers live as long as `body` runs. Jobs that it has not waited for may be left out.
  static void Run(const Setup& setup, std::size_t count, const std::function<void(WorkerTeam&)>& body);

  // Returns a ticket.
  std::uint64_t Submit(Job job);
  // Until all workers have done the job. It throws what a job has thrown.
  void Wait(std::uint64_t ticket);
  [[nodiscard]] std::size_t size() const { return done_counts_.size(); }

 private:
  explicit WorkerTeam(std::size_t count) : done_counts_(count) {}
  void Work(const Setup& setup, std::size_t number);
  void Close();

  Worker* only_ = nullptr;
  std::mutex mutex_;
  std::condition_variable has_job_;
  std::condition_variable has_done_;
  std::deque<Job> jobs_;
  std::uint64_t dropped_count_ = 0;         // of the jobs before `jobs_`
  std::vector<std::uint64_t> done_counts_;  // by worker
  std::size_t busy_count_ = 0;
  std::exception_ptr error_;
  bool is_closed_ = false;
};

}  // namespace kelpie::entities
