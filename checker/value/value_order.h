// The internal total order of values, and TLA+ equality as TLC decides it.
//
//   std::optional<bool> same = Equal(a, b);     // nullopt: TLC refuses to compare them
//
// Sources: Specifying Systems, section 14.2.4 (what TLC compares); TLC's own value classes for the
// order among values of one kind: sets and functions by size first, then element by element.
#pragma once

#include <optional>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::eval {

// Negative, zero, positive. A total order over all values; never fails. Cost: O(size), O(1) for
// the same object.
[[nodiscard]] int Compare(const Value& a, const Value& b);
[[nodiscard]] bool SameCollections(const Value& a, const Value& b);  // Requires: of one kind
[[nodiscard, gnu::always_inline]] inline bool Same(const Value& a, const Value& b) {
  return a.kind() == b.kind() && (a.Identity() == b.Identity() || (!a.is_scalar() && SameCollections(a, b)));
}

// The first place from `begin` on at which two lists have different objects, or `end`.
[[nodiscard, gnu::always_inline]] inline std::size_t FirstOtherObject(const Value* a, const Value* b, std::size_t begin,
                                                                      std::size_t end) {
  while (begin < end && a[begin].is_same_object(b[begin])) ++begin;
  return begin;
}

// The same where a part may be given by a rule (kLazy): nobody knows whether two rules give one value.
[[nodiscard]] bool AreOneValue(const Value& a, const Value& b);

// For ordered containers.
struct ValueLess {
  bool operator()(const Value& a, const Value& b) const { return Compare(a, b) < 0; }
};

// For unordered containers.
struct ValueHash {
  std::size_t operator()(const Value& value) const { return value.hash(); }
};
struct ValueSame {
  bool operator()(const Value& a, const Value& b) const { return Same(a, b); }
};

// Requires: states of one spec. Cost: as Same, slot by slot.
[[nodiscard]] bool SameState(const State& a, const State& b);

// to = from, of states that are mostly the same.
inline void CopyChanged(const State& from, State& to) {
  const std::size_t count = from.size();
  if (to.size() != count) to.resize(count);
  for (std::size_t slot = 0; (slot = FirstOtherObject(from.data(), to.data(), slot, count)) < count; ++slot)
    to[slot] = from[slot];
}

// Two strings, or two model values; the type of one that has a type stands above its symbol.
[[nodiscard, gnu::always_inline]] inline bool AreNamesWithoutType(const Value& a, const Value& b) {
  return a.kind() == b.kind() && (a.kind() == ValueKind::kString || a.kind() == ValueKind::kModelValue) &&
         (a.Identity() | b.Identity()) >> 32U == 0;
}

// As Compare, and sets `*refused` when two parts met that TLC refuses to compare, such as
// 1 and "a". A model value may be compared with anything and differs from all but itself.
[[nodiscard]] int CompareOther(const Value& a, const Value& b, bool* refused);
[[nodiscard, gnu::always_inline]] inline int CompareChecked(const Value& a, const Value& b, bool* refused) {
  if (a.is_same_object(b)) return 0;
  if (a.is_int() && b.is_int()) return a.as_int() < b.as_int() ? -1 : 1;
  if (AreNamesWithoutType(a, b)) return CompareText(a.symbol(), b.symbol());
  return CompareOther(a, b, refused);
}

// Does TLC say whether a value is in this set? Not of one that it refuses to compare with the elements.
[[nodiscard]] inline bool MayBeAskedFor(const Value& set, const Value& value) {
  if (set.size() == 0) return true;
  const Value& sample = set.SomeElement();
  bool refused = false;
  if (sample.kind() != value.kind() || !value.is_scalar()) (void)CompareOther(sample, value, &refused);
  return !refused;
}

// TLA+ equality; nothing when TLC refuses to decide it.
[[nodiscard]] std::optional<bool> Equal(const Value& a, const Value& b);

// Sorts and removes duplicates. Nothing when two elements cannot be compared.
[[nodiscard]] std::optional<Value> MakeSet(std::vector<Value> elements);
// The same in place, which ends the builder.
[[nodiscard]] std::optional<Value> MakeSet(ValueBuilder& elements);

}  // namespace kelpie::eval
