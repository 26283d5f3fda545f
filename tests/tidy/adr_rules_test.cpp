// A design record that names no specification, or a wrong one, is found.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/tidy/rules.h"
#include "tests/tidy/sample.h"

namespace kelpie::tidy::adr_rules_test {
namespace {

using testing::ContainsRegex;

std::string FindingsFor(const std::string& row) {
  Sample sample;
  sample.Write("tla/specs/Stock.tla", "---- MODULE Stock ----\nNever(x) == x > 0\nNoDebt == stock >= 0\n====\n");
  sample.Write("docs/adr/001-stock.md", "# Stock\n\n| guarantee | spec | invariant |\n|---|---|---|\n" + row + "\n");
  return ToText(CheckAdrs(sample.Read()));
}

TEST(AdrRulesTest, WhatExistsPasses) {
  EXPECT_EQ(FindingsFor("| no debt | `Stock.tla` | `NoDebt` |"), "");
  EXPECT_EQ(FindingsFor("| no debt | Stock | NoDebt, Never |"), "");
  EXPECT_EQ(FindingsFor("| a tool | - | - |"), "");
}

TEST(AdrRulesTest, WhatIsMissingIsFound) {
  EXPECT_THAT(FindingsFor("| no debt | Stack | - |"), ContainsRegex("stock.md:5: .*`Stack`"));
  EXPECT_THAT(FindingsFor("| no debt | Stock | Debt |"), ContainsRegex("stock.md:5: .*`Debt`"));
  EXPECT_THAT(FindingsFor("| no debt |  | - |"), ContainsRegex("stock.md:5: "));
  EXPECT_THAT(FindingsFor(""), ContainsRegex("stock.md: "));
}

}  // namespace
}  // namespace kelpie::tidy::adr_rules_test
