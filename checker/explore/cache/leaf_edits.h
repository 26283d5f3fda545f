// Changes to a part of a variable that is one column, such as msgs \cup {m}. A step makes them without reading the
// rest.
//
//   const std::uint32_t edit = edits.Add(column, change.parts, next[slot]);
//   const ColumnWrite write = edits.Apply(edit, row);
//
// Threads: one.
#pragma once

#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/eval/action/reads.h"
#include "checker/explore/store/row_coder.h"
#include "checker/explore/store/row_hash.h"

namespace kelpie::explore {

class LeafEdits {
 public:
  LeafEdits(RowCoder& coder, std::size_t thread) : coder_(coder), thread_(thread) {}

  // Equal edits get one number. `edited`: the variable after the step, which has the new entries.
  [[nodiscard]] std::uint32_t Add(std::uint32_t column, std::span<const eval::Reads::Part> parts,
                                  const eval::Value& edited);
  // The code is kNoNumber if the evaluator might refuse the edit of this row.
  [[nodiscard]] ColumnWrite Apply(std::uint32_t edit, Row row) {
    const std::uint32_t column = edits_[edit].column;
    // The edits of one value lie side by side, since a state applies several of them.
    Result& result = results_[(TagOf(TermOf(column, row[column])) + edit) % kResultCount];
    if (result.edit != edit || result.before != row[column]) result = {edit, row[column], Make(edits_[edit], row)};
    return {column, result.after};
  }

  [[nodiscard]] std::size_t bytes() const { return edits_.size() * kBytesOfEdit; }
  void Clear();

 private:
  static constexpr std::size_t kResultCount = std::size_t{1} << 16U;
  static constexpr std::size_t kBytesOfEdit = 256;  // an estimate, with its values

  struct Part {
    eval::Reads::PartKind kind;
    eval::Value key;  // or the element
    eval::Value entry;
  };
  struct Edit {
    std::uint32_t column;
    std::vector<Part> parts;
  };
  struct Result {
    std::uint32_t edit = kNoNumber;
    std::uint32_t before = 0;
    std::uint32_t after = 0;
  };

  std::uint32_t Make(Edit& edit, Row row);

  RowCoder& coder_;
  const std::size_t thread_;
  std::vector<Edit> edits_;
  std::unordered_multimap<std::uint64_t, std::uint32_t> by_hash_;
  std::vector<Result> results_;  // a newer one replaces an older one
};

}  // namespace kelpie::explore
