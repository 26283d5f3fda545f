// A partition of names (strings and model values) into classes, and the permutations of states within those classes.
//
//   NameClasses classes(values);
//   classes.Preserve(constant);
//   eval::State key = classes.Representative(state, is_pinned);
//
// Invariant: every permutation within the classes maps each preserved value to itself. Classes only ever split.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "checker/value/function_ref.h"
#include "checker/value/id_table.h"
#include "checker/value/value.h"

namespace kelpie::refine {

using NameId = std::uint32_t;

class NameClasses {
 public:
  static constexpr std::size_t kNamesMax = 1'024;  // further names are never moved

  // The names that occur in `values`: one class of strings and one of model values.
  explicit NameClasses(std::span<const eval::Value> values);

  // Splits the classes as far as needed. Cost: O(names in the value x its size).
  void Preserve(const eval::Value& value);
  // Splits the classes so that the names of each have one key.
  void Split(eval::FunctionRef<std::uint64_t(NameId, const eval::Value&)> key);

  // Appends each occurrence of a name.
  void FindNames(const eval::Value& value, std::vector<NameId>& found) const;
  // The image of a state under a permutation that moves no pinned name. States that such a permutation maps to each
  // other mostly get the same image. They may not where names refer to each other in a regular pattern, such as rings.
  [[nodiscard]] eval::State Representative(const eval::State& state, const std::vector<bool>& is_pinned) const;

  [[nodiscard]] std::size_t name_count() const { return names_.size(); }
  [[nodiscard]] std::size_t class_count() const { return classes_.size(); }
  [[nodiscard]] bool is_trivial() const { return classes_.size() == names_.size(); }
  [[nodiscard]] const std::vector<NameId>& ClassOf(NameId name) const { return classes_[class_of_[name]]; }

 private:
  using Permutation = std::vector<NameId>;
  using Colors = std::vector<std::uint64_t>;  // by name
  class Contexts;

  void AddNames(const eval::Value& value);
  [[nodiscard]] std::optional<NameId> Find(const eval::Value& value) const;
  [[nodiscard]] Permutation Identity() const;
  [[nodiscard]] eval::Value Permuted(const eval::Value& value, const Permutation& permutation) const;
  [[nodiscard]] eval::State Permuted(eval::State state, const Permutation& permutation) const;
  [[nodiscard]] eval::State Swapped(const eval::State& state, NameId a, NameId b) const;
  // Requires: `belong_together` is an equivalence within each class.
  void Regroup(eval::FunctionRef<bool(NameId, NameId)> belong_together);

  std::vector<eval::Value> names_;
  eval::IdTable table_;
  std::vector<std::vector<NameId>> classes_;  // each in ascending order
  std::vector<std::size_t> class_of_;
};

}  // namespace kelpie::refine
