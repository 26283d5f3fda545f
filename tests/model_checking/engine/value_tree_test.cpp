// Large functions that are changed item by item are trees inside, and nobody can tell.
#include <gtest/gtest.h>

#include <random>

#include "checker/value/value.h"
#include "checker/value/value_order.h"

namespace kelpie::eval::value_tree_test {
namespace {

Value Name(std::size_t i) { return Value::ModelValue("actor" + std::to_string(i * 7919 % 10007)); }

Value Names(std::size_t count) {
  std::vector<Value> names;
  for (std::size_t i = 0; i < count; ++i) names.push_back(Name(i));
  return *MakeSet(std::move(names));
}

// As a function over names, or a sequence, in one block.
Value Whole(const Value& domain, const std::vector<std::int64_t>& numbers) {
  std::vector<Value> values;
  for (const std::int64_t number : numbers) values.push_back(Value::Sequence({Value::Int(number)}));
  return domain.is_set() ? Value::Function(domain, std::move(values)) : Value::Sequence(std::move(values));
}

std::vector<std::size_t> Changes(const Value& before, const Value& after) {
  std::vector<std::size_t> places;
  after.ForEachChange(before, [&](std::size_t place) {
    places.push_back(place);
    return true;
  });
  return places;
}

class ValueTree : public ::testing::TestWithParam<std::tuple<std::size_t, bool>> {
 protected:
  void SetUp() override {
    const auto [size, is_function] = GetParam();
    numbers_.assign(size, 0);
    if (is_function) domain_ = Names(size);
    ASSERT_EQ(is_function, domain_.is_set());
  }
  [[nodiscard]] Value KeyOf(std::size_t place) const {
    return domain_.is_set() ? domain_.items()[place] : Value::Int(static_cast<std::int64_t>(place) + 1);
  }
  std::vector<std::int64_t> numbers_;
  Value domain_;
};

TEST_P(ValueTree, IsWhatItWouldBeInOneBlock) {
  std::mt19937_64 random(numbers_.size());
  Value changed = Whole(domain_, numbers_);
  std::vector<std::pair<Value, Value>> kept;  // some changed forms, and the same in one block
  for (int step = 1; step <= 400; ++step) {
    const std::size_t place = random() % numbers_.size();
    const Value before = changed;
    if (step == 200) (void)changed.hash();  // from here on it is kept up to date
    numbers_[place] = step;
    const Value item = Value::Sequence({Value::Int(step)});
    if (random() % 3 == 0) {
      changed = changed.InOwnBlock();
      changed.ReplaceItem(place, item);
    } else {
      changed = changed.With(KeyOf(place), item);
    }
    ASSERT_EQ(Changes(before, changed), std::vector<std::size_t>{place});
    ASSERT_EQ(Changes(changed, before), std::vector<std::size_t>{place});
    ASSERT_FALSE(Same(before, changed));
    ASSERT_TRUE(Same(*changed.Apply(KeyOf(place)), item));
    if (step % 40 == 0) kept.emplace_back(changed, Whole(domain_, numbers_));
  }
  EXPECT_EQ(changed.Apply(Value::ModelValue("nobody")), nullptr);
  EXPECT_EQ(changed.Apply(Value::Int(0)), nullptr);
  for (const auto& [tree, block] : kept) {
    EXPECT_TRUE(Same(tree, block));
    EXPECT_TRUE(Same(block, tree));
    EXPECT_EQ(tree.hash(), block.hash());
    EXPECT_EQ(tree.size(), block.size());
    for (std::size_t i = 0; i < tree.size(); ++i) ASSERT_TRUE(Same(tree.item(i), block.items()[i]));
    EXPECT_EQ(ToString(tree), ToString(block));  // through items()
    EXPECT_TRUE(Same(tree.Copied(), block));
    EXPECT_EQ(tree.InOwnBlock().hash(), block.hash());
  }
  // The order among them is that of their items.
  for (const auto& [one, one_block] : kept) {
    for (const auto& [other, other_block] : kept) {
      EXPECT_EQ(Compare(one, other) < 0, Compare(one_block, other_block) < 0);
      EXPECT_EQ(Compare(one, other_block) < 0, Compare(one_block, other) < 0);
    }
  }
}

TEST_P(ValueTree, ChangedInPlaceLeavesCopiesAlone) {
  Value owned = Whole(domain_, numbers_).With(KeyOf(0), Value::Sequence({Value::Int(1)}));
  const Value first = owned.item(0);
  for (std::size_t i = 1; i < 20; ++i) {
    const Value copy = owned.With(KeyOf(i), Value::Sequence({Value::Int(-1)}));  // shares all but one way down
    (void)owned.items();
    ASSERT_TRUE(owned.is_sole_owner());
    owned.ReplaceItem(i, first);
    EXPECT_TRUE(Same(owned.item(i), first));
    EXPECT_TRUE(Same(owned.items()[i], first)) << "what items() made before is out of date";
    EXPECT_TRUE(Same(copy.item(i), Value::Sequence({Value::Int(-1)})));
    EXPECT_EQ(Changes(copy, owned), std::vector<std::size_t>{i});
  }
}

TEST_P(ValueTree, FrozenIsReadWithoutBeingWritten) {
  FrozenValues shared;
  const Value changed = Whole(domain_.Copied(), numbers_).With(KeyOf(3), Value::Int(5));
  shared.Freeze(changed);
  EXPECT_TRUE(changed.is_frozen());
  EXPECT_EQ(changed.items()[3].as_int(), 5);
  EXPECT_EQ(changed.Apply(KeyOf(3))->as_int(), 5);
  const Value after = changed.With(KeyOf(4), Value::Int(6));
  EXPECT_FALSE(after.is_frozen());
  EXPECT_EQ(Changes(changed, after), std::vector<std::size_t>{4});
}

INSTANTIATE_TEST_SUITE_P(Sizes, ValueTree,
                         ::testing::Combine(::testing::Values(20, 256, 257, 300, 4096, 4097, 9000),
                                            ::testing::Bool()));

TEST(NameIndexTest, FindsNamesOfALargeSetAndNoOthers) {
  FrozenValues shared;
  const Value domain = Names(3000);
  const Value function = Value::Function(domain, std::vector<Value>(3000, Value::Int(0)));
  for (std::size_t i = 0; i < 3000; ++i) {
    ASSERT_EQ(function.IndexOf(domain.items()[i]), i);
    ASSERT_TRUE(domain.Contains(domain.items()[i]));
  }
  EXPECT_EQ(function.IndexOf(Value::ModelValue("nobody")), Value::kNowhere);
  EXPECT_EQ(function.IndexOf(Value::String(domain.items()[0].symbol())), Value::kNowhere);
  EXPECT_FALSE(domain.Contains(Value::ModelValue("nobody")));
  EXPECT_FALSE(domain.Contains(Value::Int(1)));
  // What the set keeps for that is no part of it.
  EXPECT_TRUE(Same(domain, Names(3000)));
  EXPECT_EQ(domain.hash(), Names(3000).hash());
  EXPECT_EQ(domain.WithoutElement(domain.items()[5]).size(), 2999U);
  EXPECT_FALSE(domain.WithoutElement(domain.items()[5]).Contains(domain.items()[5]));
  EXPECT_TRUE(domain.InOwnBlock().Contains(domain.items()[7]));
  EXPECT_TRUE(domain.Copied().Contains(domain.items()[7]));
  shared.Freeze(function);
  EXPECT_EQ(function.IndexOf(domain.items()[9]), 9U);
}

}  // namespace
}  // namespace kelpie::eval::value_tree_test
