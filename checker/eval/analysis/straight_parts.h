// Parts of an action that have one way at most: assignments, UNCHANGED, and conjunctions and operators of those and of
// guards. They are taken one after the other, where others are given what follows as a continuation.
//
//   const std::vector<StraightPart> parts = FindStraightParts(code);      // by node
//
// Cost: O(nodes).
#pragma once

#include <cstdint>
#include <vector>

#include "checker/program/code.h"

namespace kelpie::eval {

struct StraightPart {
  static constexpr std::uint32_t kSlotsMax = 64;
  bool is_straight = false;
  std::uint64_t unchanged = 0;  // it says no more than that these variables stay, a bit each; 0: it says more
};

[[nodiscard]] std::vector<StraightPart> FindStraightParts(const program::Code& code);

}  // namespace kelpie::eval
