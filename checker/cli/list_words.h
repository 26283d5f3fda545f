// Decides whether a word after the value of a list option of `check` is a further value or a trace.
//
//   RepeatListOptions({"check", "--spec", "A.tla", "B.tla", "run"})   // check --spec A.tla --spec B.tla run
//
// A word stays with the option only if it is of the option's kind, so that no trace goes unchecked as a folder of
// specifications.
#pragma once

#include <string>
#include <vector>

#include "checker/ci/expected.h"

namespace kelpie::cli {

// Ensures: each list option is followed by one value. A folder that could be either is an error.
[[nodiscard]] ci::Expected<std::vector<std::string>> RepeatListOptions(const std::vector<std::string>& words);

}  // namespace kelpie::cli
