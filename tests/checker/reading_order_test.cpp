// Orders that are remembered are those that sorting gives, whatever was asked before.
#include "checker/eval/reading_order.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <vector>

#include "checker/value/value_order.h"
#include "tests/support/chance.h"

namespace kelpie::eval::reading_order_test {
namespace {

constexpr std::array kReadingWords = {"to", "mango", "from", "apple", "kind", "zebra"};

// Read in another order than that of their texts.
WordPlaces Places() {
  WordPlaces places;
  for (std::uint32_t i = 0; i < kReadingWords.size(); ++i) {
    const std::uint32_t index = Intern(kReadingWords[i]).index();
    if (index >= places.size()) places.resize(index + 1, UINT32_MAX);
    places[index] = i;
  }
  return places;
}

Value AnyMessage(test::Choices& choices) {
  const auto word = [&] { return Value::String(kReadingWords[choices.Below(kReadingWords.size())]); };
  const auto number = Value::Int(static_cast<std::int64_t>(choices.Below(40)));
  if (choices.Below(8) == 0) return Value::Record({{Intern("to"), number}, {Intern("zebra"), word()}});
  return Value::Record(
      {{Intern("kind"), word()}, {Intern("from"), number}, {Intern("apple"), *MakeSet({word(), word()})}});
}

// Sets of messages that grow and shrink, asked for in turn.
TEST(KnownOrdersTest, AreThoseOfSorting) {
  const WordPlaces places = Places();
  std::size_t moved_count = 0;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    test::Choices choices(seed);
    KnownOrders orders;
    std::vector<Value> sets(3, *MakeSet({}));
    for (int step = 0; step < 80; ++step) {
      Value& set = sets[choices.Below(sets.size())];
      for (std::size_t i = choices.Below(9); i > 0; --i) set = set.WithElement(AnyMessage(choices));
      for (std::size_t i = choices.Below(4); i > 0 && set.size() > 0; --i)
        set = set.WithoutElement(Value(set.items()[choices.Below(set.size())]));
      if (choices.Below(9) == 0) set = sets[0];
      const std::vector<std::size_t> expected = OrderAsRead(places, set.items());
      ASSERT_EQ(orders.Of(places, set.items()), expected) << "seed " << seed << ", step " << step;
      ASSERT_EQ(orders.Of(places, set.items()), expected);
      moved_count += std::is_sorted(expected.begin(), expected.end()) ? 0 : 1;
    }
  }
  EXPECT_GT(moved_count, 3000U);
}

}  // namespace
}  // namespace kelpie::eval::reading_order_test
