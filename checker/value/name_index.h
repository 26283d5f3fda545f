// Where each name is in a large set, found without looking at texts: functions over thousands of names are asked by
// them.
//
//   const std::size_t place = NameIndex::Find(domain, name);      // Value::kNowhere: it is no element
//
// Made when it is first asked for, and kept with the set. Requires: IsWorthAsking.
// Cost: O(1), O(n) once. Memory: 8 to 16 bytes an element.
#pragma once

#include <cstdint>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::eval {

class NameIndex : public LazyObject {
 public:
  [[nodiscard]] static std::size_t Find(const Value& set, const Value& name);
  // Counts one question. True: it is made, or searches have cost about as much as making it will. A set that changes
  // with each step never gets there.
  [[nodiscard]] static bool IsWorthAsking(const Value& set);

 private:
  static Value& KeptIn(const Value& set);
  explicit NameIndex(std::span<const Value> elements);
  [[nodiscard]] std::size_t SlotOf(std::span<const Value> elements, const Value& name) const;

  std::vector<std::uint32_t> places_;  // by hash: a place + 1; 0: none. A power of two, at most half full
  int shift_ = 0;
};

}  // namespace kelpie::eval
