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

bool MemoryWatch::IsWithinLimit() {
  if (store_.memory_bytes() <= options_.memory_max) return true;
  if (!options_.spill_directory.empty() && !store_.is_in_files()) {
    if (const auto refused = store_.MoveToFiles(options_.spill_directory)) return FailWithError(result_, *refused);
    collect_at_bytes_ = options_.memory_max / 2;  // values are what is left in memory
  }
  if (store_.memory_bytes() <= options_.memory_max) return true;
  return FailAtLimit(result_, "--max-memory", options_.memory_max >> 20);
}

bool MemoryWatch::IsTimeToCollect() const {
  return store_.value_count() >= collect_at_count_ || store_.memory_bytes() >= collect_at_bytes_;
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
  const std::uint64_t bytes = store_.memory_bytes();
  const std::uint64_t left = options_.memory_max - std::min(bytes, options_.memory_max);
  collect_at_bytes_ = bytes + std::max(left / 2, options_.memory_max / 32);
  if (options_.collect_every != UINT64_MAX) collect_at_count_ = store_.value_count() + options_.collect_every;
}

bool RemembersMore(const program::Program& program) {
  const std::vector<resolve::Expr>& exprs = program.spec->exprs;
  return std::any_of(exprs.begin(), exprs.end(), [](const resolve::Expr& e) {
    return resolve::HasEffects(e.builtin) || e.builtin == resolve::Builtin::kJsonDeserialize ||
           e.builtin == resolve::Builtin::kNdJsonDeserialize;
  });
}

}  // namespace kelpie::explore
