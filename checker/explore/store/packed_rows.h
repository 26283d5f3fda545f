// The stored rows. A column takes one byte until a code does not fit there, and from then on a word of its own as well.
//
//   rows.Pack(row, packed);  rows.Resize(place + 1);  rows.Set(place, packed);  rows.Unpack(place, row);
//
// Threads: several may read rows, and set different ones, while nobody resizes or widens.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <vector>

#include "checker/explore/store/large_table.h"
#include "checker/explore/store/row_layout.h"

namespace kelpie::explore {

class PackedRows {
 public:
  using Packed = std::vector<std::uint32_t>;

  // `has_labels`: each row has one more word, which is the caller's.
  PackedRows(std::size_t width, bool has_labels, LargeMemory* memory)
      : label_words_(has_labels ? 1 : 0), stride_(label_words_ + (width + 3) / 4), word_of_(width), words_(memory) {}

  // Requires: each code fits its column.
  void Pack(Row row, Packed& packed) const {
    packed.assign(stride_ - label_words_, 0);
    std::ranges::transform(row, BytesOf(packed), [](std::uint32_t code) { return static_cast<unsigned char>(code); });
    for (const std::uint32_t column : wide_) packed[word_of_[column]] = row[column];
  }
  void PackChanged(std::size_t place, std::span<const ColumnWrite> writes, Packed& packed) const {
    packed.resize(stride_ - label_words_);
    std::copy_n(At(place), packed.size(), packed.data());
    for (const auto [column, code] : writes) {
      BytesOf(packed)[column] = static_cast<unsigned char>(code);
      if (is_wide(column)) packed[word_of_[column]] = code;
    }
  }
  void Unpack(std::size_t place, std::vector<std::uint32_t>& row) const {
    row.resize(word_of_.size());
    std::copy_n(reinterpret_cast<const unsigned char*>(At(place)), row.size(), row.data());
    for (const std::uint32_t column : wide_) row[column] = At(place)[word_of_[column]];
  }
  [[nodiscard]] bool Has(std::size_t place, const Packed& packed) const {
    return std::equal(packed.begin(), packed.end(), At(place));
  }
  void Set(std::size_t place, const Packed& packed) {
    std::ranges::copy(packed, words_.data() + place * stride_ + label_words_);
  }
  void Prefetch(std::size_t place) const {
    __builtin_prefetch(words_.data() + place * stride_);
    __builtin_prefetch(words_.data() + (place + 1) * stride_ - 1);
  }
  [[nodiscard]] std::uint32_t& label(std::size_t place) { return words_[place * stride_]; }

  [[nodiscard]] std::size_t size() const { return size_; }
  // Never removes a row.
  void Resize(std::size_t count) {
    if (count <= size_) return;
    words_.resize(count * stride_);
    size_ = count;
  }

  [[nodiscard]] bool is_wide(std::size_t column) const { return word_of_[column] != 0; }
  // Moves every row. Whatever was packed before must be packed again.
  void Widen(std::uint32_t column) {
    words_.resize(size_ * (stride_ + 1));
    for (std::size_t place = size_; place-- > 0;) {
      const std::uint32_t code = reinterpret_cast<const unsigned char*>(At(place))[column];
      std::uint32_t* const moved = words_.data() + place * (stride_ + 1);
      std::memmove(moved, words_.data() + place * stride_, stride_ * sizeof(std::uint32_t));
      moved[stride_] = code;
    }
    word_of_[column] = static_cast<std::uint32_t>(stride_++ - label_words_);
    wide_.push_back(column);
  }

  [[nodiscard]] LargeTable<std::uint32_t>& table() { return words_; }

 private:
  [[nodiscard]] const std::uint32_t* At(std::size_t place) const {
    return words_.data() + place * stride_ + label_words_;
  }
  static unsigned char* BytesOf(Packed& packed) { return reinterpret_cast<unsigned char*>(packed.data()); }

  std::size_t label_words_;
  std::size_t stride_;
  std::size_t size_ = 0;
  std::vector<std::uint32_t> word_of_;  // by column; 0: it has only its byte
  std::vector<std::uint32_t> wide_;
  LargeTable<std::uint32_t> words_;
};

}  // namespace kelpie::explore
