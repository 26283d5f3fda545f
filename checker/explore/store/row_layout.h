// Which part of a state each column of a row holds.
//
//   const RowLayout layout(states);                 // network[p][q] is a column if all the states have that path
//   const Shape& shape = layout.shape(slot);        // the columns shape.first to shape.first + shape.width - 1
//
// A shape is a leaf, which is one column, or a function with one shape for each argument. The shapes of the variables
// have their slots as indexes. A layout never limits which states can be stored (row_coder.h).
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checker/value/value.h"
#include "checker/value/value_order.h"

namespace kelpie::explore {

using Row = std::span<const std::uint32_t>;
inline constexpr std::uint32_t kNoNumber = UINT32_MAX;  // a value that has not been interned

// A step puts this code into this column.
struct ColumnWrite {
  std::uint32_t column = 0;
  std::uint32_t code = 0;
};

struct Shape {
  std::uint32_t first = 0;
  std::uint32_t width = 1;
  std::uint32_t first_part = 0;  // the index of the shape of the first argument; the others follow it
  std::uint32_t part_count = 0;
  std::uint32_t depth = 0;
  eval::Value sample = {};  // a function with the domain of the shape

  [[nodiscard]] bool is_leaf() const { return part_count == 0; }
  [[nodiscard]] Row ColumnsOf(Row row) const { return row.subspan(first, width); }
  [[nodiscard]] bool Fits(const eval::Value& value) const {
    return !is_leaf() && value.kind() == sample.kind() && value.size() == part_count &&
           (value.is_sequence() || eval::Same(value.domain_ref(), sample.domain_ref()));
  }
};

class RowLayout {
 public:
  static constexpr std::size_t kColumnsMax = 96;

  // One column for each variable.
  explicit RowLayout(std::size_t variable_count);
  // Splits the functions that have the same domain in all these states: outer ones first, then small ones first.
  explicit RowLayout(std::span<const eval::State> states);

  [[nodiscard]] std::size_t width() const { return slots_.size(); }
  [[nodiscard]] std::size_t variable_count() const { return variable_count_; }
  [[nodiscard]] std::size_t shape_count() const { return shapes_.size(); }
  [[nodiscard]] const Shape& shape(std::size_t index) const { return shapes_[index]; }
  [[nodiscard]] std::uint32_t slot_of(std::size_t column) const { return slots_[column]; }

 private:
  void AssignColumns(std::uint32_t index, std::uint32_t slot);

  std::size_t variable_count_;
  std::vector<Shape> shapes_;
  std::vector<std::uint32_t> slots_;  // by column
};

}  // namespace kelpie::explore
