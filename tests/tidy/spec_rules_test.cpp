// An invariant that nothing checks, or that nothing can break, is a promise that nobody keeps.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/places.h"
#include "tests/tidy/sample.h"
#include "tests/tidy/spec_rules.h"

namespace kelpie::tidy::spec_rules_test {
namespace {

using testing::HasSubstr;

class SpecRulesTest : public testing::Test {
 protected:
  SpecRulesTest() {
    Spec("");
    sample_.Write("tla/specs/Stock.cfg", "SPECIFICATION Spec\nINVARIANTS\n    NoDebt\nCONSTRAINT Small\n");
    sample_.Write("tla/specs/StockBroken.tla",
                  "---- MODULE StockBroken ----\nEXTENDS Stock\nBlindSale == TRUE\n====\n");
    sample_.Write("tla/specs/StockBroken_NoDebt.cfg",
                  "SPECIFICATION Spec\nCONSTANT Sale <- BlindSale\nINVARIANTS\n    NoDebt\n");
    Table("NoDebt");
  }
  void Spec(const std::string& more) {
    sample_.Write("tla/specs/Stock.tla",
                  "---- MODULE Stock ----\n(* Spare is a word of a comment. *)\nSale == TRUE\nSpec == Sale\n"
                  "Small == stock < 3\nNoDebt == stock >= 0  \\* Spare, too\n" +
                      more + "====\n");
  }
  void Table(const std::string& violated) {
    sample_.Write("tests/testdata/tlc_counts.json",
                  "{\"config\": \"tla/specs/Stock.cfg\", \"violated\": null}\n"
                  "{\"config\": \"tla/specs/StockBroken_NoDebt.cfg\", \"violated\": \"" +
                      violated + "\"}\n");
  }
  std::string Found() { return ToText(CheckSpecs(sample_.Read())); }
  Sample sample_;
};

TEST_F(SpecRulesTest, WhatIsCheckedAndCanFailPasses) { EXPECT_EQ(Found(), ""); }
TEST_F(SpecRulesTest, NothingBreaksIt) {
  Table("Another");
  EXPECT_THAT(Found(), HasSubstr("tla/specs/Stock.cfg:3: no broken configuration violates `NoDebt`"));
}
TEST_F(SpecRulesTest, ACorrectModelBreaksNothingForIt) {
  sample_.Write("tests/testdata/tlc_counts.json",
                "{\"config\": \"tla/specs/Stock.cfg\", \"violated\": \"NoDebt\"}\n"
                "{\"config\": \"tla/specs/StockBroken_NoDebt.cfg\", \"violated\": null}\n");
  EXPECT_THAT(Found(), HasSubstr("no broken configuration violates `NoDebt`"));
}
TEST_F(SpecRulesTest, NothingListsIt) {
  Spec("Spare ==\n    [][stock' >= stock]_stock\n");
  EXPECT_THAT(Found(),
              HasSubstr("tla/specs/Stock.tla:7: `Spare` is stated, and no configuration or definition uses it"));
}
TEST_F(SpecRulesTest, NothingExploresIt) {
  sample_.Write("tla/specs/Stock_Large.cfg", "SPECIFICATION Spec\n");
  EXPECT_THAT(Found(), HasSubstr("tla/specs/Stock_Large.cfg: no row of tests/testdata/tlc_counts.json"));
}
TEST_F(SpecRulesTest, ItIsNamedForWhatItViolates) {
  sample_.Write("tla/specs/StockBroken_Sold.cfg", "SPECIFICATION Spec\nINVARIANTS\n    NoDebt\n    Sold\n");
  sample_.Write("tests/testdata/tlc_counts.json",
                "{\"config\": \"tla/specs/Stock.cfg\", \"violated\": null}\n"
                "{\"config\": \"tla/specs/StockBroken_NoDebt.cfg\", \"violated\": \"NoDebt\"}\n"
                "{\"config\": \"tla/specs/StockBroken_Sold.cfg\", \"violated\": \"NoDebt\"}\n");
  EXPECT_EQ(Found(), "tla/specs/StockBroken_Sold.cfg:4: is named for `Sold` and violates `NoDebt`\n");
}
TEST_F(SpecRulesTest, WhatIsLeftOutHasAReason) {
  const std::string model = "SPECIFICATION Spec\nINVARIANTS NoDebt\nCONSTRAINT Small\nCONSTANTS\n  Few <- ModelFew\n";
  sample_.Write("tla/specs/Stock.cfg", model + "  Sale <- Never  \\* nothing is for sale\n");
  EXPECT_EQ(Found(), "");
  sample_.Write("tla/specs/Stock.cfg", model + "  Sale <- Never\n");
  EXPECT_EQ(Found(), "tla/specs/Stock.cfg:6: `Never` takes the place of `Sale`, and no comment says why\n");
}

TEST(TidyTest, SpecificationsCanFail) { EXPECT_EQ(ToText(CheckSpecs(SourceTree::Read(kSourceDir))), ""); }

}  // namespace
}  // namespace kelpie::tidy::spec_rules_test
