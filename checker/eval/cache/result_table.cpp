#include "checker/eval/cache/result_table.h"

#include <algorithm>
#include <utility>

#include "checker/value/hash_multiplier.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

namespace {

constexpr std::size_t kCapacityMin = 32;
constexpr std::size_t kTrialCapacityMax = 4096;  // up to here a table grows without hits, if its misses are expensive
constexpr std::size_t kCapacityMax = std::size_t{1} << 16;
constexpr std::size_t kHeldMax = std::size_t{1} << 21;
constexpr std::uint64_t kWindowMin = 128;
constexpr std::uint64_t kOffWindowsMax = 64;

// A large collection that nobody has hashed is known by its object only. Hashing it would cost more than an incremental
// step, and every later change would have to update the hash.
bool IsKnownByObject(const Value& value) {
  constexpr std::size_t kHashedItemsMax = 64;
  return !value.is_scalar() && !value.IsHashedWithin(kHashedItemsMax);
}

// Two large sets that are equal, as those of replicas, take longer to compare than an index takes for the result.
bool IsWorthComparing(const Value& input, std::uint64_t saved_work) {
  return !input.is_scalar() && !IsKnownByObject(input) &&
         input.size() <= std::max<std::uint64_t>(Value::kBlockMax, saved_work);
}

// The items that only this value keeps alive.
std::size_t OwnedItemCount(const Value& value) {
  if (!value.is_sole_owner() || value.is_lazy()) return 0;
  std::size_t count = value.size();
  if (count > Value::kBlockMax) return count;  // it may be a tree, whose items() is a copy
  for (std::size_t i = 0, size = count; i < size; ++i) count += OwnedItemCount(value.item(i));
  return count;
}

std::uint32_t TagOf(std::uint64_t hash) { return static_cast<std::uint32_t>(hash >> 32U); }

}  // namespace

ResultTable::ResultTable(std::size_t input_count, std::size_t& held_count, std::size_t held_max)
    : input_count_(input_count), all_held_count_(held_count), held_max_(std::min(held_max, kHeldMax)) {
  Resize(kCapacityMin);
}

std::uint64_t ResultTable::HashOf(Inputs inputs) {
  std::uint64_t hash = 0;
  for (const Value* input : inputs) {
    const std::uint64_t part = input->is_int()           ? input->Identity()
                               : input->is_scalar()      ? input->hash()
                               : IsKnownByObject(*input) ? input->size()
                                                         : input->TermSum();
    hash = (hash + part + 1) * kHashMultiplier;
    hash ^= hash >> 29U;
  }
  return hash * kHashMultiplier;
}

const ResultTable::Entry* ResultTable::Find(std::uint64_t hash, Inputs inputs) {
  Skip();
  const std::size_t index = TagOf(hash) & (slots_.size() - 1);
  const Slot& slot = slots_[index];
  if (slot.tag != TagOf(hash) || slot.held_count == 0) return nullptr;
  const Value* key = keys_.data() + index * input_count_;
  for (const Value* input : inputs) {
    const bool is_same =
        key->is_same_object(*input) || (IsWorthComparing(*input, slot.entry.work) && AreOneValue(*key, *input));
    if (!is_same) return nullptr;
    ++key;
  }
  ++hit_count_;
  saved_work_ += slot.entry.work;
  return &slot.entry;
}

void ResultTable::Skip() {
  if (++lookup_count_ > std::max<std::uint64_t>(kWindowMin, 2 * slots_.size())) EndWindow();
}

void ResultTable::Insert(std::uint64_t hash, std::span<Value> inputs, Entry entry) {
  missed_work_ += entry.work;
  std::size_t held = 1 + entry.value.size();
  if (entry.value.size() <= Value::kBlockMax) {
    for (std::size_t i = 0; i < entry.value.size(); ++i) held += OwnedItemCount(entry.value.item(i));
  }
  for (const Value& input : inputs) held += input.size();
  if (all_held_count_ + held > held_max_) Clear();
  if (all_held_count_ + held > held_max_) return;

  const std::size_t index = TagOf(hash) & (slots_.size() - 1);
  Slot& slot = slots_[index];
  if (slot.held_count != 0) ++eviction_count_;
  held_count_ += held - slot.held_count;
  all_held_count_ += held - slot.held_count;
  slot = {std::move(entry), TagOf(hash), static_cast<std::uint32_t>(held)};
  std::move(inputs.begin(), inputs.end(), keys_.data() + index * input_count_);
}

void ResultTable::EndWindow() {
  // In units of work: a lookup costs about one, and half a one for each input. An insertion costs twice as much.
  const std::uint64_t miss_count = lookup_count_ - hit_count_;
  const std::uint64_t cost = (lookup_count_ + 2 * miss_count) * (2 + input_count_) / 2;
  const bool pays = saved_work_ >= cost;
  const bool is_crowded = eviction_count_ * 16 > lookup_count_ && missed_work_ > cost / 2;
  const bool may_grow =
      slots_.size() < kTrialCapacityMax ? pays || missed_work_ > 4 * cost : pays && hit_count_ * 3 > lookup_count_;
  const std::uint64_t window = std::exchange(lookup_count_, 0);
  const bool has_hits = hit_count_ > 0;
  hit_count_ = eviction_count_ = saved_work_ = missed_work_ = 0;

  if (is_crowded && may_grow && slots_.size() < kCapacityMax && all_held_count_ + held_count_ < held_max_ / 2) {
    Resize(slots_.size() * 2);
  } else if (pays) {
    off_windows_ = 0;
  } else {
    off_windows_ = std::clamp<std::uint64_t>(off_windows_ * 4, 1, kOffWindowsMax);
    off_count_ = off_windows_ * window;
    if (!has_hits && off_windows_ == kOffWindowsMax) Clear();
  }
}

void ResultTable::Resize(std::size_t capacity) {
  std::vector<Slot> slots(capacity);
  std::vector<Value> keys(capacity * input_count_);
  for (std::size_t from = 0; from < slots_.size(); ++from) {
    if (slots_[from].held_count == 0) continue;
    const std::size_t to = slots_[from].tag & (capacity - 1);
    slots[to] = std::move(slots_[from]);
    Value* const key = keys_.data() + from * input_count_;
    std::move(key, key + input_count_, keys.data() + to * input_count_);
  }
  slots_ = std::move(slots);
  keys_ = std::move(keys);
}

void ResultTable::Clear() {
  if (held_count_ == 0) return;
  all_held_count_ -= std::exchange(held_count_, 0);
  slots_.clear();
  keys_.clear();
  Resize(kCapacityMin);
}

}  // namespace kelpie::eval
