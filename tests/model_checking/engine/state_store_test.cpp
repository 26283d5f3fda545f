// Values and states have one number each, however they are looked for; equal values become one object, and so do
// their parts.
#include "checker/explore/store/state_store.h"

#include <gtest/gtest.h>

#include <array>
#include <atomic>
#include <functional>
#include <thread>

#include "checker/value/value_order.h"

namespace kelpie::explore::state_store_test {
namespace {

using eval::State;
using eval::Value;

Value Pair(std::int64_t a, std::int64_t b) { return Value::Sequence({Value::Int(a), Value::Int(b)}); }
Value Nested(std::int64_t a) { return Value::Sequence({Pair(a, 1), *eval::MakeSet({Pair(2, 3), Pair(a, 1)})}); }

TEST(ValueTableTest, EqualValuesHaveOneNumberAndOneObject) {
  ValueTable table(1, true);
  const std::uint32_t number = table.Intern(Nested(1));
  EXPECT_EQ(table.Intern(Nested(1)), number);
  EXPECT_EQ(table.Find(Nested(1)), number);
  EXPECT_EQ(table.Find(Nested(2)), std::nullopt);
  EXPECT_NE(table.Intern(Nested(2)), number);
  EXPECT_EQ(table.size(), 2U);
}

TEST(ValueTableTest, PartsAreOneObjectToo) {
  ValueTable table(1, true);
  const Value a = table.value(table.Intern(Nested(1)));
  const Value b = table.value(table.Intern(Value::Sequence({Pair(2, 3), Pair(7, 7)})));
  EXPECT_TRUE(a.items()[0].is_same_object(a.items()[1].items()[0]));
  EXPECT_TRUE(a.items()[1].items()[1].is_same_object(b.items()[0]));
}

TEST(ValueTableTest, ScalarsOfAllSizes) {
  ValueTable table(1, true);
  std::vector<Value> scalars = {Value::Bool(false), Value::Bool(true), Value::String("a"), Value::ModelValue("a")};
  for (const std::int64_t i : {0L, 1L, -1L, 8'191L, 8'192L, 20'000L, -20'000L, INT64_MAX, INT64_MIN}) {
    scalars.push_back(Value::Int(i));
  }
  for (const Value& value : scalars) EXPECT_EQ(table.Find(value), std::nullopt) << eval::ToString(value);
  std::vector<std::uint32_t> numbers;
  for (const Value& value : scalars) numbers.push_back(table.Intern(value));
  for (std::size_t i = 0; i < scalars.size(); ++i) {
    EXPECT_EQ(table.Find(scalars[i]), numbers[i]) << eval::ToString(scalars[i]);
    EXPECT_EQ(numbers[i], i);
  }
}

// An object knows the number that one table gave it; another table must not believe it.
TEST(ValueTableTest, TablesDoNotTakeOneAnothersNumbers) {
  ValueTable first(1, true);
  ValueTable second(1, true);
  (void)second.Intern(Pair(0, 0));
  const Value value = Nested(4);
  EXPECT_EQ(first.Intern(value), 0U);
  EXPECT_EQ(second.Find(value), std::nullopt);
  EXPECT_EQ(second.Intern(value), 1U);
  EXPECT_EQ(first.Find(value), 0U);
  EXPECT_EQ(second.Find(value), 1U);
}

TEST(ValueTableTest, AChangedValueHasAnotherNumber) {
  ValueTable table(1, true);
  Value value = Pair(1, 2);
  const std::uint32_t before = table.Intern(value);
  const Value changed = value.WithItem(0, Value::Int(9));
  EXPECT_NE(table.Intern(changed), before);
  Value own = Pair(5, 5);
  ASSERT_TRUE(own.is_sole_owner());
  own.ReplaceItem(1, Value::Int(2));
  own.ReplaceItem(0, Value::Int(1));
  EXPECT_EQ(table.Intern(own), before);
}

TEST(StateStoreTest, FindsWhatWasAdded) {
  StateStore store(2);
  StateStore::Probe probe;
  const State first = {Value::Int(1), Nested(1)};
  ASSERT_FALSE(store.Find(probe, first, kNoParent, nullptr));
  store.Add(probe, first, kNoParent, 1);
  State second = store.state(0);
  second[0] = Value::Int(2);
  ASSERT_FALSE(store.Find(probe, second, 0, &first));
  EXPECT_EQ(probe.row[0], kNoNumber);
  std::vector<std::uint32_t> first_row;
  store.LoadRow(0, first_row);
  EXPECT_EQ(probe.row[1], first_row[1]);
  store.Add(probe, second, 0, 2);
  EXPECT_EQ(store.size(), 2U);
  EXPECT_TRUE(store.Find(probe, {Value::Int(2), Nested(1)}, kNoParent, nullptr));
  EXPECT_EQ(probe.found, 1U);
  EXPECT_EQ(store.parent(1), 0U);
  std::vector<std::uint32_t> row = probe.row;
  EXPECT_TRUE(store.FindChanged(probe, 0, std::array{ColumnWrite{0, row[0]}, ColumnWrite{1, row[1]}}, TagOf(SumOf(row))));
  EXPECT_EQ(probe.found, 1U);
  std::swap(row[0], row[1]);
  EXPECT_FALSE(store.FindChanged(probe, 0, std::array{ColumnWrite{0, row[0]}, ColumnWrite{1, row[1]}}, TagOf(SumOf(row))));
}

TEST(StateStoreTest, EqualValuesBecomeTheStoresObjects) {
  StateStore store(1);
  StateStore::Probe probe;
  ASSERT_TRUE(store.Put(probe, {Nested(3)}, nullptr, kNoParent, nullptr, 1));
  State again = {Nested(3)};
  EXPECT_FALSE(again[0].is_same_object(store.state(0)[0]));
  EXPECT_TRUE(store.FindShared(probe, again, kNoParent, nullptr));
  EXPECT_TRUE(again[0].is_same_object(store.state(0)[0]));
}

TEST(StateStoreTest, KeysAreFoundByKeysAlone) {
  StateStore store(1, 1, 1);
  StateStore::Probe probe;
  const State key = {Value::String("one")};
  ASSERT_TRUE(store.Put(probe, {Value::Int(1)}, &key, kNoParent, nullptr, 1));
  EXPECT_FALSE(store.Put(probe, {Value::Int(2)}, &key, kNoParent, nullptr, 1));
  EXPECT_EQ(probe.found, 0U);
  EXPECT_EQ(store.size(), 1U);
  // What was kept is known by itself as well, and the value alone is no state.
  EXPECT_TRUE(store.Find(probe, {Value::Int(1)}, kNoParent, nullptr));
  EXPECT_EQ(probe.found, 0U);
  EXPECT_FALSE(store.Find(probe, {Value::Int(2)}, kNoParent, nullptr));
}

// A VIEW may read how far the exploration is.
TEST(StateStoreTest, AStateMayHaveTwoKeys) {
  StateStore store(1, 1, 1);
  StateStore::Probe probe;
  for (const std::int64_t level : {1, 2}) {
    const State key = {Value::Int(level)};
    ASSERT_TRUE(store.Put(probe, {Value::String("same")}, &key, kNoParent, nullptr, 1));
    EXPECT_FALSE(store.Put(probe, {Value::String("same")}, &key, kNoParent, nullptr, 1));
  }
  EXPECT_EQ(store.size(), 2U);
}

// What several threads find at the same time waits once, with the state that it was found from first.
TEST(WaitingRowsTest, OneOfAllThatFindAStateIsFirst) {
  constexpr std::uint32_t kThreads = 4;
  constexpr std::uint32_t kRows = 2'000;
  WaitingRows waiting(2, 1);
  const auto row_of = [](std::uint32_t i) { return std::array{i, i % 7}; };
  for (int round = 0; round < 2; ++round) {
    waiting.Clear();
    waiting.MakeRoom(std::size_t{kThreads} * kRows, {}, kThreads);
    EXPECT_EQ(waiting.Find(row_of(5), TagOf(SumOf(row_of(5)))), WaitingRows::kNone);
    std::vector<std::uint32_t> places[kThreads];
    std::vector<std::thread> threads;
    for (std::uint32_t t = 0; t < kThreads; ++t) {
      threads.emplace_back([&, t] {
        for (std::uint32_t i = 0; i < kRows; ++i) places[t].push_back(waiting.Add(row_of(i), std::array{i + 1}, t));
      });
    }
    for (std::thread& thread : threads) thread.join();
    for (std::uint32_t i = 0; i < kRows; ++i) {
      const std::uint32_t place = waiting.Find(row_of(i), TagOf(SumOf(row_of(i))));
      for (const auto& of_thread : places) ASSERT_EQ(of_thread[i], place);
      EXPECT_EQ(waiting.row(place)[0], i);
      EXPECT_EQ(waiting.row(place)[2], i + 1);
      EXPECT_EQ(places[waiting.from(place)][i], place);
    }
  }
}

TEST(WaitingRowsTest, WhoFindsNoRoomIsTold) {
  WaitingRows waiting(1, 1);
  waiting.MakeRoom(2, {}, 1);
  (void)waiting.Add(std::array{1U}, std::array{1U}, 0);
  (void)waiting.Add(std::array{2U}, std::array{2U}, 0);
  EXPECT_THROW((void)waiting.Add(std::array{3U}, std::array{3U}, 0), NoRoom);
  waiting.MakeRoom(1, {}, 1);
  EXPECT_EQ(waiting.row(waiting.Add(std::array{3U}, std::array{3U}, 0))[0], 3U);
  EXPECT_EQ(waiting.row(waiting.Find(std::array{1U}, TagOf(SumOf(std::array{1U}))))[1], 1U);
}

TEST(StateStoreTest, ManyStatesAreFoundAgain) {
  StateStore store(2);
  StateStore::Probe probe;
  for (std::int64_t i = 0; i < 20'000; ++i) {
    ASSERT_TRUE(store.Put(probe, {Value::Int(i), Pair(i % 100, i)}, nullptr, kNoParent, nullptr, 1));
  }
  for (std::int64_t i = 0; i < 20'000; ++i) {
    ASSERT_TRUE(store.Find(probe, {Value::Int(i), Pair(i % 100, i)}, kNoParent, nullptr));
    ASSERT_EQ(probe.found, static_cast<std::uint32_t>(i));
  }
}

// A value that is collected may live on with others, as itself or as a part: its number means another one by then.
TEST(ValueTableTest, WhatNobodyNeedsIsGone) {
  ValueTable table(1, true);
  std::vector<bool> is_needed;
  for (std::int64_t i = 0; i < 3'000; ++i) {
    (void)table.Intern(i % 3 == 0 ? Value::Int(i) : Nested(i));
    is_needed.push_back(i % 5 == 0);
  }
  const Value held = table.value(1);
  const Value kept = table.value(5);
  const std::size_t bytes = table.memory_bytes();
  EXPECT_EQ(table.Collect(is_needed), 2'400U);
  EXPECT_EQ(table.size(), 600U);
  EXPECT_LT(table.memory_bytes(), bytes * 3 / 4);
  EXPECT_EQ(table.Find(held), std::nullopt);
  EXPECT_EQ(table.Find(Value::Int(3)), std::nullopt);
  // The freed numbers first, then new ones.
  std::vector<bool> is_taken = is_needed;
  for (std::int64_t i = 3'000; i < 5'400; ++i) {
    const std::uint32_t number = table.Intern(Nested(i));
    ASSERT_LT(number, 3'000U);
    ASSERT_FALSE(is_taken[number]);
    is_taken[number] = true;
  }
  EXPECT_EQ(table.Intern(Value::Sequence({held, held})), 3'000U);
  EXPECT_EQ(table.Find(held), std::nullopt);
  EXPECT_EQ(table.Intern(held), 3'001U);
  for (std::int64_t i = 0; i < 3'000; i += 5) {
    ASSERT_EQ(table.Find(i % 3 == 0 ? Value::Int(i) : Nested(i)), static_cast<std::uint32_t>(i));
  }
  // Equal parts are one object still.
  const Value again = table.value(table.Intern(Value::Sequence({Pair(5, 1), Pair(2, 3), Pair(6, 1)})));
  EXPECT_TRUE(again.items()[0].is_same_object(kept.items()[0]));
  EXPECT_TRUE(again.items()[1].is_same_object(held.items()[1].items()[1]));
}

// Threads go on with the numbers of what is gone.
TEST(StateStoreTest, SeveralThreadsGoOnAfterACollection) {
  constexpr std::size_t kThreads = 4;
  constexpr std::int64_t kStates = 1'000;
  StateStore store(2, kThreads);
  std::uint32_t count = 0;
  for (std::int64_t round = 0; round < 6; ++round) {
    const auto make = [round](std::int64_t i) { return State{Value::Int(round), Nested(round * kStates + i)}; };
    store.BeginWork(kStates * 4);
    const auto find_all = [&](std::size_t t) {
      StateStore::Probe probe;
      probe.thread = t;
      try {
        for (std::int64_t i = 0; i < kStates; ++i) {
          // Most of what is found is not kept, and all threads find the same.
          State state = make(i);
          if (!store.FindShared(probe, state, kNoParent, nullptr, true) && i % 4 == 0) store.Add(probe, state, kNoParent, 1);
        }
      } catch (const NoRoom&) {
        EXPECT_EQ(round, 0);  // the second column overflows once
      }
    };
    do {
      std::vector<std::thread> threads;
      for (std::size_t t = 0; t < kThreads; ++t) threads.emplace_back(find_all, t);
      for (std::thread& thread : threads) thread.join();
    } while (store.coder().WidenColumns());
    store.EndWork();
    StateStore::Probe probe;
    for (std::int64_t i = 0; i < kStates; i += 4) {
      ASSERT_TRUE(store.Find(probe, make(i), kNoParent, nullptr));
      ASSERT_EQ(store.Number(probe.found, kNoParent, 1), std::pair(true, count++));
    }
    EXPECT_EQ(store.Collect(store.NeededValues()), static_cast<std::size_t>(kStates * 3 / 4));
    EXPECT_EQ(store.value_count(), static_cast<std::size_t>((round + 1) * (kStates / 4 + 1)));
    for (std::uint32_t i = 0; i < count; ++i) {
      const std::int64_t of_round = i / (kStates / 4);
      const Value nested = Nested(of_round * kStates + i % (kStates / 4) * 4);
      ASSERT_TRUE(eval::SameState(store.state(i), {Value::Int(of_round), nested}));
      ASSERT_TRUE(store.Find(probe, {Value::Int(of_round), nested}, kNoParent, nullptr));
      ASSERT_EQ(store.NumberAt(probe.found), i);
    }
  }
}

// Four threads find the same 3,000 states, each in another order, and are told again when there was no room. Numbers
// follow the order in which they are asked for, whoever was first.
void AddByThreads(std::size_t width, const std::function<State(std::int64_t)>& make) {
  constexpr std::size_t kThreads = 4;
  constexpr std::int64_t kStates = 3'000;
  StateStore store(width, kThreads);
  std::vector<std::uint32_t> found[kThreads];
  std::atomic<bool> is_full = true;
  std::size_t rounds = 0;
  for (std::size_t room = 16; is_full; room *= 4, ++rounds) {
    is_full = false;
    store.BeginWork(room);
    std::vector<std::thread> threads;
    for (std::size_t t = 0; t < kThreads; ++t) {
      threads.emplace_back([&, t] {
        StateStore::Probe probe;
        probe.thread = t;
        found[t].assign(kStates, kNoParent);
        try {
          for (std::int64_t k = 0; k < kStates; ++k) {
            const std::int64_t i = (k * (t % 2 == 0 ? 7 : 11) + static_cast<std::int64_t>(t) * 500) % kStates;
            State state = make(i);
            if (!store.FindShared(probe, state, kNoParent, nullptr, width > 1)) store.Add(probe, state, kNoParent, 1);
            found[t][i] = probe.found;
          }
        } catch (const NoRoom&) {
          is_full = true;
        }
      });
    }
    for (std::thread& thread : threads) thread.join();
    store.EndWork();
  }
  EXPECT_GT(rounds, 1U);
  EXPECT_EQ(store.size(), 0U);
  const auto number_of = [](std::int64_t i) { return static_cast<std::uint32_t>(kStates - 1 - i); };
  for (std::int64_t i = kStates; i-- > 0;) {
    EXPECT_FALSE(store.is_numbered(found[0][i]));
    for (std::size_t t = 0; t < kThreads; ++t) {
      ASSERT_EQ(store.Number(found[t][i], kNoParent, 1), std::pair(t == 0, number_of(i)));
    }
  }
  ASSERT_EQ(store.size(), static_cast<std::size_t>(kStates));
  StateStore::Probe probe;
  for (std::int64_t i = 0; i < kStates; ++i) {
    ASSERT_TRUE(store.Find(probe, make(i), kNoParent, nullptr));
    ASSERT_EQ(store.NumberAt(probe.found), number_of(i));
    ASSERT_TRUE(eval::SameState(store.state(number_of(i)), make(i)));
  }
  EXPECT_FALSE(store.Find(probe, make(kStates), kNoParent, nullptr));
}

TEST(StateStoreTest, SeveralThreadsAddTheSameStates) {
  AddByThreads(2, [](std::int64_t i) { return State{Value::Int(i), Nested(i % 200)}; });
}

TEST(StateStoreTest, SeveralThreadsAddTheSameStatesOfOneVariable) {
  AddByThreads(1, [](std::int64_t i) { return State{Pair(i, i % 7)}; });
}

}  // namespace
}  // namespace kelpie::explore::state_store_test
