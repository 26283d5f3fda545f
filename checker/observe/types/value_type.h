// The kinds of value that a specification may have at one place, and at the places below it.
//
//   const ValueType* peers = inference.OfVariable(slot)->At(node);
//   if (peers != nullptr && peers->Has(ValueType::kSet)) ...
//
// A type records only what decides how a log's value is read (conversion.h). Null is the type of a place about which
// the specification says nothing. Types are immutable, may be cyclic, and belong to the TypeGraph that made them.
#pragma once

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::observe {

struct ValueType {
  static constexpr std::uint32_t kInteger = 1;
  static constexpr std::uint32_t kNumberText = 2;  // a string that may look like a number
  static constexpr std::uint32_t kSet = 4;
  static constexpr std::uint32_t kFunction = 8;  // or a sequence
  static constexpr std::uint32_t kRecord = 16;
  static constexpr std::uint32_t kOpen = 32;  // the result of an operator without a signature: it may be anything
  // Of words that the specification has both as model values and as strings (program/log_words.h).
  static constexpr std::uint32_t kSharedModelValue = 64;
  static constexpr std::uint32_t kSharedString = 128;
  static constexpr std::uint32_t kSharedLiteral = 256;  // such a string, in a formula of a mapping
  // Only in the types of a mapping, which may read a string as the text of a value (value_text.h).
  static constexpr std::uint32_t kBoolean = 512;
  static constexpr std::uint32_t kString = 1024;
  static constexpr std::uint32_t kValueText = 2048;  // a string that may look like a value other than an integer
  static constexpr std::uint32_t kLowerBoolean = 1U << 12U;  // the strings "true" and "false"
  static constexpr std::uint32_t kTitleBoolean = 1U << 13U;  // "True" and "False"
  static constexpr std::uint32_t kUpperBoolean = 1U << 14U;  // "TRUE" and "FALSE"
  static constexpr std::uint32_t kBooleanText = kLowerBoolean | kTitleBoolean | kUpperBoolean;
  // In all types. The last two only if the specification has the first somewhere.
  static constexpr std::uint32_t kAnyText = 1U << 15U;        // any string, as of STRING
  static constexpr std::uint32_t kModelValue = 1U << 16U;     // those of `model_values`
  static constexpr std::uint32_t kAnyModelValue = 1U << 17U;  // a mapping computes it from a string
  static constexpr std::uint32_t kJoined = 1U << 18U;         // an operand or the result of \o or SubSeq

  std::uint32_t kinds = 0;
  const ValueType* element = nullptr;
  const ValueType* key = nullptr;
  const ValueType* item = nullptr;                               // at a key that `fields` lacks
  std::vector<std::pair<eval::Value, const ValueType*>> fields;  // of records, and by position of tuples
  std::vector<eval::Value> model_values;                         // in their order

  [[nodiscard]] bool Has(unsigned any_of) const { return (kinds & any_of) != 0; }
  [[nodiscard]] const ValueType* At(const eval::Value& argument) const {
    for (const auto& [name, type] : fields) {
      if (name.is_same_object(argument)) return type;
    }
    return item;
  }
};

// The types at and below `root`.
[[nodiscard]] std::set<const ValueType*> TypesBelow(const ValueType* root);

}  // namespace kelpie::observe
