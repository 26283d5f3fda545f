// Sets of records that are the same in the whole run, as types of messages are: asked without the interpreter.
//
//   const FlatType& type = FlatTypeOf(interpreter, set, f);
//   if (type.Has(message) == InType::kYes) ...          // else: ask the interpreter
//
// As flat formulas do, it leaves to the interpreter whatever is not as it mostly is: so errors are those of the text.
// Cost of Has: O(fields x alternatives with those fields).
#pragma once

#include <cstdint>
#include <vector>

#include "checker/eval/context.h"

namespace kelpie::eval {

enum class TypeKind : std::uint8_t { kOther, kNumbers, kBooleans, kStrings, kListed, kRecords, kUnion };
enum class InType : std::uint8_t { kNo, kYes, kAsk };

struct FlatType {
  [[nodiscard]] InType Has(const Value& value) const;

  TypeKind kind = TypeKind::kOther;
  std::int64_t low = INT64_MIN;  // kNumbers
  std::int64_t high = INT64_MAX;
  Value set;                    // kListed; of kRecords the names of the fields
  std::vector<FlatType> parts;  // kRecords, kUnion
};

// Made at the first call. Requires: a described set that is the same in every state.
const FlatType& FlatTypeOf(Interpreter& in, NodeId set, Value* f);

}  // namespace kelpie::eval
