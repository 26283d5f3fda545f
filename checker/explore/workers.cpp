#include "checker/explore/workers.h"

#include <algorithm>
#include <atomic>
#include <numeric>
#include <utility>

namespace kelpie::explore {

Workers::Workers(eval::Evaluator& evaluator, StateStore& store, std::size_t count, Expander::Options options,
                 Executor execute)
    : original_(evaluator), store_(store), options_(options), execute_(std::move(execute)) {
  if (!execute_) {
    execute_ = [](std::size_t job_count, const std::function<void(std::size_t)>& job) {
      for (std::size_t i = 0; i < job_count; ++i) job(i);
    };
  }
  for (std::size_t i = 0; count > 1 && i < count; ++i) clones_.push_back(evaluator.Clone());
  main_ = clones_.empty() ? &evaluator : clones_.front().get();
  for (std::size_t i = 0; i < count; ++i) {
    options.thread = i;
    workers_.push_back(std::make_unique<Worker>(clones_.empty() ? evaluator : *clones_[i], store, options));
  }
}

eval::Status Workers::Prepare() {
  for (const auto& worker : workers_) {
    if (auto error = worker->expander.Prepare()) return error;
  }
  return std::nullopt;
}

void Workers::BeginAnew() {
  for (const auto& clone : clones_) clone->BeginAnew(original_);
  ForgetCodes();
}

void Workers::ForgetCodes() {
  alone_ = {};
  batches_ = {};
  for (std::size_t i = 0; i < workers_.size(); ++i) {
    Expander::Options options = options_;
    options.thread = i;
    auto next = std::make_unique<Worker>(clones_.empty() ? *main_ : *clones_[i], store_, options);
    (void)next->expander.Prepare(&workers_[i]->expander);
    workers_[i] = std::move(next);
  }
}

const Batch& Workers::Expand(std::uint32_t first, std::uint32_t last, const std::function<void()>& meanwhile) {
  turn_ = 1 - turn_;
  Batch& batch = batches_[turn_];
  batch.first = first;
  batch.expansions.assign(last - first, {});
  open_.resize(last - first);
  std::iota(open_.begin(), open_.end(), first);
  constexpr std::size_t kRoomMin = 4096;
  for (const auto& worker : workers_) worker->must_clear = true;
  store_.waiting().Clear();
  bool is_first = true;
  for (std::size_t room = std::max(kRoomMin, open_.size() * steps_a_state_ * 2); !open_.empty(); room *= 4) {
    store_.BeginWork(room, execute_);
    do {
      ExpandOpen(batch, std::exchange(is_first, false) ? meanwhile : [] {});
    } while (store_.coder().WidenColumns());
    store_.EndWork();
  }
  std::size_t step_count = 0;
  for (const Expansion& expansion : batch.expansions) step_count += expansion.steps().size();
  steps_a_state_ = static_cast<std::uint32_t>(std::max<std::size_t>(2, step_count / batch.expansions.size()));
  batch.has_values = std::any_of(workers_.begin(), workers_.end(), [this](const auto& worker) {
    return !worker->must_clear && worker->logs[turn_].has_values();
  });
  return batch;
}

void Workers::ExpandOpen(Batch& batch, const std::function<void()>& meanwhile) {
  const std::size_t count = std::min(workers_.size(), 1 + open_.size() / kStatesWorthAThread);
  const std::size_t share = 1 + open_.size() / (count * kSharesAWorker);
  std::atomic<std::size_t> next = 0;
  execute_(count, [&](std::size_t index) {
    if (index == 0) meanwhile();
    Worker& worker = *workers_[index];
    if (std::exchange(worker.must_clear, false)) worker.logs[turn_].Clear();
    for (std::size_t begin = next.fetch_add(share); begin < open_.size(); begin = next.fetch_add(share)) {
      const std::size_t end = std::min(open_.size(), begin + share);
      const bool is_in_turn = open_[end - 1] - open_[begin] == end - 1 - begin;
      for (std::size_t i = begin; i < end; ++i) {
        try {
          const std::uint32_t next_end = is_in_turn ? open_[end - 1] + 1 : open_[i] + 1;
          batch.expansions[open_[i] - batch.first] = worker.expander.Expand(open_[i], next_end, worker.logs[turn_]);
        } catch (const NoRoom&) {
          return;  // nor is there for others
        }
      }
    }
  });
  std::erase_if(open_, [&](std::uint32_t i) { return batch.expansions[i - batch.first].is_found(); });
}

}  // namespace kelpie::explore
