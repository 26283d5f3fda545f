// Keeps what an exploration remembers within --max-memory: values that no state needs are given back, then states and new
// values go to files, if they may; then it ends.
//
//   MemoryWatch memory(options, store, kept, result, true);
//   if (!memory.Fits(let_go)) return false;             // between two states; the result tells why
//
// Values are of no use any more when their states were cut off by constraints, or judged and not kept. They are looked
// for when half of the memory is taken, and then each time when half of what was left is; less than one in sixteen
// is not worth it, since all that workers have learnt is forgotten with them. By sizes, not the clock: the result is
// the same in every run, and but for the memory the same as if nothing had been given back. Only if the process has
// really grown to the limit before the counted sizes reach it does the end depend on the system.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>

#include "checker/explore/executor.h"
#include "checker/explore/explorer.h"
#include "checker/explore/kept_steps.h"
#include "checker/explore/store/state_store.h"

namespace kelpie::explore {

class MemoryWatch {
 public:
  MemoryWatch(const ExploreOptions& options, StateStore& store, const KeptSteps& kept, ExploreResult& result,
              bool may_collect)
      : options_(options),
        store_(store),
        kept_(kept),
        result_(result),
        may_collect_(may_collect),
        collect_at_bytes_(options.memory_max / 2),
        collect_at_count_(options.collect_every) {}

  // Looked at from time to time, while no thread is at work. False: the exploration ends. `let_go`: whoever has numbers
  // or values of the store lets go of them; absent: something that was found waits to be merged, and nothing is given
  // back yet.
  bool Fits(const std::function<void()>& let_go);
  // The same, and nothing is ever given back.
  bool FitsWhole() { return !IsTimeToLook() || IsWithinLimit(); }
  // All that was found is to be merged now, and Fits to be asked again.
  [[nodiscard]] bool is_due() const { return is_due_; }
  // What the limit leaves for the check of liveness, which needs `wanted` bytes. It spills if that is too much.
  [[nodiscard]] std::uint64_t BytesLeft(std::uint64_t wanted);

 private:
  [[nodiscard]] std::uint64_t UsedBytes() const;
  [[nodiscard]] std::uint64_t MeasuredBytes() const;
  [[nodiscard]] std::optional<eval::EvalError> Spill();
  bool IsTimeToLook();
  [[nodiscard]] bool IsTimeToCollect() const;
  bool IsWithinLimit();
  void Collect(const std::function<void()>& let_go);

  const ExploreOptions& options_;
  StateStore& store_;
  const KeptSteps& kept_;
  ExploreResult& result_;
  const bool may_collect_;
  std::size_t next_look_ = 0;  // when there are so many states
  std::uint64_t collect_at_bytes_;
  std::uint64_t collect_at_count_;  // of values
  std::uint64_t left_when_idle_ = 0;  // at the last look, since the store cannot be measured while threads fill it
  bool is_due_ = false;
  // Less growth than this is mostly stacks and partly used large pages, so a smaller limit bounds only what is counted.
  static constexpr std::uint64_t kGrowthMin = 24U << 20U;
  const std::uint64_t program_bytes_ = std::clamp(options_.memory_max, kGrowthMin, kGrowthMin + (16U << 20U)) - kGrowthMin;
  const std::uint64_t resident_at_first_ = options_.resident_bytes();
};

// The part of --max-memory that is set aside for the caches of all workers.
[[nodiscard]] inline std::uint64_t CacheBytesOf(const ExploreOptions& options) { return options.memory_max / 8; }
// A further part is for their evaluators, each of which has two caches that keep items of values alive.
inline constexpr std::uint64_t kCachedItemBytes = 32;
[[nodiscard]] inline std::uint64_t EvaluatorBytesOf(const ExploreOptions& options) {
  return std::min(CacheBytesOf(options), options.worker_count * (std::uint64_t{128} << 20U));
}

// Does any expression, of assumptions and the POSTCONDITION too, use registers, the clock or files? An evaluator that
// begins anew knows nothing of them.
[[nodiscard]] bool RemembersMore(const program::Program& program);

}  // namespace kelpie::explore
