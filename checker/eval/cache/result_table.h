// The results of one expression by the values of its inputs. The table decides from its own counts how large it is and
// whether it is asked at all, so its behavior does not depend on the machine.
//
//   if (table.IsOn()) {
//     const std::uint64_t hash = ResultTable::HashOf(inputs);
//     if (const ResultTable::Entry* entry = table.Find(hash, inputs)) ...
//     else table.Insert(hash, copies_of_inputs, {value, work, depth});
//   }
//
// Work is counted in bound variables and operator applications. The table is direct-mapped: an entry replaces the one
// at its position. Threads: one.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::eval {

class ResultTable {
 public:
  using Inputs = std::span<const Value* const>;
  struct Entry {
    Value value = Value::Unset();
    std::uint32_t work = 0;   // of its evaluation
    std::uint32_t depth = 0;  // operators nested inside it
  };

  // `held_count` is shared by the tables of one evaluator, and bounds the items of values that they keep alive
  // together.
  ResultTable(std::size_t input_count, std::size_t& held_count, std::size_t held_max = SIZE_MAX);

  // Counts one evaluation. False: the table did not pay for itself lately, and is off for a while.
  [[nodiscard]] bool IsOn() {
    if (off_count_ == 0) return true;
    --off_count_;
    return false;
  }
  [[nodiscard]] static std::uint64_t HashOf(Inputs inputs);
  // The result is valid until the next call of any table of the evaluator.
  [[nodiscard]] const Entry* Find(std::uint64_t hash, Inputs inputs);
  // Counts a lookup that was not possible.
  void Skip();
  // Moves from `inputs`.
  void Insert(std::uint64_t hash, std::span<Value> inputs, Entry entry);

 private:
  struct Slot {
    Entry entry;
    std::uint32_t tag = 0;         // of the hash
    std::uint32_t held_count = 0;  // 0: the slot is empty
  };

  void EndWindow();
  void Resize(std::size_t capacity);
  void Clear();

  const std::size_t input_count_;
  std::size_t& all_held_count_;
  std::size_t held_count_ = 0;
  std::vector<Slot> slots_;
  std::vector<Value> keys_;  // input_count_ for each slot

  // Of the current window of lookups.
  std::uint64_t lookup_count_ = 0;
  std::uint64_t hit_count_ = 0;
  std::uint64_t eviction_count_ = 0;
  std::uint64_t saved_work_ = 0;
  std::uint64_t missed_work_ = 0;

  std::uint64_t off_count_ = 0;
  std::uint64_t off_windows_ = 0;  // the length of the last pause
  std::size_t held_max_;
};

}  // namespace kelpie::eval
