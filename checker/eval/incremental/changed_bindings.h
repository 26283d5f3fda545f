// For which values of its bound names a formula has to be looked at again (change_finder.h).
#pragma once

#include <array>
#include <span>
#include <vector>

#include "checker/eval/analysis/increment.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

// Values of some of the variables that a \A binds.
struct ChangedBinding {
  struct Key {
    program::SlotId slot = 0;
    const Value* domain = nullptr;  // that the value is an element of; null: of a sequence
    Value value;
  };
  std::array<Key, Increment::kPlaceMax + 1> keys;  // those of a place, and an element of the set there
  std::size_t count = 0;

  [[nodiscard]] const Key* Find(program::SlotId slot) const {
    for (std::size_t i = 0; i < count; ++i) {
      if (keys[i].slot == slot) return &keys[i];
    }
    return nullptr;
  }
  // Does whoever looks at all that have these values look at those of `other`, too?
  [[nodiscard]] bool Covers(const ChangedBinding& other) const {
    for (std::size_t i = 0; i < count; ++i) {
      const Key* key = other.Find(keys[i].slot);
      if (key == nullptr || !Same(key->value, keys[i].value)) return false;
    }
    return true;
  }
};

// A list of them that is filled again and again: only the keys that count are copied, over those that were there.
class ChangedBindings {
 public:
  void Clear() { count_ = 0; }
  ChangedBinding& Add(const ChangedBinding& binding) {
    if (count_ == memory_.size()) memory_.emplace_back();
    ChangedBinding& added = memory_[count_++];
    for (std::size_t i = 0; i < binding.count; ++i) added.keys[i] = binding.keys[i];
    added.count = binding.count;
    return added;
  }
  [[nodiscard]] std::span<const ChangedBinding> all() const { return {memory_.data(), count_}; }

 private:
  std::vector<ChangedBinding> memory_;
  std::size_t count_ = 0;
};

}  // namespace kelpie::eval
