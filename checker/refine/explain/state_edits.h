// The difference between two states as a list of edits, whose size is that of the change and not that of the state.
//
//   const std::vector<StateEdit> edits = DiffStates(before, after);
//   for (const StateEdit& edit : edits) ApplyEdit(edit, before);      // before equals after now
//
// A value of at most kWholeValueMax parts is replaced whole. In a larger one the edits name the entries, elements and
// runs of a sequence that changed. An element of a set is added or removed whole.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::refine {

inline constexpr std::size_t kWholeValueMax = 64;

enum class EditKind : std::uint8_t {
  kSet,     // the path gets the value; its last key joins the DOMAIN if it is new
  kDelete,  // the last key of the path leaves the DOMAIN
  kAdd,     // the value joins the set at the path
  kRemove,  // the value leaves the set at the path
  kSplice,  // in the sequence at the path, the items of the value replace `count` items from position `at` on
};
// As JSON has it: set, delete, add, remove, splice.
[[nodiscard]] const char* NameOf(EditKind kind);
[[nodiscard]] std::optional<EditKind> FindEditKind(std::string_view name);

struct StateEdit {
  EditKind kind = EditKind::kSet;
  std::uint32_t slot = 0;
  std::vector<eval::Value> path;  // keys below the variable
  eval::Value value;
  std::uint64_t at = 0;  // 1-based
  std::uint64_t count = 0;

  [[nodiscard]] bool is_whole_variable() const { return kind == EditKind::kSet && path.empty(); }
};

// Cost: O(changes * log size) where `after` was made from `before` by EXCEPT, Append or a set's union and difference
// with a few elements; else O(size of the values that differ).
[[nodiscard]] std::vector<StateEdit> DiffStates(const eval::State& before, const eval::State& after,
                                                std::size_t whole_max = kWholeValueMax);

// False, with the state unchanged: the edit does not fit the value that is there.
bool ApplyEdit(const StateEdit& edit, eval::State& state);

}  // namespace kelpie::refine
