// What operators without parameters are in a state, by the values of the variables that they read: what changes with
// the messages alone is the same in all states that have these.
//
//   const StateValues::Reading reading{definition, state.data(), slots};
//   if (const StateValues::Entry* known = values.Find(reading)) ...
//   else values.Keep(reading).value = value;
//
// The same objects mean the same values, and are held, so that no other value can take their place. Memory: kWays
// entries an operator that was asked for. Cost of Find: O(kWays x variables). Threads: one.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checker/value/value.h"
#include "tla/resolve/resolved_module.h"

namespace kelpie::eval {

class StateValues {
 public:
  struct Reading {
    resolve::DefinitionId definition;
    const Value* state;
    std::span<const std::uint32_t> slots;  // that it reads
  };
  struct Entry {
    std::vector<Value> read;
    Value value = Value::Unset();     // unset: it was never made as a whole
    Value elements = Value::Unset();  // of a set that was gone through to its end: a sequence, in that order
    std::size_t depth = 0;            // operators nested inside it
  };

  [[nodiscard]] Entry* Find(const Reading& reading) {
    if (reading.definition.index >= ways_.size()) return nullptr;
    for (Entry& entry : ways_[reading.definition.index].entries) {
      if (IsOf(entry, reading)) return &entry;
    }
    return nullptr;
  }
  // Of the operator, the entry that was kept last; null: none was.
  [[nodiscard]] const Entry* Newest(resolve::DefinitionId definition) const {
    if (definition.index >= ways_.size() || ways_[definition.index].entries.empty()) return nullptr;
    const Ways& ways = ways_[definition.index];
    return &ways.entries[(ways.next + kWays - 1) % kWays];
  }
  // The entry of this reading, in the place of the oldest one if it is new.
  Entry& Keep(const Reading& reading) {
    if (Entry* known = Find(reading)) return *known;
    if (reading.definition.index >= ways_.size()) ways_.resize(reading.definition.index + 1);
    Ways& ways = ways_[reading.definition.index];
    if (ways.entries.size() < kWays) ways.entries.emplace_back();
    Entry& entry = ways.entries[ways.next];
    ways.next = (ways.next + 1) % kWays;
    entry.read.clear();
    entry = {.read = std::move(entry.read)};
    for (const std::uint32_t slot : reading.slots) entry.read.push_back(reading.state[slot]);
    return entry;
  }

 private:
  // A step is judged in two states, and states that follow one another differ in one variable or two.
  static constexpr std::size_t kWays = 4;
  struct Ways {
    std::vector<Entry> entries;
    std::size_t next = 0;
  };

  static bool IsOf(const Entry& entry, const Reading& reading) {
    for (std::size_t i = 0; i < entry.read.size(); ++i) {
      if (!entry.read[i].is_same_object(reading.state[reading.slots[i]])) return false;
    }
    return true;
  }

  std::vector<Ways> ways_;  // by DefinitionId
};

}  // namespace kelpie::eval
