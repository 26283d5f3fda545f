#include "checker/eval/cache/element_index.h"

#include <algorithm>
#include <utility>

#include "checker/eval/expr/set_operations.h"

namespace kelpie::eval {

namespace {

using TestKind = ElementTest::Kind;

// A test of the context counts as a key that is TRUE for all elements.
bool HasColumn(const ElementTest& test) { return test.has_key() || test.kind == TestKind::kOfContext; }

// The value of one side of a test. Of a set it is a member with the type of all members, and unset if the set is empty.
// Nothing: the comparison may fail.
std::optional<Value> SideOfTest(Interpreter& in, const ElementTest& test, ElementTest::SetSide side, Value* f) {
  const NodeId id = side == ElementTest::SetSide::kKey ? test.key : test.wanted;
  Value value;
  if (test.set_side == side) {
    const LoopElements set(in, id, f);
    if (!set.is_listed()) return std::nullopt;
    if (set.size() == 0) return Value::Unset();
    value = set.is_range() ? set.SomeElement() : set.value().Least();
    if (!value.is_scalar() || (!set.is_range() && TypeSignature(value) != TypeSignature(set.value().Greatest())))
      return std::nullopt;
  } else {
    value = in.Finite(id, f);
  }
  return test.is_order && !value.is_integer() ? std::nullopt : std::optional(std::move(value));
}

std::uint64_t TypeOfSide(const Value& side) { return side.is_unset() ? kAnyType : TypeSignature(side); }

// Of the first test that compares integers. Nothing: no element reaches one.
std::optional<ElementIndex::Range> PassingRange(const Interpreter& in, const IndexPlan& plan,
                                                std::span<const Value> wanted) {
  const auto test = std::ranges::find_if(plan.tests, &ElementTest::is_sorting);
  const auto column = static_cast<std::size_t>(std::count_if(plan.tests.begin(), test, HasColumn));
  if (test == plan.tests.end() || column >= wanted.size() || !wanted[column].is_int()) return std::nullopt;
  const std::int64_t limit = wanted[column].as_int();
  if (limit == INT64_MIN || limit == INT64_MAX) return std::nullopt;
  const Node& node = in.node(test->node);
  const bool is_less = node.op == Opcode::kLess || node.op == Opcode::kLessEqual;
  const std::int64_t gap = (node.op == Opcode::kLess || node.op == Opcode::kGreater) == test->truth ? 1 : 0;
  ElementIndex::Range range{.count_max = in.options().cached_loop_min};
  if ((is_less == (test->key == node.a)) == test->truth) {
    range.greatest = limit - gap;
  } else {
    range.least = limit + gap;
  }
  return range;
}

std::shared_ptr<const ElementIndex> FollowIndex(Interpreter& in, const Loop& loop, const IndexPlan& plan,
                                                const LoopElements& elements, Value* f, bool drops_errors) {
  const Binder& binder = in.code().bound(in.node(loop.id))[loop.binder];
  const auto group_of = [&](ElementIndex& index, const Value& element) {
    in.Bind(binder, loop.slot, element, f);
    return index.GroupOf(in, plan, f, drops_errors);
  };
  try {
    return FollowTable<ElementIndex>(in, {.id = loop.id, .binder = loop.binder, .slot = loop.slot, .body = &plan.body},
                                     elements, f, {}, group_of);
  } catch (const EvalFailure&) {
    return nullptr;  // an element is no tuple, or a limit is reached
  }
}

}  // namespace

IndexPlan PlanOf(const Code& code, const Loop& loop, ElementTests tests) {
  const Binder& binder = code.bound(code.node(loop.id))[loop.binder];
  const std::vector<SlotId> element = SlotsOfElement(binder, loop.slot);
  IndexPlan plan{std::move(tests.all),
                 {.memo_slots = std::move(tests.memo_slots),
                  .bound = element,
                  .element = element,
                  .is_tuple = binder.is_tuple,
                  .can_be_indexed = true,
                  .catches_errors = true}};
  for (const ElementTest& test : plan.tests) {
    if (test.kind == TestKind::kOfElement) plan.body.parts.push_back(test.node);
    if (test.has_key()) plan.body.parts.push_back(test.key);
  }
  return plan;
}

std::optional<std::vector<Value>> FindWanted(Interpreter& in, const IndexPlan& plan, std::span<const ElementTest> tests,
                                             Value* f) {
  for (const SlotId slot : plan.body.memo_slots) f[slot] = Value::Unset();
  std::vector<Value> wanted;
  try {
    for (const ElementTest& test : tests) {
      if (test.kind == TestKind::kOfContext && in.Test(test.node, f) != test.truth) break;
      if (test.kind == TestKind::kSet && !LoopElements(in, test.node, f).is_listed()) return std::nullopt;
      if (!HasColumn(test)) continue;
      std::optional<Value> side =
          test.has_key() ? SideOfTest(in, test, ElementTest::SetSide::kWanted, f) : Value::Bool(true);
      if (!side) return std::nullopt;
      wanted.push_back(std::move(*side));
    }
  } catch (const EvalFailure&) {
    return std::nullopt;  // the loop meets the error if it gets that far
  }
  return wanted;
}

Value ElementIndex::GroupOf(Interpreter& in, const IndexPlan& plan, Value* f, bool drops_errors) {
  for (const SlotId slot : plan.body.memo_slots) f[slot] = Value::Unset();
  std::uint64_t group = 0;
  std::size_t key_count = 0;
  Value sort_key = Value::Unset();
  try {
    for (const ElementTest& test : plan.tests) {
      if (test.kind == TestKind::kOfElement && in.Test(test.node, f) != test.truth) return Value::Unset();
      if (!HasColumn(test)) continue;
      const std::optional<Value> key =
          test.has_key() ? SideOfTest(in, test, ElementTest::SetSide::kKey, f) : Value::Bool(true);
      if (!key) break;
      const std::uint64_t type = TypeOfSide(*key);
      if (key_count == columns_.size()) columns_.push_back({test.kind != TestKind::kComparison});
      Column& column = columns_[key_count++];
      if (!AreOfOneType(column.type, type)) break;
      if (column.type == kAnyType) column.type = type;
      if (test.is_sorting() && sort_key.is_unset()) sort_key = *key;
      if (column.is_grouping) group = MixHash(group, key->hash());
    }
  } catch (const EvalFailure& failure) {
    // These depend on where the loop is evaluated.
    if (failure.error.kind == ErrorKind::kDepth || WorkLimit::is_reached()) throw;
    if (drops_errors) return Value::Unset();
  }
  const Value number = Value::Int(static_cast<std::int64_t>(group));
  return sort_key.is_int() ? Value::Sequence({number, sort_key}) : number;
}

void ElementIndex::Add(const Value& row, const Value& value) {
  Group& group = groups_[(value.is_int() ? value : value.item(0)).Identity()];
  if (!value.is_int()) {
    if (group.sorted.empty()) group.unsorted = group.all;
    Value& rows = group.sorted[value.item(1).as_int()];
    rows = rows.is_set() ? rows.WithElement(row) : Value::SetFromSorted({row});
  } else if (!group.sorted.empty()) {
    group.unsorted = group.unsorted.WithElement(row);
  }
  group.all = group.all.WithElement(row);
}

void ElementIndex::Remove(const Value& row, const Value& value) {
  const auto found = groups_.find((value.is_int() ? value : value.item(0)).Identity());
  Group& group = found->second;
  if (group.all.size() == 1) return void(groups_.erase(found));
  group.all = group.all.WithoutElement(row);
  if (!value.is_int()) {
    const auto rows = group.sorted.find(value.item(1).as_int());
    rows->second = rows->second.WithoutElement(row);
    if (rows->second.size() == 0) group.sorted.erase(rows);
  } else if (!group.sorted.empty()) {
    group.unsorted = group.unsorted.WithoutElement(row);
  }
}

Value ElementIndex::Group::Within(const Range& range) const {
  if (sorted.empty()) return all;
  Value rows = unsorted;
  for (auto one = sorted.lower_bound(range.least); one != sorted.end() && one->first <= range.greatest; ++one) {
    if (rows.size() + one->second.size() > range.count_max) return all;
    rows = CombineComparable(Opcode::kUnion, rows, one->second);
  }
  return rows;
}

std::optional<Value> ElementIndex::Select(std::span<const Value> wanted, const Range* range) const {
  Value rows = Value::Unset();
  const auto add = [&](std::uint64_t group) {
    const auto found = groups_.find(group);
    if (found == groups_.end()) return;
    const Value more = range != nullptr ? found->second.Within(*range) : found->second.all;
    rows = rows.is_unset() ? more : CombineComparable(Opcode::kUnion, more, rows);
  };
  std::uint64_t group = 0;
  add(group);
  for (std::size_t i = 0; i < std::min(wanted.size(), columns_.size()); ++i) {
    if (!AreOfOneType(columns_[i].type, TypeOfSide(wanted[i]))) return std::nullopt;
    if (columns_[i].is_grouping) add(group = MixHash(group, wanted[i].hash()));
  }
  if (origin() == 0 && rows.is_set()) return rows;
  ValueBuilder elements(rows.size());
  for (const Value& row : rows.items()) elements.Add(Value::Int(row.as_int() - origin()));
  return elements.TakeSet();
}

Loop LoopOf(const Interpreter& in, NodeId id, SlotId variable) {
  const std::span<const Binder> binders = in.code().bound(in.node(id));
  const auto binder =
      std::ranges::find_if(binders, [&](const Binder& one) { return std::ranges::count(one.slots, variable) > 0; });
  return {id, static_cast<std::uint32_t>(binder - binders.begin()),
          static_cast<std::uint32_t>(std::ranges::find(binder->slots, variable) - binder->slots.begin())};
}

std::optional<Value> SelectByIndex(Interpreter& in, const Loop& loop, const IndexPlan& plan,
                                   const LoopElements& elements, Value* f, std::uint64_t* group) {
  const std::optional<std::vector<Value>> wanted = FindWanted(in, plan, plan.tests, f);
  const auto index = wanted ? FollowIndex(in, loop, plan, elements, f, false) : nullptr;
  if (!index) return std::nullopt;
  auto side = wanted->begin();
  for (auto test = plan.tests.begin(); group != nullptr && side != wanted->end(); ++test) {
    if (test->kind == TestKind::kEquality) *group = MixIntoKey(*group, *side);
    if (HasColumn(*test)) ++side;
  }
  const std::optional<ElementIndex::Range> range = PassingRange(in, plan, *wanted);
  return index->Select(*wanted, range ? &*range : nullptr);
}

std::shared_ptr<const ElementIndex> IndexByKey(Interpreter& in, const Loop& loop, NodeId key,
                                               const std::vector<SlotId>& memo_slots, const LoopElements& elements,
                                               Value* f) {
  // The index by a key may need one by a part of that key, but never itself.
  const auto [place, is_new] =
      in.loops().plans().try_emplace({in.now().compiled, loop.id, loop.binder, loop.slot, key});
  if (is_new) place->second = PlanOf(in.code(), loop, {{{TestKind::kEquality, key, true, key}}, memo_slots});
  return FollowIndex(in, loop, place->second, elements, f, true);
}

}  // namespace kelpie::eval
