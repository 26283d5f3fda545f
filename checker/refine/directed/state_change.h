// The difference between two states as hashes of features. A feature is a leaf of the state with its path, or whether
// a set has an element or a function has a key.
//
//   const StateChange change(before, after, slots);
//   for (const std::uint64_t feature : change.features) ...
//
// A collision of hashes can only mislead a search that proposes steps. Cost: as ForEachEntryChange.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::refine {

// Of these variables alone.
[[nodiscard]] std::uint64_t HashOfSlots(const eval::State& state, std::span<const std::uint32_t> slots);

struct StateChange {
  // Of these variables alone.
  StateChange(const eval::State& before, const eval::State& after, std::span<const std::uint32_t> slots);

  std::vector<std::uint64_t> features;  // that hold after it and not before
  std::vector<std::uint64_t> edits;     // each of those with the feature that it replaces
  std::uint64_t effect = 0;             // their sum, which is equal for equal changes of different states
  bool overwrites = false;              // it does more than add or remove elements and keys

 private:
  void Compare(std::uint64_t path, const eval::Value& before, const eval::Value& after);
  void AddFeature(std::uint64_t path, std::uint64_t before, std::uint64_t after);
};

}  // namespace kelpie::refine
