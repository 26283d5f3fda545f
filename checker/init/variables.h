// What a field of a log can be compared with: the variables of a specification, and its state functions.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "checker/init/actions.h"

namespace kelpie::init {

struct Variable {
  enum class Type : std::uint8_t { kUnknown, kBoolean, kInteger, kName, kSet, kSequence, kRecord };

  std::string name;
  std::vector<Domain> keys;    // of the nested functions that Init builds; of an operator, one for its parameter
  Type type = Type::kUnknown;  // of the values under all keys
  std::string initial = {};    // the literal that Init gives them; may be empty
  bool is_operator = false;

  // The value under the first keys, such as `term'[i]`.
  [[nodiscard]] std::string TextAt(const std::vector<std::string>& index, bool is_primed) const;
};

// The variables, then the state functions with at most one parameter.
[[nodiscard]] std::vector<Variable> VariablesOf(const program::Program& program);

// The strings of the specification, and the strings and model values of its model.
[[nodiscard]] std::set<std::string> WordsOfSpec(const program::Program& program);

// The constant or definition that stands for no value, such as Nil. Empty if there is none.
[[nodiscard]] std::string NameOfNothing(const resolve::ResolvedSpec& spec);

}  // namespace kelpie::init
