// The judge of counters against wrong histories, and against a search through all orders.
#include "tests/reference_system/parts/counter_history.h"

#include <gtest/gtest.h>

#include <numeric>
#include <random>
#include <string>
#include <vector>

namespace kelpie::impl_test::counter_history_test {
namespace {

// Tries whatever may be executed next, until all answers are explained. `count`: calls that were executed.
bool HasOrder(const std::vector<CounterCall>& calls, std::vector<bool>& executed, std::uint64_t count) {
  const auto is_open = [&](std::size_t i) { return !executed[i] && calls[i].told != 0; };
  bool is_over = true;
  for (std::size_t i = 0; i < calls.size(); ++i) is_over = is_over && !is_open(i);
  if (is_over) return true;
  for (std::size_t next = 0; next < calls.size(); ++next) {
    if (executed[next] || (calls[next].told != 0 && calls[next].told != count + 1)) continue;
    bool is_first = true;  // nobody who has to come earlier is left
    for (std::size_t i = 0; i < calls.size(); ++i) {
      is_first = is_first && !(is_open(i) && calls[i].ended < calls[next].begun);
    }
    if (!is_first) continue;
    executed[next] = true;
    if (HasOrder(calls, executed, count + 1)) return true;
    executed[next] = false;
  }
  return false;
}

TEST(CounterHistoryTest, FindsWhatIsWrong) {
  EXPECT_EQ(ComplaintOf({}), "");
  EXPECT_EQ(ComplaintOf({{"a", 1, 2, 1}, {"a", 3, 4, 2}, {"b", 5, 6, 1}}), "");
  EXPECT_EQ(ComplaintOf({{"a", 1, 4, 2}, {"a", 2, 3, 1}}), "");
  EXPECT_EQ(ComplaintOf({{"a", 1, 2, 1}, {"a", 3, 4, 1}}), "a: two calls were told 1");
  EXPECT_EQ(ComplaintOf({{"a", 1, 2, 2}, {"a", 3, 4, 1}}), "a: 1 came too late");
  EXPECT_EQ(ComplaintOf({{"a", 1, 2, 2}}), "a: 2: more was executed than was called");
  // Somebody else has to have made 1, and had to begin before 2 was heard.
  EXPECT_EQ(ComplaintOf({{"a", 1, 2, 2}, {"a", 3, 0, 0}}), "a: 2: more was executed than was called");
  EXPECT_EQ(ComplaintOf({{"a", 1, 3, 2}, {"a", 2, 0, 0}}), "");
  // One call cannot have made both 1 and 3.
  EXPECT_EQ(ComplaintOf({{"a", 1, 3, 2}, {"a", 2, 0, 0}, {"a", 4, 5, 4}}), "a: 4: more was executed than was called");
  // The silent call began after 1 was heard, and so cannot be before it.
  EXPECT_EQ(ComplaintOf({{"a", 1, 2, 1}, {"a", 3, 0, 0}, {"a", 4, 5, 3}}), "");
}

// Histories of up to six calls, most of them nearly right: a counter executes them, and then one answer may be changed.
TEST(CounterHistoryTest, AgreesWithASearchThroughAllOrders) {
  std::mt19937_64 random(7);
  const auto below = [&random](std::uint64_t bound) { return random() % bound; };
  int right = 0;
  int wrong = 0;
  for (int round = 0; round < 20'000; ++round) {
    const std::size_t size = 1 + below(6);
    std::vector<std::uint64_t> places(2 * size);
    std::iota(places.begin(), places.end(), 1);
    for (std::size_t i = 1; i < places.size(); ++i) {
      const std::size_t lowest = i - std::min<std::size_t>(i, 4);
      std::swap(places[i], places[lowest + below(i - lowest + 1)]);
    }
    std::vector<CounterCall> calls;
    for (std::size_t i = 0; i < size; ++i) {
      const auto [begun, ended] = std::minmax(places[2 * i], places[2 * i + 1]);
      calls.push_back({"a", begun, ended, below(3) == 0 ? 0 : i + 1});
    }
    if (below(2) == 0) calls[below(size)].told = below(size + 2);
    std::vector<bool> executed(size);
    const bool has_order = HasOrder(calls, executed, 0);
    ++(has_order ? right : wrong);
    std::string text;
    for (const CounterCall& call : calls) {
      text +=
          std::to_string(call.begun) + ".." + std::to_string(call.ended) + " told " + std::to_string(call.told) + "\n";
    }
    ASSERT_EQ(ComplaintOf(calls).empty(), has_order) << ComplaintOf(calls) << "\n" << text;
  }
  EXPECT_GT(right, 4000);
  EXPECT_GT(wrong, 4000);
}

}  // namespace
}  // namespace kelpie::impl_test::counter_history_test
