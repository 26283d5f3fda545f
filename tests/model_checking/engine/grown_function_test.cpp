// A large function that gains keys is a search tree inside, and behaves as it would in one block.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "checker/value/function_changes.h"
#include "checker/value/value.h"
#include "checker/value/value_order.h"

namespace kelpie::eval::grown_function_test {
namespace {

using Model = std::map<Value, Value, ValueLess>;

Value InOneBlock(const Model& model) {
  std::vector<Value> keys;
  std::vector<Value> items;
  for (const auto& [key, item] : model) {
    keys.push_back(key);
    items.push_back(item);
  }
  return Value::Function(Value::SetFromSorted(std::move(keys)), std::move(items));
}

std::string ChangesBetween(const Value& before, const Value& after) {
  std::string text;
  ForEachEntryChange(before, after, [&](const Value& key, const Value* was, const Value* is) {
    text +=
        ToString(key) + ": " + (was != nullptr ? ToString(*was) : "-") + " " + (is != nullptr ? ToString(*is) : "-");
    return true;
  });
  return text;
}

void ExpectSame(const Value& grown, const Value& block) {
  ASSERT_EQ(grown.kind(), block.kind());
  ASSERT_EQ(grown.size(), block.size());
  for (std::size_t i = 0; i < block.size(); ++i) {
    ASSERT_TRUE(Same(grown.Key(i), block.Key(i)) && Same(grown.item(i), block.item(i))) << i;
    ASSERT_EQ(grown.IndexOf(block.Key(i)), i);
    std::uint32_t hint = 0;
    ASSERT_TRUE(Same(*grown.ApplyHinted(block.Key(i), hint), block.item(i)));
    const Value* const again = grown.ApplyAsBefore(block.Key(i));
    ASSERT_TRUE(again == nullptr || Same(*again, block.item(i)));
  }
  EXPECT_EQ(grown.Apply(Value::Int(-1)), nullptr);
  EXPECT_EQ(grown.Apply(Value::String("~")), nullptr);
  EXPECT_EQ(grown.is_record(), block.is_record());
  EXPECT_EQ(grown.hash(), block.hash());
  EXPECT_TRUE(Same(grown, block) && Same(grown.Domain(), block.Domain()));
  EXPECT_TRUE(Same(grown.Copied(), block) && Same(grown.InOwnBlock(), block));
  EXPECT_EQ(ToString(grown), ToString(block));
}

void ExpectRelatedAlike(const std::pair<Value, Value>& a, const std::pair<Value, Value>& b) {
  EXPECT_EQ(Compare(a.first, b.first) < 0, Compare(a.second, b.second) < 0);
  EXPECT_EQ(Same(a.first, b.first), Same(a.second, b.second));
  EXPECT_EQ(ChangesBetween(a.first, b.first), ChangesBetween(a.second, b.second));
  EXPECT_EQ(ChangesBetween(a.second, b.first), ChangesBetween(a.second, b.second));
  if (a.first.is_sequence() && b.first.is_sequence()) {
    EXPECT_EQ(a.first.StartsWith(b.first), a.second.StartsWith(b.second));
    EXPECT_EQ(a.first.StartsWith(b.second), a.second.StartsWith(b.second));
    EXPECT_EQ(a.second.StartsWith(b.first), a.second.StartsWith(b.second));
  }
}

enum class Keys : std::uint8_t { kNames, kFalling, kNearlyRising };

class GrownFunction : public testing::TestWithParam<Keys> {
 protected:
  static Value KeyAt(std::int64_t n) {
    if (GetParam() == Keys::kNames) return Value::String("k" + std::to_string(n * 7919 % 10007));
    if (GetParam() == Keys::kFalling) return Value::Int(100'000 - n);
    return Value::Int(n % 4 == 1 ? n + 1 : n % 4 == 2 ? n - 1 : n);
  }
};

TEST_P(GrownFunction, IsWhatItWouldBeInOneBlock) {
  std::mt19937_64 random(1);  // NOLINT: the same cases each time
  Model model;
  Value function = Value::Sequence({});
  std::vector<std::pair<Value, Value>> kept;  // some versions, each beside the same in one block
  for (int step = 1; step <= 4'000; ++step) {
    const Value before = function;
    const Value item = Value::Int(step);
    if (model.empty() || random() % 4 != 0) {
      const Value key = KeyAt(static_cast<std::int64_t>(model.size()) + 1);
      model[key] = item;
      function = function.WithEntry(key, item);
      ASSERT_EQ(ChangesBetween(before, function), ToString(key) + ": - " + ToString(item));
    } else {
      const std::size_t index = random() % model.size();
      model[function.Key(index)] = item;
      function = function.WithItem(index, item);
      std::vector<std::size_t> changed;
      function.ForEachChange(before, [&](std::size_t at) { return changed.emplace_back(at) == index; });
      ASSERT_EQ(changed, std::vector{index});
      ASSERT_LT(Compare(before, function), 0);
    }
    if (step % 700 < 4 || step == 340) kept.emplace_back(function, InOneBlock(model));
    if (step == 2'000) ExpectSame(function, InOneBlock(model));  // from here on the hash is kept up to date
  }
  EXPECT_TRUE(function.is_grown());
  for (std::size_t i = 0; i < kept.size(); ++i) {
    ExpectSame(kept[i].first, kept[i].second);
    ExpectRelatedAlike(kept[i], kept[(i + 1) % kept.size()]);
    ExpectRelatedAlike(kept[(i + 5) % kept.size()], kept[i]);
  }
}

TEST_P(GrownFunction, BecomesABlockAgainWhenItStopsGrowing) {
  FrozenValues frozen;
  Model model;
  Value function = Value::Sequence({});
  for (std::int64_t n = 1; n <= 400; ++n) function = function.WithEntry(KeyAt(n), model[KeyAt(n)] = Value::Int(0));
  ASSERT_TRUE(function.is_grown());
  const Value shared = function.WithItem(0, Value::Int(0));
  frozen.Freeze(shared);
  ExpectSame(shared, InOneBlock(model));
  function = shared.WithItem(0, Value::Int(0));
  for (std::size_t step = 0; step < 500; ++step)
    function.ReplaceItem(step % 400, model[function.Key(step % 400)] = Value::Int(1));
  EXPECT_FALSE(function.is_grown());
  ExpectSame(function, InOneBlock(model));
}

INSTANTIATE_TEST_SUITE_P(, GrownFunction, testing::Values(Keys::kNames, Keys::kFalling, Keys::kNearlyRising));

}  // namespace
}  // namespace kelpie::eval::grown_function_test
