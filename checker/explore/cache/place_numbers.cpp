#include "checker/explore/cache/place_numbers.h"

#include <algorithm>
#include <utility>

#include "checker/explore/cache/predicate_memo.h"
#include "checker/value/value_order.h"

namespace kelpie::explore {

using eval::Reads;
using eval::Value;
using PlaceKind = eval::Reads::PlaceKind;

PlaceNumbers::PlaceNumbers(std::size_t variable_count, Of of)
    : variable_count_(variable_count),
      row_(variable_count * (of == Of::kSteps ? 2 : 1), kNoNumber),
      ages_(row_.size(), 1),
      members_(row_.size()) {}

void PlaceNumbers::Begin(const eval::State& state, std::span<const std::uint32_t> row) {
  state_ = state.data();
  Enter(0, row);
}

void PlaceNumbers::BeginNext(const eval::State& next, std::span<const std::uint32_t> row) {
  next_ = next.data();
  Enter(variable_count_, row);
}

void PlaceNumbers::Enter(std::size_t first, std::span<const std::uint32_t> row) {
  for (std::size_t i = 0; i < row.size(); ++i) {
    std::uint32_t& known = row_[first + i];
    if (known == row[i] && known != kNoNumber) continue;
    known = row[i];
    ++ages_[first + i];
  }
}

void PlaceNumbers::Clear() {
  looked_.clear();
  places_.clear();
  ids_.clear();
  for (Members& members : members_) members = {};
  value_count_ = 0;
}

PlaceNumbers::Id PlaceNumbers::Add(const Reads::Place& place) {
  const std::uint64_t hash = eval::MixHash(place.slot * 4 + static_cast<std::uint64_t>(place.kind),
                                           place.key.is_unset() ? 0 : place.key.hash());
  const auto [first, last] = ids_.equal_range(hash);
  for (auto known = first; known != last; ++known) {
    const Place& other = places_[known->second];
    if (other.kind == place.kind && looked_[known->second].slot == place.slot && eval::Same(other.key, place.key))
      return known->second;
  }
  const auto id = static_cast<Id>(places_.size());
  Place& added = places_.emplace_back();
  added.kind = place.kind;
  added.key = place.key;
  added.is_object = !place.key.is_unset() && place.key.kind() < eval::ValueKind::kSet;
  const Value& value = ValueOf(place.slot);
  if (place.kind == PlaceKind::kAt && value.kind() == eval::ValueKind::kFunction) {
    // The object that functions of this shape have as their argument is found without comparing.
    if (value.ApplyHinted(place.key, added.hint) != nullptr) added.key = value.domain_ref().items()[added.hint];
  }
  looked_.push_back({.slot = place.slot});
  ids_.emplace(hash, id);
  return id;
}

PlaceNumbers::Identity PlaceNumbers::IdentityOf(const Value* value) {
  constexpr std::uint32_t kNothing = 15;
  if (value == nullptr) return {0, kNothing};
  // Empty collections have no object in common.
  const bool is_empty = value->kind() >= eval::ValueKind::kSet && value->size() == 0;
  return {is_empty ? 0 : static_cast<std::int64_t>(value->Identity()), static_cast<std::uint32_t>(value->kind())};
}

std::size_t PlaceNumbers::EntryOf(const std::vector<Known>& known, const Identity& identity) {
  const std::uint64_t mixed = static_cast<std::uint64_t>(identity.bits) + (std::uint64_t{identity.kind} << 58);
  std::size_t i = ((mixed * 0x9e3779b97f4a7c15ULL) >> 32) & (known.size() - 1);
  while (known[i].number != kNone && !(known[i].identity == identity)) i = (i + 1) & (known.size() - 1);
  return i;
}

std::uint32_t PlaceNumbers::Numbered(Place& place, const Identity& identity, std::uint32_t beyond) {
  if (place.last == identity) return place.last_number;
  if (place.known.empty()) place.known.resize(8);
  std::size_t i = EntryOf(place.known, identity);
  if (place.known[i].number == kNone) {
    if (place.value_count == kValuesOfPlaceMax) return beyond;
    if ((place.value_count + 1) * 2 > place.known.size()) {
      std::vector<Known> larger(place.known.size() * 2);
      for (const Known& known : place.known) {
        if (known.number != kNone) larger[EntryOf(larger, known.identity)] = known;
      }
      place.known = std::move(larger);
      i = EntryOf(place.known, identity);
    }
    place.known[i] = {identity, place.value_count++};
    ++value_count_;
  }
  place.last = identity;
  return place.last_number = place.known[i].number;
}

std::uint32_t PlaceNumbers::IsMember(Place& place, const Value& set) {
  constexpr std::size_t kScannedMax = 24;  // more are searched by their order
  if (place.is_object && set.size() <= kScannedMax) {
    const std::span<const Value> items = set.items();
    return std::any_of(items.begin(), items.end(), [&](const Value& item) { return item.is_same_object(place.key); })
               ? 1
               : 0;
  }
  if (!set.Contains(place.key)) return 0;
  if (place.is_object) return 1;
  bool is_found = false;
  const std::size_t at = set.PlaceOf(place.key, &is_found);
  if (!is_found) return 0;
  place.key = set.items()[at];
  place.is_object = place.key.kind() < eval::ValueKind::kSet || place.key.size() > 0;
  return 1;
}

std::uint32_t PlaceNumbers::NumberOf(Place& place, const Value& value, std::uint32_t row_number) {
  switch (place.kind) {
    case PlaceKind::kWhole:
      return row_number == kNoNumber ? kNone : Numbered(place, {row_number, 0}, row_number | kByRow);
    case PlaceKind::kAt:
      return value.is_function() ? Numbered(place, IdentityOf(value.ApplyHinted(place.key, place.hint)), kNone) : kNone;
    case PlaceKind::kMember: return value.is_set() ? IsMember(place, value) : kNone;
    case PlaceKind::kSize:
      return Numbered(place, {static_cast<std::int64_t>(value.size()), static_cast<std::uint32_t>(value.kind())},
                      kNone);
  }
  return kNone;
}

std::uint32_t PlaceNumbers::Look(Id id) {
  Looked& looked = looked_[id];
  looked.age = ages_[looked.slot];
  return looked.number = NumberOf(places_[id], ValueOf(looked.slot), row_[looked.slot]);
}

std::span<const std::uint32_t> PlaceNumbers::Elements(std::uint32_t slot) {
  Members& members = members_[slot];
  if (members.age != ages_[slot]) {
    members.age = ages_[slot];
    members.numbers.clear();
    for (const Value& element : ValueOf(slot).items())
      members.numbers.push_back(Numbered(members.place, IdentityOf(&element), kNone));
  }
  return members.numbers;
}

}  // namespace kelpie::explore
