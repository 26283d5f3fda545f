#include "checker/refine/directed/state_change.h"

#include "checker/value/function_changes.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::MixHash;
using eval::Value;

namespace {

constexpr std::uint64_t kAbsentFeature = 1;
constexpr std::uint64_t kPresentFeature = 2;

}  // namespace

std::uint64_t HashOfSlots(const eval::State& state, std::span<const std::uint32_t> slots) {
  std::uint64_t hash = 0;
  for (const std::uint32_t slot : slots) hash = MixHash(hash, state[slot].hash());
  return hash;
}

StateChange::StateChange(const eval::State& before, const eval::State& after, std::span<const std::uint32_t> slots) {
  for (const std::uint32_t slot : slots) Compare(slot, before[slot], after[slot]);
}

void StateChange::AddFeature(std::uint64_t path, std::uint64_t before, std::uint64_t after) {
  features.push_back(MixHash(path, after));
  effect += edits.emplace_back(features.back() - MixHash(path, before));
}

void StateChange::Compare(std::uint64_t path, const Value& before, const Value& after) {
  if (before.is_same_object(after)) return;
  if (before.is_function() && after.is_function()) {
    eval::ForEachEntryChange(before, after, [&](const Value& key, const Value* old_value, const Value* new_value) {
      const std::uint64_t inner = MixHash(path, key.hash());
      if (old_value != nullptr && new_value != nullptr) {
        Compare(inner, *old_value, *new_value);
      } else {
        AddFeature(inner, old_value != nullptr ? old_value->hash() : kAbsentFeature,
                   new_value != nullptr ? new_value->hash() : kAbsentFeature);
      }
      return true;
    });
    return;
  }
  if (before.is_set() && after.is_set()) {
    return after.ForEachDifference(before, [&](const Value& element, bool is_in) {
      AddFeature(MixHash(path, element.hash()), is_in ? kAbsentFeature : kPresentFeature,
                 is_in ? kPresentFeature : kAbsentFeature);
      return true;
    });
  }
  if (eval::Same(before, after)) return;
  overwrites = true;
  AddFeature(path, before.hash(), after.hash());
}

}  // namespace kelpie::refine
