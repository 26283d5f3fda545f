// The actions that a rule can name, with what the specification and its model say about their parameters.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/program/program.h"

namespace kelpie::init {

// The set from which Next draws an argument.
struct Domain {
  enum class Type : std::uint8_t { kUnknown, kBoolean, kInteger, kName };
  Type type = Type::kUnknown;
  std::set<std::string> listed;                    // the elements as TLA+ text, a model value as a string; or empty
  std::optional<resolve::ConstantId> constant;     // the set is this constant
  std::optional<resolve::ConstantId> upper_bound;  // the set is an interval that ends at this constant
};

struct Parameter {
  std::string name;
  std::vector<std::string> aliases;  // the names of its bound variable and of that one's set
  Domain domain;
  std::set<std::string> fields;  // of a record; empty if the action selects none
};

struct Action {
  std::string name;
  std::vector<Parameter> parameters;
  bool is_leaf = true;
};

// In the order of Next.
[[nodiscard]] std::vector<Action> ActionsOf(const program::Program& program);

// The elements of a constant that the model lists, as in Domain::listed.
[[nodiscard]] std::set<std::string> ListedElements(const program::Program& program, resolve::ConstantId constant);

// Null if the model gives the constant nothing.
[[nodiscard]] const resolve::Replacement* ModelOf(const program::Program& program, resolve::ConstantId constant);

}  // namespace kelpie::init
