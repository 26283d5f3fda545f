// Model values beside other values.
//
//   if (IsUntypedModelValue(value)) return false;      // asked whether it is an integer
//
// One whose name begins with a letter and `_`, as p_1, has that letter as its type: TLC refuses to compare it with
// values that are no model values, and with those of another type. Without a type it may be compared with anything.
#pragma once

#include "checker/value/value.h"

namespace kelpie::eval {

[[nodiscard]] bool IsUntypedModelValue(const Value& value);

}  // namespace kelpie::eval
