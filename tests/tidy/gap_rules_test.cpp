// A row about a gap must name what exists, and every planted bug has a row.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/tidy/rules.h"
#include "tests/tidy/sample.h"

namespace kelpie::tidy::gap_rules_test {
namespace {

using testing::HasSubstr;
using testing::Not;

class GapRulesTest : public testing::Test {
 protected:
  GapRulesTest() {
    sample_.Write("tla/specs/Stock.tla", "---- MODULE Stock ----\nNoDebt == stock >= 0\n====\n");
    sample_.Write("impl/machines/bugs.def", "KELPIE_BUG(blind_sale, Stock, \"sells what is not there\",\n");
    sample_.Write("impl/machines/stock.h", "#pragma once\n");
  }
  // The other rows are open.
  std::string FirstRow(const std::string& row) {
    std::string page =
        "| number | gap | closed by | spec | invariant or property | planted bug |\n|---|---|---|---|---|---|\n" + row;
    for (int number = 2; number <= 17; ++number)
      page += "| " + std::to_string(number) + " | a gap | open | Stock | NoDebt | none |\n";
    sample_.Write("docs/reference-system/README.md", page);
    return ToText(CheckGaps(sample_.Read()));
  }
  Sample sample_;
};

TEST_F(GapRulesTest, WhatExistsPasses) {
  EXPECT_EQ(FirstRow("| 1 | debts | impl/machines/stock.h | Stock | NoDebt | blind_sale |\n"), "");
}
TEST_F(GapRulesTest, DanglingNames) {
  EXPECT_THAT(FirstRow("| 1 | debts | impl/machines/stack.h | Stock | NoDebt | blind_sale |\n"),
              HasSubstr(":3: impl/machines/stack.h does not exist"));
  EXPECT_THAT(FirstRow("| 1 | debts | impl/machines/stock.h | Stack | NoDebt | blind_sale |\n"),
              HasSubstr("the spec `Stack` does not exist"));
  EXPECT_THAT(FirstRow("| 1 | debts | impl/machines/stock.h | Stock | NoDept | blind_sale |\n"),
              HasSubstr("Stock defines no `NoDept`"));
  EXPECT_THAT(FirstRow("| 1 | debts | impl/machines/stock.h | Stock | NoDebt | blind_sales |\n"),
              HasSubstr("no bug `blind_sales` is planted"));
}
TEST_F(GapRulesTest, ABugWithoutARowAndARowWithoutABug) {
  EXPECT_THAT(FirstRow("| 1 | debts | open | Stock | NoDebt | none |\n"),
              HasSubstr("no row names the planted bug `blind_sale`"));
  EXPECT_THAT(FirstRow("| 1 | debts | impl/machines/stock.h | Stock | NoDebt | none |\n"),
              HasSubstr("no bug `none` is planted"));
  EXPECT_THAT(FirstRow("| 1 | debts | open | Stock | NoDebt | blind_sale |\n"),
              HasSubstr("an open gap has no planted bug"));
}
TEST_F(GapRulesTest, EveryGapHasOneRow) {
  EXPECT_THAT(FirstRow(""), HasSubstr("has no row 1"));
  EXPECT_THAT(FirstRow("| 2 | debts | impl/machines/stock.h | Stock | NoDebt | blind_sale |\n"),
              HasSubstr("a second row 2"));
  EXPECT_THAT(FirstRow("| 1 | debts |\n"), HasSubstr("needs the cells"));
}

// Two gaps with a bug each, as bugs.def and a machine have them.
class GapVerdictsTest : public testing::Test {
 protected:
  void Write(const std::string& second_conjunct, const std::string& trace_rows = "") {
    sample_.Write(
        "impl/machines/bugs.def",
        "KELPIE_BUG(blind_sale, Stock, \"sells what is not there\",\n           3, \"Sell\", \"n \\\\in stock\")\n"
        "KELPIE_BUG(double_sale, Stock, \"sells twice\",\n           4, \"Sell\", \"" +
            second_conjunct + "\")\n");
    sample_.Write("impl/machines/stock/shop.cpp",
                  "if (Has(Bug::blind_sale)) Sell();\nif (Has(Bug::double_sale)) Sell();\n");
    sample_.Write(
        "docs/reference-system/README.md",
        "| number | gap | closed by | spec | invariant or property | planted bug |\n|---|---|---|---|---|---|\n"
        "| 1 | debts | impl/a.h, impl/b.h | Stock | NoDebt, Sold | blind_sale |\n"
        "| 2 | doubles | impl/a.h | Stock | Sold | double_sale |\n\n"
        "| trace | naive design | shown by |\n|---|---|---|\n" +
            trace_rows);
  }
  Sample sample_;
};

TEST_F(GapVerdictsTest, EachRowNeedsAViolationOfItsOwn) {
  Write("[a |-> b]");
  EXPECT_THAT(ToText(CheckVerdicts(sample_.Read())), HasSubstr("violate 2 conjuncts of machines; at least 25"));
  EXPECT_THAT(ToText(CheckVerdicts(sample_.Read())), Not(HasSubstr("another row")));
  Write("n \\\\in stock");
  EXPECT_THAT(ToText(CheckVerdicts(sample_.Read())), HasSubstr("what `double_sale` violates is shown by another row"));
}

TEST_F(GapVerdictsTest, EachNaiveTraceNeedsItsBug) {
  Write(
      "a",
      "| 1.1 | sells | blind_sale |\n| 1.2 | buys | blind_purchase |\n| 1.2 | buys |\n| 99.1 | lends | blind_sale |\n");
  const std::string findings = ToText(CheckTraces(sample_.Read()));
  EXPECT_THAT(findings, HasSubstr("neither a planted bug nor a test: `blind_purchase`"));
  EXPECT_THAT(findings, HasSubstr("needs the cells"));
  EXPECT_THAT(findings, HasSubstr("is told twice"));
  EXPECT_THAT(findings, HasSubstr("no row tells trace 2.2"));
  EXPECT_THAT(findings, HasSubstr("the audit has no trace 99.1"));
  EXPECT_THAT(findings, Not(HasSubstr("no row tells trace 1.1")));
}

TEST_F(GapVerdictsTest, TheTableOfVerdictsIsRegenerated) {
  const std::string head = "\n| number | bug | caught at |\n|---|---|---|\n";
  Write("[a |-> b]", head + "| 7 | stale | nowhere |\n\nMore.\n");
  EXPECT_THAT(GapPageWithVerdicts(sample_.Read()),
              testing::EndsWith(head + "| 1 | `blind_sale` | check 3, Sell: `n \\in stock` |\n"
                                       "| 2 | `double_sale` | check 4, Sell: `[a \\|-> b]` |\n\nMore.\n"));
}

}  // namespace
}  // namespace kelpie::tidy::gap_rules_test
