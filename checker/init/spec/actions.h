// The actions that a rule can name, with what the specification and its model say about their parameters.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/init/spec/types.h"
#include "checker/program/term.h"

namespace kelpie::init {

// The set from which Next draws an argument.
struct Domain {
  Type type = Type::kUnknown;
  std::set<std::string> listed;                    // the elements as TLA+ text, a model value as a string; or empty
  std::optional<resolve::ConstantId> constant;     // the set is this constant
  std::optional<resolve::ConstantId> upper_bound;  // the set is an interval that ends at this constant
  std::int64_t overhang = 0;                       // plus this
  resolve::ExprId set = {};                        // as it is written
};

struct Parameter {
  std::string name;
  std::vector<std::string> aliases;  // the names of its bound variable and of that one's set
  Domain domain;
  FieldTypes fields;      // of a record
  std::string open_name;  // for \E in a rule; the specification does not declare it
};

struct Action {
  std::string name;
  std::vector<Parameter> parameters;
  bool is_leaf = true;
  std::set<std::string> leaves = {};     // the leaf actions of Next among which it chooses, or itself
  std::set<std::uint32_t> written = {};  // the slots of the variables that it primes
  std::set<std::string> words = {};      // its strings, and the names of its constants
};

// In the order of Next.
[[nodiscard]] std::vector<Action> ActionsOf(const program::Program& program, observe::TypeInference& types);

// Follows definitions and set differences from a set to its elements. Fills in the aliases, and the domain but for its
// type.
void DescribeSet(const program::Program& program, resolve::ExprId set, Parameter& parameter);

// `name`, with underscores appended until the specification does not declare it.
[[nodiscard]] std::string FreshName(const resolve::ResolvedSpec& spec, std::string name);

// Replaces each $name by its FreshName. Requires: the text has no part of a log.
[[nodiscard]] std::string WithFreshNames(const resolve::ResolvedSpec& spec, std::string text);

// A formula that allows every step of the next-state relation, in the specification's names if it has some.
[[nodiscard]] std::string NextText(const program::Program& program);

// Whether the name of a set says that its elements are keys, which name objects and not their users.
[[nodiscard]] bool IsNameOfKeys(const std::string& name);

// The tuple of all variables, or its name.
[[nodiscard]] std::string VariablesText(const program::Program& program);

// The elements of a constant that the model lists, as in Domain::listed.
[[nodiscard]] std::set<std::string> ListedElements(const program::Program& program, resolve::ConstantId constant);

// Null if the model gives the constant nothing.
[[nodiscard]] const resolve::Replacement* ModelOf(const program::Program& program, resolve::ConstantId constant);

}  // namespace kelpie::init
