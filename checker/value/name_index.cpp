#include "checker/value/name_index.h"

#include <bit>

#include "checker/value/hash_multiplier.h"

namespace kelpie::eval {

NameIndex::NameIndex(std::span<const Value> elements)
    : places_(std::bit_ceil(elements.size() * 2)), shift_(64 - std::countr_zero(places_.size())) {
  destroy = [](const LazyObject* object) { delete static_cast<const NameIndex*>(object); };
  for (std::size_t i = 0; i < elements.size(); ++i) {
    places_[SlotOf(elements, elements[i])] = static_cast<std::uint32_t>(i + 1);
  }
}

std::size_t NameIndex::SlotOf(std::span<const Value> elements, const Value& name) const {
  std::size_t slot = (name.ScalarBits() * kHashMultiplier) >> shift_;
  while (places_[slot] != 0 && !elements[places_[slot] - 1].is_same_object(name)) {
    slot = (slot + 1) & (places_.size() - 1);
  }
  return slot;
}

// A set has no DOMAIN, so that field is free. If it holds the set's tree, the same field of the tree is free.
Value& NameIndex::KeptIn(const Value& set) {
  const Value& field = set.rep().domain;
  return const_cast<Value&>(field.is_set() ? field.rep().domain : field);
}

bool NameIndex::IsWorthAsking(const Value& set) {
  constexpr std::size_t kElementsPerSearch = 16;
  Value& kept = KeptIn(set);
  if (kept.is_lazy()) return true;
  if (set.is_frozen()) return false;
  kept = Value::Int(kept.as_int() + 1);
  return static_cast<std::size_t>(kept.as_int()) * kElementsPerSearch > set.size();
}

std::size_t NameIndex::Find(const Value& set, const Value& name) {
  Value& kept = KeptIn(set);
  if (!kept.is_lazy()) kept = Value::Lazy(new NameIndex(set.items()));
  const auto& index = *static_cast<const NameIndex*>(kept.lazy());
  const std::uint32_t place = index.places_[index.SlotOf(set.items(), name)];
  return place == 0 ? Value::kNowhere : place - 1;
}

}  // namespace kelpie::eval
