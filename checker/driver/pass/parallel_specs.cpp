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

void ParallelSpecs::FeedAll(Reader read) {
  ReadNextBatch(read);
  while (next_.size > 0 && !std::ranges::all_of(members_, [](const Member& one) { return one.side->is_over(); })) {
    std::swap(batch_, next_);
    FeedBatch(read);
  }
}

void ParallelSpecs::ReadNextBatch(Reader read) {
  constexpr std::size_t kBatchSize = 512;
  next_.events.resize(kBatchSize);
  next_.size = 0;
  while (!batch_.is_last && next_.size < kBatchSize && read(next_.events[next_.size])) ++next_.size;
  next_.is_last = next_.size < kBatchSize;
}

void ParallelSpecs::FeedBatch(Reader read) {
  constexpr std::size_t kKeptStringsMax = 250'000;
  if (threads_ && eval::CountedStrings::TableSize() > kKeptStringsMax) {
    threads_.reset();
    keeps_strings_.reset();
  }
  if (threads_) {
    std::ranges::sort(members_, std::greater(), &Member::seconds);
    std::atomic<std::size_t> next = 0;
    threads_->Run(thread_count_, [&](std::size_t thread) {
      if (thread == 0) ReadNextBatch(read);
      const symbolic::SolverBan ban;
      const eval::WorkLimit::Stop stop(refine::TimeLimit::StopOf(time_limit_));
      for (std::size_t i = next++; i < members_.size(); i = next++) Feed(members_[i]);
    });
    // If the limit has stopped a thread, it now stops this one, whose state tells the caller.
    (void)eval::WorkLimit::TrySpend(0);
  } else {
    for (Member& member : members_) Feed(member);
    std::swap(batch_.events, next_.events);  // one thread needs only one batch
    ReadNextBatch(read);
  }
}

void ParallelSpecs::Feed(Member& member) const {
  const auto begin = std::chrono::steady_clock::now();
  for (std::size_t i = 0; i < batch_.size && !member.side->is_over(); ++i) {
    // A specification reads only `claim.spec` of most events. Each prefetch follows one more pointer toward it.
    if (i + 6 < batch_.size) {
      __builtin_prefetch(&batch_.events[i + 6].event.claims);
      __builtin_prefetch(batch_.events[i + 4].event.claims.data());
      for (const trace::Claim& claim : batch_.events[i + 2].event.claims) __builtin_prefetch(claim.spec.data());
    }
    member.side->Feed(batch_.events[i].event, batch_.events[i].where);
  }
  member.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
}

}  // namespace kelpie::driver
