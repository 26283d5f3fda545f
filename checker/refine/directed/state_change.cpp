#include "checker/refine/directed/state_change.h"

#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::Value;

namespace {

constexpr std::uint64_t kAbsentAtom = 1;
constexpr std::uint64_t kPresentAtom = 2;

}  // namespace

std::uint64_t MixHashes(std::uint64_t a, std::uint64_t b) {
  constexpr std::uint64_t kOdd = 0x9E3779B97F4A7C15;
  std::uint64_t mixed = (a + 1) * kOdd;
  mixed = ((mixed ^ (mixed >> 32U)) + b) * kOdd;
  return mixed ^ (mixed >> 29U);
}

std::uint64_t HashOfSlots(const eval::State& state, std::span<const std::uint32_t> slots) {
  std::uint64_t hash = 0;
  for (const std::uint32_t slot : slots) hash = MixHashes(hash, state[slot].hash());
  return hash;
}

StateChange::StateChange(const eval::State& before, const eval::State& after, std::span<const std::uint32_t> slots) {
  for (const std::uint32_t slot : slots) Compare(slot, before[slot], after[slot]);
}

void StateChange::AddAtom(std::uint64_t path, std::uint64_t before, std::uint64_t after) {
  atoms.push_back(MixHashes(path, after));
  effect += atoms.back() - MixHashes(path, before);
}

void StateChange::Compare(std::uint64_t path, const Value& before, const Value& after) {
  if (before.is_same_object(after)) return;
  if (before.is_function() && after.is_function()) return CompareFunctions(path, before, after);
  if (before.is_set() && after.is_set()) {
    return after.ForEachDifference(before, [&](const Value& element, bool is_in) {
      AddAtom(MixHashes(path, element.hash()), is_in ? kAbsentAtom : kPresentAtom, is_in ? kPresentAtom : kAbsentAtom);
      return true;
    });
  }
  if (eval::Same(before, after)) return;
  overwrites = true;
  AddAtom(path, before.hash(), after.hash());
}

void StateChange::CompareFunctions(std::uint64_t path, const Value& before, const Value& after) {
  const bool has_same_keys = before.kind() == after.kind() && before.size() == after.size() &&
                             (after.is_sequence() || eval::Same(before.Domain(), after.Domain()));
  if (has_same_keys) {
    return after.ForEachChange(before, [&](std::size_t i) {
      Compare(MixHashes(path, after.Key(i).hash()), before.item(i), after.item(i));
      return true;
    });
  }
  // The keys of both are sorted.
  for (std::size_t old = 0, now = 0; old < before.size() || now < after.size();) {
    const int order = old == before.size()  ? 1
                      : now == after.size() ? -1
                                            : eval::Compare(before.Key(old), after.Key(now));
    const std::uint64_t inner = MixHashes(path, (order < 0 ? before.Key(old) : after.Key(now)).hash());
    if (order < 0) {
      AddAtom(inner, before.item(old++).hash(), kAbsentAtom);
    } else if (order > 0) {
      AddAtom(inner, kAbsentAtom, after.item(now++).hash());
    } else {
      Compare(inner, before.item(old++), after.item(now++));
    }
  }
}

}  // namespace kelpie::refine
