// The reason of a violation in one line.
#pragma once

#include <string>

#include "checker/report/results.h"

namespace kelpie::diff {

struct Rejection {
  std::string kind;      // "the guard", "the invariant NeverOversold", ...
  std::string conjunct;  // its text on one line; may be empty
  std::string place;     // "Tickets.tla:17"; may be empty

  // "the guard `n <= free` is false (Tickets.tla:17)"
  [[nodiscard]] std::string Text() const;
};

// Requires: the verdict is `violates`.
[[nodiscard]] Rejection RejectionOf(const report::CheckCase& violation);

}  // namespace kelpie::diff
