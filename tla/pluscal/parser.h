// Parses an algorithm in the C-syntax (braces) or the P-syntax (`begin`, `end`).
//
//   Algorithm algorithm = ParseAlgorithm(Scan(file, text, begin, end));
#pragma once

#include "tla/pluscal/algorithm.h"

namespace kelpie::pluscal {

// The tokens begin with `--`; those behind the algorithm are ignored. Throws a Rejection.
[[nodiscard]] Algorithm ParseAlgorithm(const std::vector<Token>& tokens);

}  // namespace kelpie::pluscal
