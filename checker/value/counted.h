// What the objects begin with that values count their references to: collections, rules, and strings that may go.
#pragma once

#include <cstdint>

namespace kelpie::eval {

struct Counted {
  static constexpr std::uint32_t kFrozen = 0x80000000U;
  mutable std::uint32_t references = 1;
  static constexpr std::uint32_t kMarked = 0x40000000U;  // of what is frozen, and counts nobody: FrozenValues::Mark
  [[nodiscard]] bool is_frozen() const { return (references & kFrozen) != 0; }
};

}  // namespace kelpie::eval
