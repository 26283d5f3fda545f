// Two nodes take turns to commit, and each sees the other's commits after a random delay.
#include "impl/node/clock_rates.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <string>

#include "impl/sim/random.h"

namespace kelpie::clock_rates_test {
namespace {

// The rates are per thousand. The second clock runs at its rate from `from_ms` on, and exactly before.
std::string BreachAt(std::int64_t first_rate, std::int64_t second_rate, std::int64_t from_ms = 0) {
  const std::array<std::string, 2> nodes = {"n1", "n2"};
  node::ClockRates rates(10);
  sim::Random random(1);
  std::int64_t true_ms = 0;
  const auto add = [&](std::size_t node, wire::RecordBody body) {
    true_ms += random.Between(0, 30);
    const std::int64_t second_us =
        7'000'000 + true_ms * 1000 + std::max<std::int64_t>(true_ms - from_ms, 0) * (second_rate - 1000);
    rates.Add(nodes.at(node), "clock of " + nodes.at(node),
              {(node == 0 ? true_ms * first_rate : second_us) * 1000, std::move(body)});
  };
  for (std::uint64_t version = 1; true_ms < 100'000; ++version) {
    const std::size_t writer = random.Below(2);
    const store::OperationId operation{nodes.at(writer), 1, version};
    add(writer, wire::Requests{{{.operation = operation}}});
    rates.Add("", "", {0, store::CommitRecord{version, operation, {}}});
    add(1 - writer, wire::Seen{version});
  }
  return rates.FindBreach();
}

TEST(ClockRatesTest, ClocksAtTheEndsOfTheBoundProveNothing) {
  EXPECT_EQ(BreachAt(1010, 990), "");
  EXPECT_EQ(BreachAt(990, 1010), "");
}

TEST(ClockRatesTest, AClockJustBeyondTheBoundIsFound) {
  EXPECT_THAT(BreachAt(1010, 989), testing::StartsWith("the clock of n1 advanced by "));
  EXPECT_THAT(BreachAt(990, 1011), testing::StartsWith("the clock of n2 advanced by "));
}

TEST(ClockRatesTest, AShortBreachIsNotAveragedAway) { EXPECT_NE(BreachAt(1000, 500, 99'000), ""); }

}  // namespace
}  // namespace kelpie::clock_rates_test
