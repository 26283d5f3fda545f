// Seeded choices. The same seed gives the same choices with every compiler, provided that no expression draws twice:
// C++ leaves the order of operands open.
//
//   Random random(seed);  if (random.OneIn(3)) name = random.Pick(names);
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "tests/support/chance.h"

namespace kelpie::oracle {

class Random : public test::Choices {
 public:
  using Choices::Choices;
  bool OneIn(std::size_t n) { return Below(n) == 0; }
  // Requires: `items` is not empty.
  template <typename Item>
  const Item& Pick(const std::vector<Item>& items) {
    return items[Below(items.size())];
  }
};

}  // namespace kelpie::oracle
