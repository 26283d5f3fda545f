#include "checker/explore/store/memory_watch.h"

#include <algorithm>
#include <utility>

#include "checker/explore/outcome.h"
#include "tla/resolve/builtins.h"

namespace kelpie::explore {

bool MemoryWatch::Fits(const std::function<void()>& let_go) {
  if (!is_due_ && !IsTimeToLook()) return true;
  is_due_ = is_due_ || (may_collect_ && IsTimeToCollect());
  if (is_due_ && !let_go) return true;
  if (std::exchange(is_due_, false)) Collect(let_go);
  return IsWithinLimit();
}

bool MemoryWatch::IsTimeToLook() {
  constexpr std::size_t kStatesBetweenLooks = 1024;
  if (store_.size() < next_look_) return false;
  next_look_ = store_.size() + (options_.collect_every == UINT64_MAX ? kStatesBetweenLooks : 0);
  return true;
}

std::uint64_t MemoryWatch::UsedBytes() const {
  return program_bytes_ + store_.memory_bytes() + kept_.memory_bytes() + CacheBytesOf(options_) + EvaluatorBytesOf(options_);
}

std::uint64_t MemoryWatch::MeasuredBytes() const {
  const std::uint64_t now = options_.resident_bytes();
  return now < resident_at_first_ + kGrowthMin ? 0 : program_bytes_ + now - resident_at_first_;
}

std::optional<eval::EvalError> MemoryWatch::Spill() {
  if (options_.spill_directory.empty() || store_.is_in_files()) return std::nullopt;
  return store_.MoveToFiles(options_.spill_directory);
}

std::uint64_t MemoryWatch::BytesLeft(std::uint64_t wanted) {
  if (store_.is_at_work()) return left_when_idle_;
  const auto left = [this] { return options_.memory_max - std::min(options_.memory_max, UsedBytes()); };
  if (wanted > left()) (void)Spill();  // a failure leaves too little, which is the limit
  return MeasuredBytes() < options_.memory_max ? left() : 0;
}

bool MemoryWatch::IsWithinLimit() {
  // Values never move, and a table that doubles needs its old memory too. So spilling begins well before the limit.
  const std::uint64_t measured = MeasuredBytes();
  if (UsedBytes() > options_.memory_max / 2 || measured > options_.memory_max / 4 * 3) {
    if (const auto refused = Spill()) return FailWithError(result_, *refused);
  }
  left_when_idle_ = options_.memory_max - std::min(options_.memory_max, UsedBytes());
  return std::max(UsedBytes(), measured) + store_.growth_bytes() < options_.memory_max ||
         FailAtLimit(result_, "--max-memory", options_.memory_max >> 20);
}

bool MemoryWatch::IsTimeToCollect() const {
  return store_.value_count() >= collect_at_count_ || UsedBytes() >= collect_at_bytes_;
}

void MemoryWatch::Collect(const std::function<void()>& let_go) {
  constexpr std::size_t kWorthwhile = 16;
  const std::vector<bool> is_needed = store_.NeededValues();
  const auto needed_count = static_cast<std::size_t>(std::count(is_needed.begin(), is_needed.end(), true));
  const std::size_t count = store_.value_count();
  if (options_.collect_every != UINT64_MAX || (count - needed_count) * kWorthwhile >= count) {
    let_go();
    result_.collected_count += store_.Collect(is_needed, options_.execute);
    ++result_.collection_count;
  }
  const std::uint64_t bytes = UsedBytes();
  const std::uint64_t left = options_.memory_max - std::min(bytes, options_.memory_max);
  collect_at_bytes_ = bytes + std::max(left / 2, options_.memory_max / 32);
  if (options_.collect_every != UINT64_MAX) collect_at_count_ = store_.value_count() + options_.collect_every;
}

bool RemembersMore(const program::Program& program) {
  return std::ranges::any_of(program.spec->exprs, [](const resolve::Expr& e) {
    return resolve::HasEffects(e.builtin) || e.builtin == resolve::Builtin::kJsonDeserialize ||
           e.builtin == resolve::Builtin::kNdJsonDeserialize;
  });
}

}  // namespace kelpie::explore
