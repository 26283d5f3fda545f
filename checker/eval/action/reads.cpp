#include "checker/eval/action/reads.h"

#include <algorithm>

#include "checker/value/value_order.h"

namespace kelpie::eval {

void Reads::Begin(std::size_t slot_count, std::uint8_t keys_max) {
  keys_max_ = keys_max;
  places_.clear();
  key_counts_.assign(slot_count, 0);
  changes_.resize(slot_count);
}

void Reads::AddWhole(std::uint32_t slot) {
  if (key_counts_[slot] == kWhole) return;
  key_counts_[slot] = kWhole;
  places_.push_back({slot, PlaceKind::kWhole, Value::Unset()});
}

void Reads::Add(std::uint32_t slot, PlaceKind kind, const Value& key) {
  if (key_counts_[slot] == kWhole) return;
  const bool is_known = std::any_of(places_.begin(), places_.end(), [&](const Place& place) {
    return place.slot == slot && place.kind == kind && (kind == PlaceKind::kSize || Same(place.key, key));
  });
  if (is_known) return;
  if (key_counts_[slot] == keys_max_) return AddWhole(slot);
  ++key_counts_[slot];
  places_.push_back({slot, kind, key});
}

}  // namespace kelpie::eval
