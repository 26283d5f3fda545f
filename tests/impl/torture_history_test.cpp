// The check of the clients' history, against a search over all orders.
#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "impl/sim/random.h"
#include "impl/torture/history.h"

namespace kelpie::impl_test::torture_history_test {
namespace {

using torture::ClientCall;
using torture::FindAnomaly;

bool HasLinearization(const std::vector<ClientCall>& left, std::uint64_t count) {
  if (std::none_of(left.begin(), left.end(), [](const ClientCall& call) { return call.count.has_value(); }))
    return true;
  for (std::size_t i = 0; i < left.size(); ++i) {
    const auto ended_before = [&](const ClientCall& other) { return other.count && other.end_ns < left[i].begin_ns; };
    if (left[i].count.value_or(count + 1) != count + 1 || std::any_of(left.begin(), left.end(), ended_before)) continue;
    std::vector<ClientCall> rest = left;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(i));
    if (HasLinearization(rest, count + 1)) return true;
  }
  return false;
}

TEST(TortureHistoryTest, NamesTheAnomaly) {
  EXPECT_EQ(FindAnomaly({{"a", 0, 1, 1}, {"b", 2, 3, 1}, {"a", 4, 5, std::nullopt}, {"a", 6, 7, 3}}), "");
  EXPECT_EQ(FindAnomaly({{"a", 0, 1, 1}, {"a", 2, 3, 1}}), "a: two calls returned the count 1");
  EXPECT_EQ(FindAnomaly({{"a", 0, 1, 2}, {"a", 2, 3, 1}}),
            "a: a call returned the count 2 before a call with a lower count began");
  EXPECT_EQ(FindAnomaly({{"a", 0, 1, 2}, {"a", 2, 3, std::nullopt}}),
            "a: a call returned the count 2 before so many calls had been made");
}

TEST(TortureHistoryTest, AgreesWithASearchOverAllOrders) {
  sim::Random random(1);
  int linearizable = 0;
  constexpr int kRounds = 5000;
  for (int round = 0; round < kRounds; ++round) {
    std::vector<ClientCall> calls(1 + random.Below(5));
    for (ClientCall& call : calls) {
      call.begin_ns = random.Between(0, 10);
      call.end_ns = call.begin_ns + random.Between(0, 6);
      if (random.Chance(600)) call.count = 1 + random.Below(calls.size());
    }
    const bool expected = HasLinearization(calls, 0);
    ASSERT_EQ(FindAnomaly(calls).empty(), expected) << "round " << round;
    linearizable += expected ? 1 : 0;
  }
  EXPECT_GT(linearizable, kRounds / 5);
  EXPECT_LT(linearizable, kRounds * 4 / 5);
}

}  // namespace
}  // namespace kelpie::impl_test::torture_history_test
