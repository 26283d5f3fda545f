// What init needs to know of a type that observe/types/type_inference.h has inferred.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "checker/observe/types/type_inference.h"

namespace kelpie::init {

// kUnknown: also a model value, or values of several types. kSequence: any function that is no record.
enum class Type : std::uint8_t { kUnknown, kBoolean, kInteger, kName, kSet, kSequence, kRecord };

using FieldTypes = std::map<std::string, Type>;

[[nodiscard]] Type TypeOf(const observe::ValueType* type);

// The fields of all records of that type.
[[nodiscard]] FieldTypes FieldTypesOf(const observe::ValueType* type);

}  // namespace kelpie::init
