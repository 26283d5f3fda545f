// Turns the values of a state into the codes of a row, so that two states are equal exactly if their rows are.
//
//   coder.Encode(slot, value, nullptr, thread, row.data());
//   const eval::Value& leaf = coder.ValueOf(column, row[column]);
//
// The first 256 values of a column have the codes 0 to 255. The code of a later one follows from its number in the
// ValueTable. A code never changes its meaning.
//
// A value that does not fit its shape, such as a function that has gained an argument, is kept whole: each column of
// the shape gets a code for all of it. So a read of any part depends on the whole value, and cached steps stay valid.
//
// Threads: while the ValueTable is at work, a column that overflows throws NoRoom, and WidenColumns is due.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <optional>
#include <vector>

#include "checker/explore/store/flag_lock.h"
#include "checker/explore/store/packed_rows.h"
#include "checker/explore/store/row_layout.h"
#include "checker/explore/store/value_table.h"

namespace kelpie::explore {

class RowCoder {
 public:
  static constexpr std::uint32_t kSmallCodes = 256;
  // The thread that interns new values. Without one, their code is kNoNumber.
  using Interner = std::optional<std::size_t>;

  RowCoder(RowLayout layout, ValueTable& values, PackedRows& rows);

  [[nodiscard]] const RowLayout& layout() const { return layout_; }

  // Writes the columns of a shape. False: one of them is kNoNumber. `before`: a value whose codes the row has, or null.
  bool Encode(std::size_t shape_index, const eval::Value& value, const eval::Value* before, Interner interner,
              std::uint32_t* row);
  // Requires: the column is a whole variable.
  [[nodiscard]] std::uint32_t Intern(std::uint32_t column, const eval::Value& value, std::size_t thread) {
    return CodeOf(column, values_.Intern(value, thread), true);
  }

  [[nodiscard]] std::uint32_t NumberOf(std::size_t column, std::uint32_t code) const {
    return EntryOf(column, code) & kNumberMask;
  }
  [[nodiscard]] const eval::Value& ValueOf(std::size_t column, std::uint32_t code) const {
    return values_.value(NumberOf(column, code));
  }
  // Whether the first column of the shape has all of its value. Requires: the shapes around it are not whole.
  [[nodiscard]] bool IsWhole(const Shape& shape, Row row) const {
    return shape.is_leaf() || EntryOf(shape.first, row[shape.first]) >> kNumberBits == shape.depth + 1;
  }

  // False: no column has overflowed. Requires: the threads have stopped.
  bool WidenColumns();
  // The codes of all other values are never used again.
  void KeepOnly(const std::vector<bool>& is_needed);

 private:
  // An entry is the number of a value. Above it stands 0, or one more than the depth of the shape that it does not fit.
  static constexpr unsigned kNumberBits = 30;
  static constexpr std::uint32_t kNumberMask = (1U << kNumberBits) - 1;

  struct Dictionary {
    std::array<std::uint32_t, kSmallCodes> entries{};       // by code
    std::array<std::atomic<std::uint16_t>, 512> buckets{};  // a code plus one, or 0
    std::uint16_t size = 0;
    bool has_overflowed = false;

    // The code, or kNoNumber and the free bucket.
    std::uint32_t Find(std::uint32_t entry, std::size_t& bucket) const;
  };

  [[nodiscard]] std::uint32_t EntryOf(std::size_t column, std::uint32_t code) const {
    return code < kSmallCodes ? dictionaries_[column].entries[code] : code - kSmallCodes;
  }
  std::uint32_t CodeOf(std::uint32_t column, std::uint32_t entry, bool may_add);
  std::uint32_t AddCode(std::uint32_t column, std::uint32_t entry);

  const RowLayout layout_;
  ValueTable& values_;
  PackedRows& rows_;
  std::vector<Dictionary> dictionaries_;  // by column
  std::atomic_flag adding_;
};

}  // namespace kelpie::explore
