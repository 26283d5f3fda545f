// The elements of sequences that grow are those of the sequence, whatever was asked before.
#include "checker/eval/cache/sequence_elements.h"

#include <gtest/gtest.h>

#include <vector>

#include "checker/value/value_order.h"
#include "tests/support/chance.h"

namespace kelpie::eval::sequence_elements_test {
namespace {

std::optional<Value> Elements(const Value& sequence) {
  return MakeSet({sequence.items().begin(), sequence.items().end()});
}

Value Numbers(std::size_t count) {
  std::vector<Value> items;
  for (std::size_t i = 0; i < count; ++i) items.push_back(Value::Int(static_cast<std::int64_t>(i)));
  return Value::Sequence(std::move(items));
}

// Several histories are appended to, cut off, changed and asked in turn, and often have the same length and last item.
TEST(SequenceElementsTest, AreThoseOfTheSequence) {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    test::Choices choices(seed);
    SequenceElements memory;
    std::vector<Value> histories(3, Numbers(choices.Below(40)));
    for (int step = 0; step < 60; ++step) {
      Value& history = histories[choices.Below(histories.size())];
      const auto item = Value::Int(static_cast<std::int64_t>(choices.Below(50)));
      for (std::size_t i = choices.Below(7); i > 0; --i) history = history.Appended(item);
      if (choices.Below(6) == 0 && history.size() > 0) history = history.WithItem(choices.Below(history.size()), item);
      if (choices.Below(6) == 0) history = histories[0];
      const std::optional<Value> elements = memory.Of(history);
      ASSERT_TRUE(elements);
      ASSERT_EQ(ToString(*elements), ToString(*Elements(history))) << "seed " << seed << ", step " << step;
      ASSERT_EQ(elements->hash(), Elements(history)->hash());
    }
  }
}

TEST(SequenceElementsTest, RefusesWhatCannotBeCompared) {
  SequenceElements memory;
  const Value numbers = Numbers(30);
  ASSERT_TRUE(memory.Of(numbers));
  EXPECT_FALSE(memory.Of(numbers.Appended(Value::String("a"))));
  EXPECT_FALSE(memory.Of(Value::Sequence({Value::Int(1), Value::String("a")})));
  EXPECT_EQ(memory.Of(numbers.Appended(Value::Int(3)))->size(), 30U);
}

}  // namespace
}  // namespace kelpie::eval::sequence_elements_test
