// What the tables of guards mean.
#include "tests/reference_system/guards/guard_table.h"

#include <gtest/gtest.h>

#include <fstream>

namespace kelpie::guards::guard_table_test {
namespace {

TEST(GuardTableTest, WhatDecidesAStepIsAGuardUnlessItStandsForTheWorld) {
  EXPECT_TRUE((Row{.condition = "m F: a", .takes = "RequestWrite", .verdict = "allowed"}.is_guard()));
  EXPECT_FALSE((Row{.condition = "m F: a", .verdict = "refused"}.is_guard()));
  EXPECT_FALSE((Row{.condition = "m F: a", .takes = "RequestWrite", .verdict = "model"}.is_guard()));
}

TEST(GuardTableTest, WhatIsWrittenIsRead) {
  const std::string path = ::testing::TempDir() + "guard_table.tsv";
  WriteRows(path, {{"m F: a", "RequestWrite", "refused", 2, 40, true, "Lease, check 3"}, {.condition = "m F: b"}});
  const Rows rows = ReadRows(path);
  ASSERT_EQ(rows.size(), 2U);
  const Row* guard = Find(rows, "m F: a");
  ASSERT_NE(guard, nullptr);
  EXPECT_EQ(guard->takes, "RequestWrite");
  EXPECT_EQ(guard->verdict, "refused");
  EXPECT_EQ(guard->seed, 2U);
  EXPECT_EQ(guard->from, 40U);
  EXPECT_TRUE(guard->is_alone);
  EXPECT_EQ(guard->reason, "Lease, check 3");
  EXPECT_FALSE(rows[1].decides_step());
  EXPECT_EQ(Find(rows, "m F: c"), nullptr);
  EXPECT_TRUE(ReadRows(path + ".not").empty());
}

}  // namespace
}  // namespace kelpie::guards::guard_table_test
