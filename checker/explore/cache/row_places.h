// Translates the places that the evaluator has read into questions about a row, and answers them with small numbers.
//
//   places.Begin(row);
//   for (const RowPlaces::Id id : places.Resolve()) places.At(id);      // equal numbers: equal values
//
// Most places are columns, and their number is the code. The others are derived when a row is first asked for them: all
// columns of a large shape together, and an entry, a member or the size of a variable that is not split. Threads: one.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/eval/action/reads.h"
#include "checker/explore/store/row_coder.h"
#include "checker/explore/store/tuple_numbers.h"

namespace kelpie::explore {

class RowPlaces {
 public:
  using Id = std::uint32_t;
  static constexpr Id kElement = UINT32_MAX;  // of the set that an action ranges over

  // `state_count`: 2 for a step, whose row is that of the state and then that of the next one.
  explicit RowPlaces(const RowCoder& coder, std::uint32_t state_count = 1);

  // The row lives until the next call.
  void Begin(Row row) {
    row_ = row.data();
    ++row_count_;
  }
  // One of Elements, or kNoNumber.
  void set_element(std::uint32_t number) { element_ = number; }
  [[nodiscard]] bool is_column(Id id) const { return id < width_; }
  // kNoNumber: the row has no such place.
  [[nodiscard]] std::uint32_t At(Id id) {
    if (is_column(id)) [[likely]]
      return row_[id];
    if (id == kElement) return element_;
    Derived& place = derived_[id - width_];
    return place.version == VersionOf(place) ? place.number : Derive(place);
  }
  // Numbers for the elements of a column that holds a set, in their order.
  [[nodiscard]] Row Elements(std::uint32_t column);

  // Where the evaluator records what it reads next.
  [[nodiscard]] eval::Reads& BeginReads(std::uint8_t keys_max);
  [[nodiscard]] eval::Reads& reads() { return reads_; }
  // The element if there is one, and each recorded place once: all, or those of one entry. Valid until the next call.
  [[nodiscard]] std::span<const Id> Resolve(std::optional<std::uint32_t> entry = std::nullopt);

  [[nodiscard]] std::size_t bytes() const { return derived_.size() * 2 * sizeof(Derived) + tuple_bytes_; }
  // The ids and numbers of derived places lose their meaning.
  void Clear();

 private:
  using Kind = eval::Reads::PlaceKind;
  struct Derived {
    Kind kind = Kind::kWhole;
    std::uint32_t first = 0;
    std::uint32_t width = 1;
    std::uint32_t number = kNoNumber;
    std::uint64_t version = UINT64_MAX;  // of the row that `number` is of
    eval::Value key = {};
    std::uint32_t hint = 0;  // where the key was found last
    TupleNumbers tuples = {};
  };
  struct Members {
    std::uint32_t code = kNoNumber;
    std::vector<std::uint32_t> numbers;
    TupleNumbers tuples;
  };

  [[nodiscard]] std::uint64_t VersionOf(const Derived& place) const {
    return place.kind == Kind::kWhole ? row_count_ : row_[place.first];
  }
  [[nodiscard]] const eval::Value& ValueAt(std::uint32_t column) const {
    const std::size_t width = coder_.layout().width();
    return coder_.ValueOf(column < width ? column : column - width, row_[column]);
  }
  std::uint32_t Derive(Derived& place);
  std::uint32_t NumberOf(TupleNumbers& tuples, Row tuple);
  std::uint32_t NumberOf(TupleNumbers& tuples, const eval::Value& part);
  void ResolveOne(const eval::Reads::Place& place);
  void AddDerived(Derived place);
  void AddId(Id id);

  const RowCoder& coder_;
  const std::uint32_t state_count_;
  const std::uint32_t width_;
  const std::uint32_t* row_ = nullptr;
  std::uint64_t row_count_ = 0;
  std::uint32_t element_ = kNoNumber;
  std::vector<Derived> derived_;
  std::unordered_multimap<std::uint64_t, Id> by_hash_;
  std::vector<Members> members_;  // by column
  std::size_t tuple_bytes_ = 0;
  eval::Reads reads_;
  std::vector<Id> ids_;
};

}  // namespace kelpie::explore
