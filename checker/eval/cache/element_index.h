// Groups the elements of a loop by the keys that its first tests compare, so that the loop visits one group.
//
//   LoopElements elements(in, binder.set, f);       // \E m \in msgs : m.type = "ask" /\ m.id = i /\ ...
//   SelectElements(in, {.id = exists}, elements, f);   // now those with that type and that id
//
// The loop still evaluates its whole body for each selected element, in order, so a group may have too many elements.
// An element for which a test fails with an error, or whose key is of another type than the others, belongs to all
// groups that agree with its keys so far. So the loop meets the same errors as without the index.
//
// A group is also sorted by the key of the first test such as m.ballot > seen, which may leave only a few of it.
// A loop that begins with f[k] # g[k] needs no index where g is a recent copy of f (expr/differing_keys.h).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/eval/cache/loop_table.h"
#include "checker/value/type_signature.h"

namespace kelpie::eval {

class ElementIndex final : public LoopTable {
 public:
  static constexpr Loop::Result kResult = Loop::Result::kIndex;

  // The integers that pass a test, both ends included.
  struct Range {
    std::int64_t least = INT64_MIN;
    std::int64_t greatest = INT64_MAX;
    std::size_t count_max = 0;  // if more of a group pass, the whole group is selected
  };

  // The set of the elements whose first keys may be these. Nothing: the index has keys of another type.
  // `range` is of the first test that compares integers.
  [[nodiscard]] std::optional<Value> Select(std::span<const Value> wanted, const Range* range = nullptr) const;
  // The set of those that belong to all groups.
  [[nodiscard]] Value Unkeyed() const { return *Select({}); }

  // The group of the element that is bound, in a pair with its sort key if it has one. Unset: it has none. An error
  // leaves it out if `drops_errors`.
  [[nodiscard]] Value GroupOf(Interpreter& in, const IndexPlan& plan, Value* f, bool drops_errors);

 private:
  // One for each test with a key that an element has reached.
  struct Column {
    bool is_grouping = false;
    std::uint64_t type = kAnyType;  // of the first key that has one
  };

  // Sets of rows.
  struct Group {
    Value all = Value::SetFromSorted({});
    Value unsorted = all;  // those without a sort key; valid only if `sorted` has a row
    std::map<std::int64_t, Value> sorted;

    [[nodiscard]] Value Within(const Range& range) const;
  };

  void Add(const Value& row, const Value& value) override;
  void Remove(const Value& row, const Value& value) override;

  std::unordered_map<std::uint64_t, Group> groups_;  // by a hash of their keys
  std::vector<Column> columns_;
};

// The loop of one variable of a node with binders. Requires: the node binds that slot.
[[nodiscard]] Loop LoopOf(const Interpreter& in, NodeId id, SlotId variable);

// Narrows the elements of a quantifier, a filter or a CHOOSE to those that may matter, if its body begins with tests
// that allow that. `body`: as in FindElementTests. Requires: the elements are listed.
void SelectElements(Interpreter& in, const Loop& loop, LoopElements& elements, Value* f, NodeId body = kNoNode);

[[nodiscard]] IndexPlan PlanOf(const Code& code, const Loop& loop, ElementTests tests);

// The values that the keys are compared with, up to a test that no element passes. Nothing: one of them has an error.
[[nodiscard]] std::optional<std::vector<Value>> FindWanted(Interpreter& in, const IndexPlan& plan,
                                                           std::span<const ElementTest> tests, Value* f);

// The set of the elements that may pass the tests. Nothing: there is no index now. The wanted keys are mixed into
// `group`.
[[nodiscard]] std::optional<Value> SelectByIndex(Interpreter& in, const Loop& loop, const IndexPlan& plan,
                                                 const LoopElements& elements, Value* f,
                                                 std::uint64_t* group = nullptr);

// An index of the elements by the one node `key`, without those for which it has an error. Null: there is none now.
[[nodiscard]] std::shared_ptr<const ElementIndex> IndexByKey(Interpreter& in, const Loop& loop, NodeId key,
                                                             const std::vector<SlotId>& memo_slots,
                                                             const LoopElements& elements, Value* f);

}  // namespace kelpie::eval
