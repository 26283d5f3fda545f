// Builds the values of a state from its row, where the evaluator or a report needs them.
//
//   RowDecoder decoder(coder);
//   LazyState state(decoder);
//   state.Reset(row);  evaluator.Holds(formula, &state.values());
//
// Recent functions are kept, so equal ones are mostly one object, which the evaluator's own caches rely on for their
// speed. Threads: one decoder for each.
#pragma once

#include <cstdint>
#include <vector>

#include "checker/eval/analysis/comparisons.h"
#include "checker/explore/store/row_coder.h"
#include "checker/explore/store/tuple_numbers.h"

namespace kelpie::explore {

class RowDecoder {
 public:
  explicit RowDecoder(const RowCoder& coder, std::size_t bytes_max = SIZE_MAX)
      : coder_(coder), built_(coder.layout().shape_count()), bytes_max_(bytes_max) {}

  // `similar`: a state that has the same values, except for the variables in `changed`.
  void Decode(Row row, eval::State& state, const eval::State* similar = nullptr, std::uint64_t changed = 0) {
    if (bytes_ > bytes_max_) {
      built_ = std::vector<Built>(built_.size());
      bytes_ = 0;
    }
    state.resize(coder_.layout().variable_count());
    for (std::uint32_t slot = 0; slot < state.size(); ++slot) {
      const eval::Value& value =
          similar != nullptr && (changed & eval::VariableBit(slot)) == 0 ? (*similar)[slot] : ValueOf(slot, row);
      if (!state[slot].is_same_object(value)) state[slot] = value;
    }
  }

 private:
  struct Built {
    TupleNumbers tuples;
    std::vector<eval::Value> functions;
  };

  const eval::Value& ValueOf(std::size_t index, Row row) {
    const Shape& shape = coder_.layout().shape(index);
    return coder_.IsWhole(shape, row) ? coder_.ValueOf(shape.first, row[shape.first])
                                      : FunctionOf(shape, built_[index], row);
  }
  const eval::Value& FunctionOf(const Shape& shape, Built& built, Row row) {
    const std::uint64_t new_number = built.tuples.count();
    const std::uint64_t number = built.tuples.NumberOf(shape.ColumnsOf(row));
    const std::size_t at = number % TupleNumbers::kTuplesMax;
    if (number != new_number) return built.functions[at];
    eval::ValueBuilder parts(shape.part_count);
    for (std::uint32_t i = 0; i < shape.part_count; ++i) parts.Add(ValueOf(shape.first_part + i, row));
    if (at == built.functions.size()) {
      constexpr std::size_t kEntryBytes = 96;  // the head of a function, and its places in the tables
      built.functions.emplace_back();
      bytes_ += kEntryBytes + shape.part_count * sizeof(eval::Value) + 2 * shape.ColumnsOf(row).size_bytes();
    }
    return built.functions[at] =
               shape.sample.is_sequence() ? parts.TakeSequence() : parts.TakeFunction(shape.sample.domain_ref());
  }

  const RowCoder& coder_;
  std::vector<Built> built_;  // by shape
  const std::size_t bytes_max_;
  std::size_t bytes_ = 0;
};

// A state whose values are built only if somebody asks for them.
class LazyState {
 public:
  explicit LazyState(RowDecoder& decoder) : decoder_(decoder) {}

  // Both arguments live until the next call. Only with `values` may the row have a kNoNumber.
  void Reset(Row row, const eval::State* values = nullptr) {
    row_ = row;
    values_ = values;
    parent_ = nullptr;
    is_coded_ = values == nullptr || std::ranges::find(row, kNoNumber) == row.end();
  }
  void Reset(Row row, LazyState& parent, std::uint64_t changed) {
    Reset(row);
    parent_ = &parent;
    changed_ = changed;
  }
  [[nodiscard]] Row row() const { return row_; }
  [[nodiscard]] bool is_coded() const { return is_coded_; }
  [[nodiscard]] const eval::State& values() {
    if (values_ == nullptr) {
      decoder_.Decode(row_, decoded_, parent_ != nullptr ? &parent_->values() : nullptr, changed_);
      values_ = &decoded_;
    }
    return *values_;
  }

 private:
  RowDecoder& decoder_;
  Row row_;
  const eval::State* values_ = nullptr;
  LazyState* parent_ = nullptr;
  std::uint64_t changed_ = 0;
  bool is_coded_ = true;
  eval::State decoded_;
};

}  // namespace kelpie::explore
