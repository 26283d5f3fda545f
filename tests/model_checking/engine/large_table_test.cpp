// Tables that grow where they lie, in memory and in files, and numbers that several jobs put into a larger table.
#include "checker/explore/store/large_table.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <thread>
#include <vector>

#include "checker/explore/store/number_table.h"
#include "checker/value/value.h"

namespace kelpie::explore::large_table_test {
namespace {

constexpr std::size_t kCount = 3'000'000;  // 24 MB: beyond what malloc gives

void Fill(LargeTable<std::uint64_t>& table, std::size_t count) {
  for (std::uint64_t i = table.size(); i < count; ++i) table.push_back(i * 3 + 1);
}

bool IsFilled(const LargeTable<std::uint64_t>& table) {
  for (std::uint64_t i = 0; i < table.size(); ++i) {
    if (table[i] != i * 3 + 1) return false;
  }
  return true;
}

TEST(LargeTableTest, KeepsWhatItHasAndAddsZeros) {
  LargeTable<std::uint64_t> table;
  Fill(table, kCount);
  EXPECT_TRUE(IsFilled(table));
  table.resize(kCount * 2);
  for (std::size_t i = kCount; i < kCount * 2; ++i) ASSERT_EQ(table[i], 0U);
}

TEST(LargeTableTest, ValuesAreDestroyedWithTheTable) {
  const eval::Value value = eval::Value::Sequence({eval::Value::Int(1), eval::Value::Int(2)});
  {
    LargeTable<eval::Value> table;
    for (std::size_t i = 0; i < 400'000; ++i) table.push_back(value);
    EXPECT_FALSE(value.is_sole_owner());
  }
  EXPECT_TRUE(value.is_sole_owner());
}

TEST(LargeTableTest, GoesOnInFiles) {
  LargeMemory memory;
  LargeTable<std::uint64_t> table(&memory);
  Fill(table, kCount / 4);
  memory.MoveToFiles(std::filesystem::temp_directory_path().string());
  table.Move();
  EXPECT_EQ(memory.file_bytes(), table.bytes());
  Fill(table, kCount);
  EXPECT_TRUE(IsFilled(table));
  EXPECT_EQ(memory.file_bytes(), table.bytes());
}

TEST(LargeTableTest, WhatCannotMoveStays) {
  LargeMemory memory;
  LargeTable<std::uint64_t> table(&memory);
  Fill(table, kCount / 4);
  memory.MoveToFiles("/proc");
  EXPECT_THROW(table.Move(), SpillFailure);
  EXPECT_TRUE(IsFilled(table));
  EXPECT_EQ(memory.file_bytes(), 0U);
}

void RunInThreads(std::size_t count, const std::function<void(std::size_t)>& job) {
  std::vector<std::thread> threads;
  for (std::size_t i = 0; i < count; ++i) threads.emplace_back(job, i);
  for (std::thread& thread : threads) thread.join();
}

// Tags crowd at the end of the table, so that numbers stand far behind their places, and at its beginning.
std::uint32_t CrowdedTag(std::uint32_t i) { return i % 3 == 0 ? UINT32_MAX - i % 50 : i * 2'654'435'761U; }

TEST(NumberTableTest, SeveralJobsMakeTheSameRoomAsOne) {
  constexpr std::uint32_t kNumbers = 1'200;
  constexpr std::size_t kRoom = std::size_t{1} << 17;
  for (const std::size_t jobs : {1U, 2U, 3U, 7U}) {
    NumberTable numbers;
    numbers.Reserve(kRoom);
    for (std::uint32_t i = 0; i < kNumbers; ++i) {
      std::size_t end = 0;
      const auto is_it = [&](std::uint32_t number) { return number == i; };
      ASSERT_EQ(numbers.Find(CrowdedTag(i), is_it, &end), NumberTable::kNone);
      (void)numbers.Add(end, CrowdedTag(i), is_it, i);
    }
    numbers.Reserve(kRoom * 3, RunInThreads, jobs);
    for (std::uint32_t i = 0; i < kNumbers; ++i)
      ASSERT_EQ(numbers.Find(CrowdedTag(i), [&](std::uint32_t number) { return number == i; }), i) << jobs;
    EXPECT_EQ(numbers.Find(CrowdedTag(0), [](std::uint32_t) { return false; }), NumberTable::kNone);
  }
}

}  // namespace
}  // namespace kelpie::explore::large_table_test
