// The kinds of doubt, for code that creates one. Code that only passes doubts on includes doubt.h.
#pragma once

#include <cstdint>

#include "trace/value/doubt.h"

namespace kelpie::trace {

enum class DoubtKind : std::uint8_t {
#define KELPIE_DOUBT(name, code, of_kind, explains, merge, cure) name,
#include "trace/value/doubt_kinds.def"
#undef KELPIE_DOUBT
};

// The column `merge` of doubt_kinds.def.
enum class DoubtMerge : std::uint8_t { kFirst, kSum, kAll, kEach };

[[nodiscard]] DoubtMerge MergeOf(DoubtKind kind);

// The column `explains` of doubt_kinds.def.
enum class Explains : std::uint8_t { kNone, kLater, kAny, kByOrder };

// Which violations or differences the doubt may have caused. kNone for advice, a note and an accepted doubt.
[[nodiscard]] Explains ExplainedBy(const Doubt& doubt);

}  // namespace kelpie::trace
