// What a field of a log can be compared with: the variables of a specification, and its state functions.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "checker/init/spec/actions.h"

namespace kelpie::init {

// The members of a set, the items of a sequence, or the keys of a bag of records.
struct Elements {
  enum class Form : std::uint8_t { kNone, kSet, kSequence, kBag };
  Form form = Form::kNone;
  Type type = Type::kUnknown;
  FieldTypes fields = {};
  std::vector<resolve::ExprId> constructors = {};  // of records with only these fields
};

struct Variable {
  std::string name;
  std::vector<Domain> keys;    // of the nested functions that Init builds; of an operator, one for its parameter
  Type type = Type::kUnknown;  // of the values under all keys
  std::string initial = {};    // the literal that Init gives them; may be empty
  bool is_operator = false;
  std::set<std::uint32_t> slots = {};  // its own, or those that an operator reads
  std::string field = {};              // if not empty, it stands for this field of the records under all keys
  Elements elements = {};
  bool is_local = false;                                     // to a process of an algorithm
  std::optional<resolve::ConstantId> initial_constant = {};  // that Init gives the values

  [[nodiscard]] bool IsWrittenBy(const Action& action) const;

  // The value under the first keys, such as `term'[i]`.
  [[nodiscard]] std::string TextAt(const std::vector<std::string>& index, bool is_primed) const;
};

// The variables by slot, then the fields of their records, then the state functions with at most one parameter.
[[nodiscard]] std::vector<Variable> VariablesOf(const program::Program& program, observe::TypeInference& types);

// The strings of the specification, and the strings and model values of its model.
[[nodiscard]] std::set<std::string> WordsOfSpec(const program::Program& program);

// The constant or definition that stands for no value, such as Nil. Empty if there is none.
[[nodiscard]] std::string NameOfNothing(const resolve::ResolvedSpec& spec);

}  // namespace kelpie::init
