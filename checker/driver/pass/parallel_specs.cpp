#include "checker/driver/pass/parallel_specs.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <functional>

#include "checker/driver/repeat/repeated_check.h"
#include "checker/eval/work_limit.h"
#include "checker/os/stack.h"
#include "checker/symbolic/solver.h"
#include "tla/resolve/builtins.h"

namespace kelpie::driver {

bool ParallelSpecs::CanShare(const std::vector<SpecSide>& sides, const CheckOptions& options) {
  const auto has_effects = [](const resolve::Expr& e) {
    return e.kind == resolve::ExprKind::kBuiltin && resolve::HasEffects(e.builtin);
  };
  const auto is_independent = [&](const SpecSide& side) {
    return side.checker && !side.mapping && std::ranges::none_of(side.loaded.program->spec->exprs, has_effects);
  };
  return sides.size() > 1 && !options.follow && options.at == 0 && !options.checkpoint.is_wanted() &&
         !AllowsSideEffects(options) && std::ranges::all_of(sides, is_independent);
}

ParallelSpecs::ParallelSpecs(std::vector<SpecSide>& sides, std::size_t thread_count,
                             const refine::TimeLimit* time_limit)
    : thread_count_(std::min(thread_count, sides.size())), time_limit_(time_limit) {
  for (SpecSide& side : sides) members_.push_back({&side});
  // A larger table may have counted strings already.
  if (thread_count_ < 2 || eval::CountedStrings::TableSize() >= eval::CountedStrings::kKeptDefault) return;
  try {
    threads_.emplace(thread_count_);
    keeps_strings_.emplace(UINT32_MAX);
  } catch (const os::ThreadStartError&) {
    threads_.reset();  // this thread does all the work
  }
}

void ParallelSpecs::Add(const trace::Event& event, const refine::EventReference& where) {
  constexpr std::size_t kBatchSize = 512;
  if (batch_size_ == batch_.size()) batch_.emplace_back();
  batch_[batch_size_].event = event;
  batch_[batch_size_].where = where;
  if (++batch_size_ == kBatchSize) Flush();
}

void ParallelSpecs::Flush() {
  constexpr std::size_t kKeptStringsMax = 250'000;
  if (threads_ && eval::CountedStrings::TableSize() > kKeptStringsMax) {
    threads_.reset();
    keeps_strings_.reset();
  }
  if (threads_) {
    std::ranges::sort(members_, std::greater(), &Member::seconds);
    std::atomic<std::size_t> next = 0;
    threads_->Run(thread_count_, [&](std::size_t /*thread*/) {
      const symbolic::SolverBan ban;
      const eval::WorkLimit::Stop stop(refine::TimeLimit::StopOf(time_limit_));
      for (std::size_t i = next++; i < members_.size(); i = next++) Feed(members_[i]);
    });
    // If the limit has stopped a thread, it now stops this one, whose state tells the caller.
    (void)eval::WorkLimit::TrySpend(0);
  } else {
    for (Member& member : members_) Feed(member);
  }
  batch_size_ = 0;
}

void ParallelSpecs::Feed(Member& member) const {
  const auto begin = std::chrono::steady_clock::now();
  for (std::size_t i = 0; i < batch_size_ && !member.side->is_over(); ++i)
    member.side->Feed(batch_[i].event, batch_[i].where);
  member.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
}

}  // namespace kelpie::driver
