// Large sets against std::set, and the work that a merge of replicas takes.
#include "checker/value/set_tree.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <set>
#include <vector>

#include "checker/eval/expr/set_operations.h"
#include "checker/value/value_order.h"
#include "checker/value/value_work.h"
#include "tests/support/chance.h"

namespace kelpie::eval::set_tree_test {
namespace {

using Numbers = std::set<std::int64_t>;

std::vector<Value> ElementsOf(const Numbers& numbers) {
  std::vector<Value> elements;
  std::ranges::transform(numbers, std::back_inserter(elements), Value::Int);
  return elements;
}

struct Replica {
  Numbers numbers = {0};
  SetTree tree = SetTree::Build(ElementsOf(numbers));

  void Set(std::int64_t number, bool is_in) {
    ASSERT_EQ(tree.Contains(Value::Int(number)), numbers.contains(number));
    if (is_in) {
      numbers.insert(number);
      tree = tree.With(Value::Int(number));
    } else if (numbers.size() > 1) {
      numbers.erase(number);
      tree = tree.Without(Value::Int(number));
    }
  }
};

// Compares both trees, and then gives `to` most of the differences.
void Synchronize(const Replica& from, Replica& to, test::Choices& choices) {
  std::vector<std::int64_t> expected;
  std::ranges::set_symmetric_difference(from.numbers, to.numbers, std::back_inserter(expected));
  std::size_t visit_count = 0;
  from.tree.ForEachDifference(to.tree, [&](const Value&, bool) { return ++visit_count < 2; });
  ASSERT_EQ(visit_count, std::min<std::size_t>(2, expected.size()));
  std::vector<std::int64_t> found;
  from.tree.ForEachDifference(to.tree, [&](const Value& element, bool is_added) {
    found.push_back(element.as_int());
    return is_added == from.numbers.contains(element.as_int());
  });
  ASSERT_EQ(found, expected);
  for (const std::int64_t number : found) {
    if (choices.Below(8) > 0) to.Set(number, from.numbers.contains(number));
  }
  ASSERT_TRUE(Same(to.tree.root(), SetTree::Build(ElementsOf(to.numbers)).root())) << "the history decides the shape";
  ASSERT_EQ(to.tree.Least().as_int(), *to.numbers.begin());
  ASSERT_EQ(to.tree.Greatest().as_int(), *to.numbers.rbegin());
}

TEST(SetTreeTest, ReplicasAgreeWithStandardSetsAndHaveOneShape) {
  for (const std::size_t range : {4U, 30U, 200U, 1'500U, 20'000U}) {
    test::Choices choices(range);
    std::array<Replica, 3> replicas;
    for (int step = 0; step < 12'000; ++step) {
      Replica& replica = replicas[choices.Below(3)];
      const std::int64_t number =
          choices.Below(8) == 0 ? *replica.numbers.begin() - step % 2 : static_cast<std::int64_t>(choices.Below(range));
      replica.Set(number, choices.Below(10) < (step < 8'000 ? 7U : 1U));
      if (step % 20 == 0) Synchronize(replicas[choices.Below(3)], replica, choices);
      if (step % 3'000 == 0) (void)replica.tree.root().hash();  // as a store of states does
      ASSERT_FALSE(HasFailure()) << "range " << range << ", step " << step;
    }
  }
}

// Each replica makes its own object of an element. The last one only merges.
std::uint64_t ComparisonsOfGossip(std::int64_t step_count) {
  test::Choices choices(1);
  std::vector<Value> sets(5, Value::SetFromSorted({}));
  const std::uint64_t before = comparison_count;
  for (std::int64_t step = 0; step < step_count; ++step) {
    for (int copy = 0; copy < 2; ++copy) {
      Value& writer = sets[choices.Below(4)];
      writer = writer.WithElement(Value::Sequence({Value::Int(step % 7), Value::Int(step)}));
    }
    Value& to = sets[choices.Below(5)];
    to = CombineComparable(program::Opcode::kUnion, to, sets[choices.Below(5)]);
  }
  for (const Value& other : sets) sets[0] = CombineComparable(program::Opcode::kUnion, sets[0], other);
  EXPECT_EQ(sets[0].size(), static_cast<std::size_t>(step_count));
  return comparison_count - before;
}

TEST(SetTreeTest, AMergeCostsTheDifference) { EXPECT_LT(ComparisonsOfGossip(16'000), 16 * ComparisonsOfGossip(2'000)); }

TEST(SetTreeTest, ABlockKeepsItsTreeBesideItsIndexOfNames) {
  std::vector<Value> names;
  std::generate_n(std::back_inserter(names), 600, [&] { return Value::String("n" + std::to_string(names.size())); });
  std::ranges::sort(names, ValueLess());
  const Value all = Value::SetFromSorted(names);
  for (const Value& name : names) {
    const Value others = all.WithoutElement(name);
    ASSERT_TRUE(all.Contains(name) && !all.Contains(Value::String("other")) && !others.Contains(name));
    ASSERT_TRUE(others.WithElement(name).HasSameChanges(all));
  }
}

}  // namespace
}  // namespace kelpie::eval::set_tree_test
