// A hash of values for tables that live no longer than the process: of scalars by their bits, which costs less than by
// their text. Equal values have equal hashes; in another run they are others, so that no order may come of them.
#pragma once

#include "checker/value/value.h"

namespace kelpie::eval {

[[nodiscard]] inline std::uint64_t ObjectHash(const Value& value) {
  return value.kind() < ValueKind::kSet ? MixHash(0, value.ScalarBits()) : value.hash();
}

}  // namespace kelpie::eval
