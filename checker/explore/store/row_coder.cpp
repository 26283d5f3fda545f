#include "checker/explore/store/row_coder.h"

#include <new>
#include <utility>

namespace kelpie::explore {

RowCoder::RowCoder(RowLayout layout, ValueTable& values, PackedRows& rows)
    : layout_(std::move(layout)), values_(values), rows_(rows), dictionaries_(layout_.width()) {}

std::uint32_t RowCoder::Dictionary::Find(std::uint32_t entry, std::size_t& bucket) const {
  for (bucket = (entry * 0x9e3779b1U) >> 23U;; bucket = (bucket + 1) % buckets.size()) {
    const std::uint32_t code = buckets[bucket].load(std::memory_order_acquire) - 1U;
    if (code == kNoNumber || entries[code] == entry) return code;
  }
}

std::uint32_t RowCoder::CodeOf(std::uint32_t column, std::uint32_t entry, bool may_add) {
  std::size_t bucket = 0;
  const std::uint32_t code = dictionaries_[column].Find(entry, bucket);
  if (code != kNoNumber) return code;
  // Numbers are given in turn, so none passes this limit unnoticed.
  if ((entry & kNumberMask) > kNumberMask - (1U << 20U)) throw std::bad_alloc();
  if (rows_.is_wide(column)) return entry + kSmallCodes;
  return may_add ? AddCode(column, entry) : kNoNumber;
}

std::uint32_t RowCoder::AddCode(std::uint32_t column, std::uint32_t entry) {
  const FlagLock lock(adding_);
  Dictionary& dictionary = dictionaries_[column];
  std::size_t bucket = 0;
  if (const std::uint32_t code = dictionary.Find(entry, bucket); code != kNoNumber) return code;
  if (dictionary.size < kSmallCodes) {
    dictionary.entries[dictionary.size] = entry;
    dictionary.buckets[bucket].store(++dictionary.size, std::memory_order_release);
    return dictionary.size - 1U;
  }
  dictionary.has_overflowed = true;
  if (values_.is_at_work()) throw NoRoom();
  rows_.Widen(column);
  return entry + kSmallCodes;
}

bool RowCoder::Encode(std::size_t shape_index, const eval::Value& value, const eval::Value* before, Interner interner,
                      std::uint32_t* row) {
  const Shape& shape = layout_.shape(shape_index);
  bool is_coded = true;
  if (shape.Fits(value)) {
    const eval::Value* const parts = value.items().data();
    const eval::Value* const old_parts = before != nullptr && shape.Fits(*before) ? before->items().data() : nullptr;
    for (std::uint32_t i = 0; i < shape.part_count; ++i) {
      const eval::Value* const old = old_parts != nullptr ? old_parts + i : nullptr;
      if (old == nullptr || !old->is_same_object(parts[i]))
        is_coded = Encode(shape.first_part + i, parts[i], old, interner, row) && is_coded;
    }
    return is_coded;
  }
  const std::uint32_t number = interner ? values_.Intern(value, *interner) : values_.Find(value).value_or(kNoNumber);
  const std::uint32_t entry = shape.is_leaf() ? number : number | (shape.depth + 1) << kNumberBits;
  for (std::uint32_t column = shape.first; column < shape.first + shape.width; ++column) {
    row[column] = number == kNoNumber ? kNoNumber : CodeOf(column, entry, interner.has_value());
    is_coded = is_coded && row[column] != kNoNumber;
  }
  return is_coded;
}

bool RowCoder::WidenColumns() {
  bool has_widened = false;
  for (std::uint32_t column = 0; column < dictionaries_.size(); ++column) {
    if (!dictionaries_[column].has_overflowed || rows_.is_wide(column)) continue;
    rows_.Widen(column);
    has_widened = true;
  }
  return has_widened;
}

void RowCoder::KeepOnly(const std::vector<bool>& is_needed) {
  for (Dictionary& dictionary : dictionaries_) {
    for (std::uint32_t& entry : std::span(dictionary.entries).first(dictionary.size)) {
      if (entry != kNoNumber && !is_needed[entry & kNumberMask]) entry = kNoNumber;
    }
  }
}

}  // namespace kelpie::explore
