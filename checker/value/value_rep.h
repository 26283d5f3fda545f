// How collections lie in memory, and what of Value is inline: the end of value.h, which includes it.
#pragma once

#include <array>

#include "checker/value/value.h"

namespace kelpie::eval {

class SetTree;

// One block of memory: the head, then the items. Of a tree: what items() made of it, or nothing yet, then sequences of
// 2^tree_shift items each, the last one of what is left. Of a changed set: the same first, then the root and the
// height of its SetTree.
// Of a grown function: the same first, then the root of its search tree, and how often it was changed
// since it gained a key. Of a slice: the same first, then a block or tree, and the offset in it.
struct Value::Rep : Counted {
  static constexpr std::uint32_t kTreeMin = kBlockMax + 1;
  static constexpr std::uint32_t kBranches = 1U << 4;  // of a tree, so that a block fits the pool; fewer items are none
  static constexpr std::uint8_t kSlice = 61;
  static constexpr std::uint8_t kGrown = 62;
  static constexpr std::uint8_t kChangedSet = 63;
  static constexpr std::uint32_t kIndirectBlockCount = 3;  // of a slice, a grown function or a changed set

  std::uint8_t size_class = 0;  // of its block
  mutable bool is_hashed : 1 = false;
  mutable bool has_shared_parts : 1 = false;  // ShareParts has been here
  std::uint8_t tree_shift : 6 = 0;            // 0: one block; from kSlice on: no tree either
  mutable std::uint16_t table = 0;            // that gave it `number`; 0: none
  std::uint32_t count = 0;
  mutable std::uint32_t number = 0;
  mutable std::uint64_t sum = 0;  // over the entries; the hash is made of it
  Value domain;                   // of a kFunction, or if grown; shared by all functions made from one another by With

  [[nodiscard]] Value* items() { return reinterpret_cast<Value*>(this + 1); }
  [[nodiscard]] const Value* items() const { return reinterpret_cast<const Value*>(this + 1); }
  // How many values the block holds.
  [[nodiscard]] std::uint32_t block_count() const {
    if (tree_shift == 0) return count;
    if (tree_shift >= kSlice) return kIndirectBlockCount;
    return 2 + ((count - 1) >> tree_shift);
  }
  [[nodiscard]] bool is_changed_set() const { return tree_shift == kChangedSet; }
  [[nodiscard]] bool is_slice() const { return tree_shift == kSlice; }

  // value_tree.cpp. Copies have neither DOMAIN nor hash.
  static Rep* MakeTree(std::span<const Value> items);
  [[nodiscard]] static Value Part(const Rep* block);
  [[nodiscard]] Rep* BlockWith(std::size_t index, Value value) const;
  [[nodiscard]] Rep* TreeWith(std::size_t index, Value value) const;
  void ReplaceInTree(std::size_t index, Value value);
  [[nodiscard]] static Rep* TreeAppended(const Value& tree, const Value& last);
  [[nodiscard]] const Value& Descend(std::size_t index) const;  // Requires: a block or a tree
  [[nodiscard]] const Value& ItemOfTree(std::size_t index) const;
  [[nodiscard]] std::span<const Value> ItemsOfTree() const;
  static bool VisitChanges(const Rep& before, const Rep& after, std::size_t begin, std::size_t end, std::size_t offset,
                           FunctionRef<bool(std::size_t)> visit);

  // value_slice.cpp
  struct Window {
    const Value& base;
    std::size_t offset;
  };
  [[nodiscard]] static Window WindowOf(const Value& function);
  [[nodiscard]] static Value MakeSlice(Value base, std::size_t offset, std::size_t count,
                                       std::optional<std::uint64_t> sum);

  // value_large_set.cpp. A set in one block may keep an equal changed set in `domain`.
  [[nodiscard]] bool has_element_tree() const { return is_changed_set() || domain.is_set(); }
  [[nodiscard]] SetTree ElementTree() const;
  [[nodiscard]] static Rep* MakeChangedSet(const SetTree& tree, std::size_t count);
  [[nodiscard]] Value MergedSet() const;

  // value_grown.cpp
  [[nodiscard]] static Rep* MakeGrown(Value root, Value domain, std::int64_t age);

  static Rep* Make(std::size_t capacity);
  void Push(Value value) { new (items() + count++) Value(std::move(value)); }
  void PushAll(std::span<const Value> values) {
    Value* to = items() + count;
    count += static_cast<std::uint32_t>(values.size());
    for (const Value& value : values) new (to++) Value(value);
  }
  static void Free(Rep* rep);
};

inline const Value::Rep& Value::rep() const { return *static_cast<const Rep*>(payload_.object); }

inline const Value& Value::Rep::Descend(std::size_t index) const {
  const Rep* at = this;
  while (at->tree_shift != 0) [[unlikely]] {
      const Value& part = at->items()[1 + (index >> at->tree_shift)];
      index &= (std::size_t{1} << at->tree_shift) - 1;
      at = &part.rep();
    }
  return at->items()[index];
}

inline ValueBuilder::~ValueBuilder() {
  if (rep_ != nullptr) Value::Rep::Free(rep_);
}

[[gnu::always_inline]] inline void ValueBuilder::Add(Value value) {
  new (rep_->items() + rep_->count++) Value(std::move(value));
}

inline void ValueBuilder::AddAll(std::span<const Value> values) { rep_->PushAll(values); }

// always_inline, here and beside: g++ 12 stops putting these in place once a file has grown by a share, and what it
// leaves are the calls that are made most often (check_bench).
[[gnu::always_inline]] inline std::span<const Value> Value::items() const {
  if (!is_boxed() || is_lazy()) return {};
  if (rep().tree_shift != 0) [[unlikely]]
    return rep().ItemsOfTree();
  return {rep().items(), rep().count};
}

[[gnu::always_inline]] inline const Value& Value::item(std::size_t index) const {
  const Rep& self = rep();
  return self.tree_shift == 0 ? self.items()[index] : self.ItemOfTree(index);
}

inline std::span<const Value> Value::tree_parts() const {
  const Rep& self = rep();
  if (self.tree_shift == 0 || self.tree_shift >= Rep::kSlice) return {};
  return {self.items() + 1, self.block_count() - 1};
}

inline std::size_t Value::size() const { return !is_boxed() || is_lazy() ? 0 : rep().count; }

inline std::size_t Value::BlockBytes() const {
  if (!is_boxed() || is_lazy()) return 0;
  const std::size_t merged_count = rep().tree_shift == 0 ? 0 : rep().count;  // of what items() makes of it
  return sizeof(Rep) + (rep().block_count() + merged_count) * sizeof(Value);
}

template <typename Share>
void Value::ShareParts(const Share& share) const {
  if (!is_boxed() || is_lazy() || rep().has_shared_parts || rep().is_frozen()) return;
  auto& self = const_cast<Rep&>(rep());
  // What items() has made of a tree is read as one block, and so is a DOMAIN.
  for (std::uint32_t i = self.tree_shift == 0 ? 0 : 1; i < self.block_count(); ++i) {
    Value& part = self.items()[i];
    if (!part.is_boxed() || part.size() == 0) continue;
    if (self.tree_shift == 0) {
      share(part);
    } else {  // the parts of a tree and the base of a slice stay blocks or trees
      Value shared = part;
      share(shared);
      if (shared.is_set() || shared.rep().tree_shift < Rep::kSlice) part = std::move(shared);
    }
  }
  if (kind() == ValueKind::kFunction) {
    Value domain = self.domain;
    share(domain);
    self.domain = domain.InOneBlock();
  }
  self.has_shared_parts = true;  // not before: share may throw
}

inline std::uint32_t Value::NumberIn(std::uint16_t table) const {
  return is_boxed() && !is_lazy() && rep().table == table ? rep().number : kNoNumber;
}

inline void Value::SetNumber(std::uint16_t table, std::uint32_t number) const {
  rep().table = table;
  rep().number = number;
}

inline std::uint64_t Value::TermSum() const { return rep().is_hashed ? rep().sum : EntrySum(); }

inline bool Value::IsHashedWithin(std::size_t item_count) const {
  return rep().is_hashed || SpendOnUnhashed(item_count);
}

inline const Value& Value::domain_ref() const { return rep().domain; }

inline bool Value::is_grown() const { return rep().tree_shift == Rep::kGrown; }

inline bool Value::is_slice() const { return rep().is_slice(); }

inline const Value& Value::search_root() const { return rep().items()[1]; }

inline const Value& Value::SomeElement() const { return rep().is_changed_set() ? LeastInTree() : *rep().items(); }

inline Value Value::Key(std::size_t index) const {
  if (kind() == ValueKind::kFunction) return is_grown() ? KeyInGrown(index) : rep().domain.rep().items()[index];
  return Int(static_cast<std::int64_t>(index) + 1);
}

// Where this thread found a value last, by the value and the size of the set: a field stands at one place in all
// records of a shape, a name in all functions over one set. A guess, which is looked at before it is believed.
inline constinit thread_local std::array<std::uint32_t, 4096> last_places = {};

[[gnu::always_inline]] inline std::uint32_t& Value::LastPlaceOf(const Value& element) const {
  constexpr std::uint32_t kSpread = 613;  // symbols are numbered in a row: sets of two sizes get rows that are apart
  return last_places[(element.Identity() + rep().count * kSpread) % last_places.size()];
}

[[gnu::always_inline]] inline std::size_t Value::Find(const Value& element) const {
  const std::uint32_t place = LastPlaceOf(element);
  if (place < rep().count && rep().items()[place].is_same_object(element)) [[likely]]
    return place;
  return Search(element);
}

[[gnu::always_inline]] inline const Value* Value::ApplyAsBefore(const Value& argument) const {
  if (kind() != ValueKind::kFunction || is_grown()) [[unlikely]]
    return nullptr;
  const std::uint32_t place = LastPlaceOf(argument);  // a function is as large as its DOMAIN
  if (place >= rep().count || !rep().domain.rep().items()[place].is_same_object(argument)) [[unlikely]]
    return nullptr;
  return &rep().Descend(place);
}

[[gnu::always_inline]] inline bool Value::Contains(const Value& element) const {
  return rep().is_changed_set() ? ChangedContains(element) : Find(element) != kNowhere;
}

[[gnu::always_inline]] inline std::size_t Value::IndexOf(const Value& argument) const {
  if (kind() != ValueKind::kSequence) {
    if (is_grown()) [[unlikely]]
      return IndexInGrown(argument);
    return rep().domain.Find(argument);
  }
  const bool is_in = argument.is_int() && argument.as_int() >= 1 && argument.as_int() <= std::int64_t{rep().count};
  return is_in ? static_cast<std::size_t>(argument.as_int() - 1) : kNowhere;
}

[[gnu::always_inline]] inline const Value* Value::Apply(const Value& argument) const {
  const std::size_t index = IndexOf(argument);
  return index == kNowhere ? nullptr : &item(index);
}

inline const Value* Value::ApplyHinted(const Value& argument, std::uint32_t& hint) const {
  if (kind() == ValueKind::kFunction && !is_grown()) {
    const Rep& self = rep();
    const Value* keys = self.domain.rep().items();
    if (hint < self.count && keys[hint].is_same_object(argument)) return &item(hint);
    // Who goes through a DOMAIN asks for the next one.
    if (hint + 1 < self.count && keys[hint + 1].is_same_object(argument)) return &item(++hint);
  }
  const std::size_t index = IndexOf(argument);
  if (index == kNowhere) return nullptr;
  hint = static_cast<std::uint32_t>(index);
  return &item(index);
}

}  // namespace kelpie::eval
