#include "checker/eval/action/reads.h"

#include <algorithm>

#include "checker/value/value_order.h"

namespace kelpie::eval {

void Reads::Begin(std::size_t slot_count, std::uint8_t keys_max) {
  keys_max_ = keys_max;
  places_.clear();
  entry_ = kNoEntry;
  entry_count_ = 0;
  key_counts_.assign(slot_count, 0);
  changes_.resize(slot_count);
}

void Reads::AddWhole(std::uint32_t slot) {
  if (key_counts_[slot] == kWhole) return;
  key_counts_[slot] = kWhole;
  places_.push_back({.slot = slot, .kind = PlaceKind::kWhole, .key = Value::Unset(), .entry = entry_});
}

void Reads::Add(Place&& place) {
  if (key_counts_[place.slot] == kWhole) return;
  const auto is_same = [](const Value& a, const Value& b) { return a.kind() == b.kind() && (a.is_unset() || Same(a, b)); };
  const bool is_known = std::any_of(places_.begin(), places_.end(), [&](const Place& known) {
    return known.slot == place.slot && known.kind == place.kind && (known.entry == entry_ || known.entry == kNoEntry) &&
           is_same(known.key, place.key) && std::ranges::equal(known.inner, place.inner, is_same);
  });
  if (is_known) return;
  // The parts of a split variable cost less to look up.
  if (key_counts_[place.slot] == (is_split(place.slot) ? 2 * keys_max_ : keys_max_)) return AddWhole(place.slot);
  ++key_counts_[place.slot];
  place.entry = entry_;
  places_.push_back(std::move(place));
}

void Reads::AddPath(std::uint32_t slot, PlaceKind kind, std::span<const Value> path) {
  if (path.empty()) return AddSize(slot);
  if (!is_split(slot)) return AddAt(slot, path.front());
  Place place{slot, path.size() > kPathMax ? PlaceKind::kAt : kind, path.front()};
  std::copy_n(path.begin() + 1, std::min(path.size(), kPathMax) - 1, place.inner.begin());
  Add(std::move(place));
}

void Reads::BeginEntry() {
  entry_ = entry_count_++;
  outer_key_counts_ = key_counts_;
}

void Reads::EndEntry() {
  entry_ = kNoEntry;
  key_counts_.swap(outer_key_counts_);
}

}  // namespace kelpie::eval
