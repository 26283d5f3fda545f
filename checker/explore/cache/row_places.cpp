#include "checker/explore/cache/row_places.h"

#include <algorithm>
#include <array>
#include <utility>

namespace kelpie::explore {

RowPlaces::RowPlaces(const RowCoder& coder, std::uint32_t state_count)
    : coder_(coder),
      state_count_(state_count),
      width_(static_cast<std::uint32_t>(state_count * coder.layout().width())),
      members_(width_) {
  const RowLayout& layout = coder.layout();
  std::vector<bool> is_split(state_count * layout.variable_count());
  for (std::size_t slot = 0; slot < is_split.size(); ++slot)
    is_split[slot] = !layout.shape(slot % layout.variable_count()).is_leaf();
  reads_.SetSplit(std::move(is_split));
}

void RowPlaces::Clear() {
  derived_.clear();
  by_hash_.clear();
  members_.assign(width_, {});
  tuple_bytes_ = 0;
}

eval::Reads& RowPlaces::BeginReads(std::uint8_t keys_max) {
  reads_.Begin(state_count_ * coder_.layout().variable_count(), keys_max);
  return reads_;
}

std::uint32_t RowPlaces::NumberOf(TupleNumbers& tuples, Row tuple) {
  const std::uint64_t new_number = tuples.count();
  const std::uint64_t number = tuples.NumberOf(tuple);
  if (number == new_number && number < TupleNumbers::kTuplesMax) tuple_bytes_ += 2 * tuple.size_bytes();
  return static_cast<std::uint32_t>(std::min<std::uint64_t>(number, kNoNumber));
}

// Equal parts of stored values are one object, except for empty collections.
std::uint32_t RowPlaces::NumberOf(TupleNumbers& tuples, const eval::Value& part) {
  const bool is_empty = part.is_unset() || (!part.is_scalar() && part.size() == 0);
  const std::uint64_t identity = is_empty ? 0 : part.Identity();
  return NumberOf(tuples, std::array{static_cast<std::uint32_t>(identity), static_cast<std::uint32_t>(identity >> 32U),
                                     static_cast<std::uint32_t>(part.kind())});
}

std::uint32_t RowPlaces::Derive(Derived& place) {
  place.version = VersionOf(place);
  if (place.kind == Kind::kWhole) return place.number = NumberOf(place.tuples, Row(row_ + place.first, place.width));
  const eval::Value& value = ValueAt(place.first);
  place.number = kNoNumber;
  if (place.kind == Kind::kAt && value.is_function()) {
    const eval::Value* const entry = value.ApplyHinted(place.key, place.hint);
    place.number = entry != nullptr ? NumberOf(place.tuples, *entry) : NumberOf(place.tuples, eval::Value::Unset());
  } else if (place.kind == Kind::kMember && value.is_set()) {
    place.number = value.Contains(place.key) ? 1 : 0;
  } else if (place.kind == Kind::kSize && !value.is_scalar()) {
    place.number = NumberOf(
        place.tuples, std::array{static_cast<std::uint32_t>(value.size()), static_cast<std::uint32_t>(value.kind())});
  }
  return place.number;
}

Row RowPlaces::Elements(std::uint32_t column) {
  Members& members = members_[column];
  if (std::exchange(members.code, row_[column]) == row_[column]) return members.numbers;
  members.numbers.clear();
  for (const eval::Value& element : ValueAt(column).items())
    members.numbers.push_back(NumberOf(members.tuples, element));
  return members.numbers;
}

std::span<const RowPlaces::Id> RowPlaces::Resolve(std::optional<std::uint32_t> entry) {
  ids_.clear();
  if (element_ != kNoNumber) ids_.push_back(kElement);
  for (const eval::Reads::Place& place : reads_.places()) {
    if (place.entry == entry.value_or(place.entry)) ResolveOne(place);
  }
  return ids_;
}

void RowPlaces::ResolveOne(const eval::Reads::Place& place) {
  constexpr std::uint32_t kListedColumnsMax = 4;
  const RowLayout& layout = coder_.layout();
  const bool is_next = place.slot >= layout.variable_count();
  const auto offset = static_cast<std::uint32_t>(is_next ? layout.width() : 0);
  const Shape* shape = &layout.shape(is_next ? place.slot - layout.variable_count() : place.slot);
  if (shape->is_leaf() && place.kind != Kind::kWhole) {
    return AddDerived(
        {.kind = place.kind, .first = offset + shape->first, .key = place.key.is_unset() ? eval::Value() : place.key});
  }
  for (std::size_t i = 0; i < eval::Reads::kPathMax && !shape->is_leaf() && place.kind != Kind::kMember; ++i) {
    const eval::Value& key = i == 0 ? place.key : place.inner[i - 1];
    const std::size_t index = key.is_unset() ? eval::Value::kNowhere : shape->sample.IndexOf(key);
    if (index == eval::Value::kNowhere) break;
    shape = &layout.shape(shape->first_part + index);
  }
  // Any column shows whether the value fits its shape, and has all of it if not.
  const std::uint32_t width = place.kind == Kind::kSize ? 1 : shape->width;
  if (width > kListedColumnsMax) return AddDerived({.first = offset + shape->first, .width = width});
  for (std::uint32_t i = 0; i < width; ++i) AddId(offset + shape->first + i);
}

void RowPlaces::AddDerived(Derived place) {
  const std::uint64_t hash = eval::MixHash(place.first, place.key.hash());
  for (auto [known, end] = by_hash_.equal_range(hash); known != end; ++known) {
    const Derived& other = derived_[known->second - width_];
    if (other.kind == place.kind && other.first == place.first && other.width == place.width &&
        eval::Same(other.key, place.key))
      return AddId(known->second);
  }
  // The function's own object for the key is found without a comparison.
  const eval::Value& value = ValueAt(place.first);
  if (place.kind == Kind::kAt && value.is_function() && value.ApplyHinted(place.key, place.hint) != nullptr)
    place.key = value.Key(value.IndexOf(place.key));
  AddId(by_hash_.emplace(hash, static_cast<Id>(width_ + derived_.size()))->second);
  derived_.push_back(std::move(place));
}

void RowPlaces::AddId(Id id) {
  if (std::ranges::find(ids_, id) == ids_.end()) ids_.push_back(id);
}

}  // namespace kelpie::explore
