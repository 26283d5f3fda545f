// Large sets that change element by element are trees inside, and nobody can tell.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "checker/eval/expr/set_operations.h"
#include "checker/value/value.h"
#include "checker/value/value_order.h"
#include "checker/value/value_work.h"
#include "tests/support/chance.h"

namespace kelpie::eval::changed_set_test {
namespace {

Value Element(std::int64_t n) { return Value::Sequence({Value::Int(n % 7), Value::Int(n)}); }

Value InOneBlock(const std::set<std::int64_t>& numbers) {
  std::vector<Value> elements;
  for (const std::int64_t n : numbers) elements.push_back(Element(n));
  return *MakeSet(std::move(elements));
}

struct Made {
  std::set<std::int64_t> numbers;
  Value set;
};

void ExpectEqual(const Made& made) {
  const Value block = InOneBlock(made.numbers);
  EXPECT_EQ(made.set.size(), block.size());
  EXPECT_EQ(made.set.hash(), block.hash());
  EXPECT_TRUE(made.set.Contains(made.set.SomeElement()));
  EXPECT_TRUE(Same(made.set, block));
  EXPECT_TRUE(Same(block, made.set));
  EXPECT_EQ(ToString(made.set), ToString(block));
  EXPECT_TRUE(Same(made.set.Copied(), block));
  EXPECT_EQ(made.set.InOwnBlock().hash(), block.hash());
}

void ExpectDifference(const Made& before, const Made& after) {
  std::vector<std::string> wanted;
  const Value old_block = InOneBlock(before.numbers);
  const Value new_block = InOneBlock(after.numbers);
  for (const Value& element : old_block.items()) {
    if (!new_block.Contains(element)) wanted.push_back("-" + ToString(element));
  }
  for (const Value& element : new_block.items()) {
    if (!old_block.Contains(element)) wanted.push_back("+" + ToString(element));
  }
  std::vector<std::string> found;
  const Value* last = nullptr;
  after.set.ForEachDifference(before.set, [&](const Value& element, bool is_in) {
    EXPECT_TRUE(last == nullptr || Compare(*last, element) < 0) << "not in order";
    last = &element;
    found.push_back((is_in ? "+" : "-") + ToString(element));
    return true;
  });
  std::sort(wanted.begin(), wanted.end());
  std::sort(found.begin(), found.end());
  EXPECT_EQ(found, wanted);
}

TEST(ChangedSetTest, IsWhatItWouldBeInOneBlock) {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    test::Choices choices(seed);
    Made now;
    const std::size_t size = 200 + choices.Below(600);
    while (now.numbers.size() < size) now.numbers.insert(static_cast<std::int64_t>(choices.Below(2000)));
    now.set = InOneBlock(now.numbers);
    std::vector<Made> kept{now};
    for (int step = 0; step < 300; ++step) {
      if (choices.Below(20) == 0) now = kept[choices.Below(kept.size())];
      const auto n = static_cast<std::int64_t>(choices.Below(2000));
      const bool is_put_in = choices.Below(3) != 0;
      now.set = is_put_in ? now.set.WithElement(Element(n)) : now.set.WithoutElement(Element(n));
      if (is_put_in) now.numbers.insert(n);
      if (!is_put_in) now.numbers.erase(n);
      ASSERT_EQ(now.set.Contains(Element(n)), is_put_in) << "seed " << seed << ", step " << step;
      if (choices.Below(20) == 0) kept.push_back(now);
    }
    for (const Made& one : kept) {
      ExpectEqual(one);
      for (const Made& other : kept) {
        ExpectDifference(one, other);
        EXPECT_EQ(Compare(one.set, other.set) < 0, Compare(InOneBlock(one.numbers), InOneBlock(other.numbers)) < 0);
      }
    }
    ASSERT_FALSE(HasFailure()) << "seed " << seed;
  }
}

TEST(SetOperationsTest, AreThoseOfTheElements) {
  using program::Opcode;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    test::Choices choices(seed);
    std::vector<Made> sets;
    for (const std::size_t size : {0U, 1U, 5U, 40U, 300U, 700U}) {
      Made& made = sets.emplace_back();
      for (std::size_t i = 0; i < size; ++i) made.numbers.insert(static_cast<std::int64_t>(choices.Below(900)));
      made.set = InOneBlock(made.numbers);
    }
    for (int i = 0; i < 3; ++i) {  // related to the last
      const Made last = sets.back();
      Made& made = sets.emplace_back(last);
      const auto n = static_cast<std::int64_t>(choices.Below(900));
      made.set = i == 1 ? made.set.WithoutElement(Element(n)) : made.set.WithElement(Element(n));
      if (i == 1) made.numbers.erase(n);
      if (i != 1) made.numbers.insert(n);
    }
    for (const Made& a : sets) {
      for (const Made& b : sets) {
        for (const Opcode op : {Opcode::kUnion, Opcode::kIntersect, Opcode::kSetMinus}) {
          std::vector<Value> wanted;
          for (std::int64_t n = 0; n < 900; ++n) {
            const bool is_in_a = a.numbers.contains(n);
            const bool is_in_b = b.numbers.contains(n);
            const bool is_in = op == Opcode::kUnion       ? is_in_a || is_in_b
                               : op == Opcode::kIntersect ? is_in_a && is_in_b
                                                          : is_in_a && !is_in_b;
            if (is_in) wanted.push_back(Element(n));
          }
          const Value expected = *MakeSet(std::move(wanted));
          const std::optional<Value> found = Combine(op, a.set, b.set);
          ASSERT_TRUE(found);
          ASSERT_TRUE(Same(*found, expected)) << "seed " << seed;
          ASSERT_EQ(found->hash(), expected.hash());
        }
      }
    }
  }
}

TEST(SetOperationsTest, RefuseWhatCannotBeCompared) {
  std::vector<Value> numbers;
  for (std::int64_t n = 0; n < 400; ++n) numbers.push_back(Value::Int(n));
  const Value many = Value::SetFromSorted(std::move(numbers));
  const Value texts = *MakeSet({Value::String("a"), Value::String("b")});
  EXPECT_FALSE(Combine(program::Opcode::kUnion, many, texts));
  EXPECT_FALSE(Combine(program::Opcode::kIntersect, texts, many));
  EXPECT_FALSE(Combine(program::Opcode::kSetMinus, many, texts));
}

TEST(ChangedSetTest, TwoOfOneSizeAreOrderedWithoutACopy) {
  constexpr std::int64_t kSize = 2000;
  Made now;
  for (std::int64_t n = 0; n <= kSize; ++n) now.numbers.insert(n);
  now.set = InOneBlock(now.numbers).WithoutElement(Element(kSize));
  now.numbers.erase(kSize);
  const Made first = now;
  for (std::int64_t n = 1; n <= 30; ++n) {
    const Made last = now;
    now.set = now.set.WithoutElement(Element(61 * n)).WithElement(Element(-n * n));
    now.numbers.erase(61 * n);
    now.numbers.insert(-n * n);
    for (const Made* other : {&first, &last}) {
      const int expected = Compare(InOneBlock(now.numbers), InOneBlock(other->numbers));
      const std::uint64_t bytes = block_bytes;
      EXPECT_EQ(Compare(now.set, other->set), expected) << n;
      EXPECT_EQ(Compare(other->set, now.set), -expected) << n;
      EXPECT_LT(block_bytes - bytes, now.set.size()) << n;
    }
  }
}

TEST(ChangedSetTest, MayBeADomainAndFrozen) {
  FrozenValues shared;  // outlives what it holds
  Made now;
  for (std::int64_t n = 0; n < 400; ++n) now.numbers.insert(n * 3);
  now.set = InOneBlock(now.numbers).WithElement(Element(4)).WithoutElement(Element(9));
  now.numbers.insert(4);
  now.numbers.erase(9);
  const Value function = Value::Function(now.set, std::vector<Value>(now.set.size(), Value::Int(1)));
  EXPECT_NE(function.Apply(Element(4)), nullptr);
  EXPECT_EQ(function.Apply(Element(9)), nullptr);
  EXPECT_TRUE(Same(function.Domain(), InOneBlock(now.numbers)));
  shared.Freeze(now.set);
  EXPECT_TRUE(now.set.is_frozen());
  EXPECT_TRUE(now.set.Contains(Element(4)));
  const Value after = now.set.WithElement(Element(5));
  EXPECT_FALSE(after.is_frozen());
  EXPECT_EQ(after.size(), now.set.size() + 1);
}

}  // namespace
}  // namespace kelpie::eval::changed_set_test
