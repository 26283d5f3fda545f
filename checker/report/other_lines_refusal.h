// The result that takes the place of a verdict if the mapping neither takes nor declares some lines.
//
//   c = RefusalOfOtherLines(c, count, first);
#pragma once

#include <cstdint>

#include "checker/report/results.h"

namespace kelpie::report {

// Whether the result would be more than a pass with doubts, if those lines were declared.
[[nodiscard]] bool HasMoreThanDoubts(const refine::CheckResult& result);

// It keeps the doubts of `c`, so that one run asks all questions. `first` is the first of the `count` lines.
[[nodiscard]] CheckCase RefusalOfOtherLines(const CheckCase& c, std::uint64_t count, refine::EventReference first);

}  // namespace kelpie::report
