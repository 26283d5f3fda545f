#include "checker/entities/worker_team.h"

#include <utility>

#include "checker/eval/work_limit.h"
#include "checker/refine/time_limit.h"
#include "checker/value/thread_strings.h"

namespace kelpie::entities {

void WorkerTeam::Run(const Setup& setup, std::size_t count, const std::function<void(WorkerTeam&)>& body) {
  WorkerTeam team(count);
  const auto with_worker = [&](std::size_t number, const std::function<void()>& work) {
    const eval::WorkLimit::Stop stop(refine::TimeLimit::StopOf(setup.options.budget.time_limit));
    Worker worker(setup, number, count);
    team.workers_[number] = &worker;
    work();
  };
  if (count == 1) return with_worker(0, [&] { body(team); });
  os::WorkerPool pool(count + 1, [&](std::size_t thread, const std::function<void()>& serve) {
    const eval::ThreadStrings strings;
    with_worker(thread - 1, serve);
  });
  team.pool_ = &pool;
  body(team);
}

std::uint64_t WorkerTeam::Submit(Job job) {
  if (pool_ != nullptr)
    return pool_->Submit([this, job = std::move(job)](std::size_t thread) { job(*workers_[thread - 1]); });
  job(*workers_.front());
  return 1;  // the caller takes 0 for no job
}

void WorkerTeam::Wait(std::uint64_t ticket) {
  if (pool_ != nullptr) pool_->Wait(ticket);
}

}  // namespace kelpie::entities
