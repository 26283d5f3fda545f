#include "checker/entities/worker_team.h"

#include <algorithm>
#include <utility>

#include "checker/eval/work_limit.h"
#include "checker/os/worker_pool.h"
#include "checker/refine/time_limit.h"
#include "checker/value/thread_strings.h"

namespace kelpie::entities {

void WorkerTeam::Run(const Setup& setup, std::size_t count, const std::function<void(WorkerTeam&)>& body) {
  WorkerTeam team(count);
  if (count == 1) {
    const eval::WorkLimit::Stop stop(refine::TimeLimit::StopOf(setup.options.budget.time_limit));
    Worker only(setup, 0, 1);
    team.only_ = &only;
    return body(team);
  }
  os::WorkerPool(count + 1).Run(count + 1, [&](std::size_t thread) {
    try {
      thread == 0 ? body(team) : team.Work(setup, thread - 1);
    } catch (...) {
      const std::lock_guard lock(team.mutex_);
      if (!team.error_) team.error_ = std::current_exception();
    }
    team.Close();
  });
  if (team.error_) std::rethrow_exception(team.error_);
}

void WorkerTeam::Work(const Setup& setup, std::size_t number) {
  const eval::ThreadStrings strings;
  const eval::WorkLimit::Stop stop(refine::TimeLimit::StopOf(setup.options.budget.time_limit));
  Worker worker(setup, number, size());
  std::unique_lock lock(mutex_);
  std::uint64_t& done_count = done_counts_[number];
  while (true) {
    has_job_.wait(lock, [&] { return is_closed_ || done_count < dropped_count_ + jobs_.size(); });
    if (is_closed_) break;
    const Job& job = jobs_[done_count - dropped_count_];
    ++busy_count_;
    lock.unlock();
    std::exception_ptr error;
    try {
      job(worker);
    } catch (...) {
      error = std::current_exception();
    }
    lock.lock();
    --busy_count_;
    if (error && !error_) error_ = error;
    if (error) break;
    ++done_count;
    if (std::ranges::min(done_counts_) == dropped_count_) continue;
    jobs_.pop_front();
    ++dropped_count_;
    has_done_.notify_one();
  }
}

void WorkerTeam::Close() {
  const std::lock_guard lock(mutex_);
  is_closed_ = true;
  has_job_.notify_all();
  has_done_.notify_all();
}

std::uint64_t WorkerTeam::Submit(Job job) {
  if (only_ != nullptr) {
    job(*only_);
    return ++dropped_count_;
  }
  const std::lock_guard lock(mutex_);
  jobs_.push_back(std::move(job));
  has_job_.notify_all();
  return dropped_count_ + jobs_.size();
}

// After an error the other workers finish the job at hand first, because it may refer to the caller's variables.
void WorkerTeam::Wait(std::uint64_t ticket) {
  std::unique_lock lock(mutex_);
  has_done_.wait(lock, [&] { return dropped_count_ >= ticket || (error_ && is_closed_ && busy_count_ == 0); });
  if (dropped_count_ < ticket) std::rethrow_exception(error_);
}

}  // namespace kelpie::entities
