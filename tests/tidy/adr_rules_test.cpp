// Tables of decisions must name what exists; every kind of dangling name is found.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/tidy/rules.h"
#include "tests/tidy/sample.h"

namespace kelpie::tidy::adr_rules_test {
namespace {

using testing::HasSubstr;

class AdrRulesTest : public testing::Test {
 protected:
  AdrRulesTest() {
    sample_.Write(
        "tla/specs/Stock.tla",
        "---- MODULE Stock ----\nNever(x) == x > 0\nMaybe == TRUE\nPerhaps == TRUE\nNoDebt == stock >= 0\n====\n");
    sample_.Write("tla/specs/Stock.cfg", "INVARIANT NoDebt\n");
    sample_.Write("tla/specs/StockBroken_Debt.cfg", "INVARIANTS NoDebt Never \\* Maybe\n(* Perhaps *)\n");
    sample_.Write("tla/specs/StockBroken_Never.cfg", "INVARIANTS NoDebt Never\n");
    sample_.Write("tests/testdata/tlc_counts.json",
                  "{\"config\": \"tla/specs/Stock.cfg\", \"violated\": null}\n"
                  "{\"config\": \"tla/specs/StockBroken_Debt.cfg\", \"violated\": \"NoDebt\"}\n"
                  "{\"config\": \"tla/specs/StockBroken_Never.cfg\", \"violated\": \"Never\"}\n");
    sample_.Write("tests/checker/CMakeLists.txt", "kelpie_test(stock_specs_test SOURCES stock_test.cpp)\n");
    sample_.Write("tests/checker/stock_test.cpp", "TEST(StockTest, NoDebtHolds) {}\nTEST_F(Fixture, Other) {}\n");
  }
  std::string Row(const std::string& row,
                  const std::string& header = "| guarantee | spec | invariant or property | configuration | test |") {
    sample_.Write("docs/adr/001-stock.md", "# Stock\n\n" + header + "\n|---|---|---|---|---|\n" + row + "\n");
    return ToText(CheckAdrs(sample_.Read()));
  }
  Sample sample_;
};

TEST_F(AdrRulesTest, WhatExistsPasses) {
  EXPECT_EQ(Row("| no debt | `Stock.tla` | `NoDebt` | `Stock.cfg`, `StockBroken_Debt.cfg` | `StockTest.NoDebtHolds` |"),
            "");
  EXPECT_EQ(Row("| no debt | Stock | NoDebt | Stock.cfg | tests/checker/stock_test.cpp |"), "");
  EXPECT_EQ(Row("| no debt | Stock | NoDebt, Never | StockBroken_Debt.cfg | stock_specs_test |"), "");
  EXPECT_EQ(Row("| no debt | Stock | NoDebt | Stock.cfg | `checker/stock_test.cpp` (`NoDebtHolds`) |"), "");
}
TEST_F(AdrRulesTest, Spec) {
  EXPECT_THAT(Row("| no debt | `Stack` | `NoDebt` | `Stock.cfg` | `stock_test.cpp` |"),
              HasSubstr(":5: the spec `Stack` does not exist"));
}
TEST_F(AdrRulesTest, Invariant) {
  EXPECT_THAT(Row("| no debt | `Stock` | `NoDept` | `Stock.cfg` | `stock_test.cpp` |"),
              HasSubstr("defines the invariant or property `NoDept`"));
}
TEST_F(AdrRulesTest, InvariantThatTheConfigurationLeavesOut) {
  EXPECT_THAT(Row("| no debt | `Stock` | `Never` | `Stock.cfg` | `stock_test.cpp` |"),
              HasSubstr("`tla/specs/Stock.cfg` does not list `Never`"));
}
TEST_F(AdrRulesTest, Configuration) {
  EXPECT_THAT(Row("| no debt | `Stock` | `NoDebt` | `Other.cfg` | `stock_test.cpp` |"),
              HasSubstr("the configuration `Other.cfg`"));
}
TEST_F(AdrRulesTest, Test) {
  for (const char* name : {"StockTest.Missing", "missing_test.cpp", "tests/checker/missing_test.cpp", "missing_test",
                           "Fixture.NoDebtHolds"}) {
    EXPECT_THAT(Row(std::string("| no debt | `Stock` | `NoDebt` | `Stock.cfg` | `") + name + "` |"),
                HasSubstr("does not exist"))
        << name;
  }
}
TEST_F(AdrRulesTest, WhatStandsInACommentIsNotListed) {
  for (const char* name : {"Maybe", "Perhaps"}) {
    EXPECT_THAT(Row(std::string("| no debt | `Stock` | `") + name + "` | `StockBroken_Debt.cfg` | `stock_test.cpp` |"),
                HasSubstr(std::string("does not list `") + name + "`"));
  }
}
TEST_F(AdrRulesTest, OneConfigurationThatListsItIsNotEnough) {
  EXPECT_THAT(Row("| no debt | Stock | Never | Stock.cfg, StockBroken_Debt.cfg | stock_test.cpp |"),
              HasSubstr("`tla/specs/Stock.cfg` does not list `Never`"));
}
TEST_F(AdrRulesTest, AConfigurationIsATestWhereItViolatesTheGuarantee) {
  const std::string row = "| no debt | `Stock` | `NoDebt` | `Stock.cfg` | tla/specs/";
  EXPECT_EQ(Row(row + "StockBroken_Debt.cfg |"), "");
  EXPECT_THAT(Row(row + "StockBroken_Never.cfg |"), HasSubstr("no broken configuration that violates this guarantee"));
  EXPECT_THAT(Row(row + "Stock.cfg |"), HasSubstr("no broken configuration that violates this guarantee"));
  EXPECT_THAT(Row(row + "StockBroken_None.cfg |"), HasSubstr("does not exist"));
}
TEST_F(AdrRulesTest, WhatIsPromisedWasDecided) {
  const std::string row = "| no debt | `Stock` | `NoDebt` | `Stock.cfg` | `stock_test.cpp` |";
  sample_.Write("tla/specs/Stock_Large.cfg", "INVARIANTS\n  TypeOK\n  NoDebt\n  Maybe\n");
  EXPECT_EQ(Row(row), "tla/specs/Stock_Large.cfg:4: no decision in docs/adr has a row for `Maybe`\n");
}
TEST_F(AdrRulesTest, EmptyCell) {
  EXPECT_THAT(Row("| no debt | `Stock` | `NoDebt` | `Stock.cfg` |  |"), HasSubstr("a cell is empty"));
}
TEST_F(AdrRulesTest, ColumnsAndCells) {
  EXPECT_THAT(Row("| no debt | `Stock` |"), HasSubstr("another number of cells"));
  EXPECT_THAT(Row("| a | b | c | d | e |", "| guarantee | spec | who | when | why |"), HasSubstr("needs the columns"));
}
TEST_F(AdrRulesTest, OtherTablesAreFreeAndNoGuarantee) {
  EXPECT_THAT(Row("| a | b | c | d | e |", "| option | for | against | cost | taken |"),
              HasSubstr("docs/adr/001-stock.md: has no row in a table of guarantees"));
}

}  // namespace
}  // namespace kelpie::tidy::adr_rules_test
