// Workers on threads of their own, each of which does all jobs in the order of their submission.
//
//   WorkerTeam::Run(setup, 4, [&](WorkerTeam& team) { team.Wait(team.Submit([&](Worker& worker) { ... })); });
//
// A single worker runs on the caller's thread, within Submit.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

#include "checker/entities/worker.h"
#include "checker/os/worker_pool.h"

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
  [[nodiscard]] std::size_t size() const { return workers_.size(); }

 private:
  explicit WorkerTeam(std::size_t count) : workers_(count) {}

  std::vector<Worker*> workers_;    // each is set and used only by its own thread
  os::WorkerPool* pool_ = nullptr;  // null for a single worker
};

}  // namespace kelpie::entities
