// Which strings and model values a specification can tell apart.
//
//   const SpecNames names(evaluator, nullptr);
//   names.ClassOf(Value::String("idle"))   // nothing: the specification has this string
//   names.ClassOf(Value::String("ann"))    // the class of the elements of the constant Buyers
//
// Two names of one class can be exchanged without changing the text of the specification or the value of a constant.
#pragma once

#include <cstdint>
#include <optional>
#include <unordered_map>

#include "checker/observe/mapping.h"

namespace kelpie::diff {

class SpecNames {
 public:
  // `mapping` may be null. Its text counts as a part of the specification's.
  SpecNames(eval::Evaluator& evaluator, const observe::Mapping* mapping);

  // Nothing for a value that is no name, for a decimal number, for a string or record field of the text, and for a name
  // that a constant has other than as an element of its set. Otherwise the class says which of the constant sets hold
  // the name.
  [[nodiscard]] std::optional<std::uint64_t> ClassOf(const eval::Value& value) const;

 private:
  void Fix(const eval::Value& value);

  std::unordered_map<std::uint64_t, std::optional<std::uint64_t>> classes_;  // by ScalarHash
};

}  // namespace kelpie::diff
