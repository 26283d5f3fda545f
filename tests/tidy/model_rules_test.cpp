// A mistake changes what is done and not what is asked; and nobody decides by what he cannot know.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/places.h"
#include "tests/tidy/model_rules.h"
#include "tests/tidy/sample.h"

namespace kelpie::tidy::model_rules_test {
namespace {

using testing::HasSubstr;

class ModelRulesTest : public testing::Test {
 protected:
  void Spec(const std::string& guard, const std::string& owner = "world: true time") {
    sample_.Write(
        "tla/specs/Stock.tla",
        "---- MODULE Stock ----\nEXTENDS Integers\nCONSTANT Nodes\nVARIABLES\n  clock, \\* " + owner +
            "\n  stock, \\* memory: of each node\n  sold \\* store\n"
            "Late == clock > 3\nFull(m) == stock[m] > 3\nSell(n) == " +
            guard +
            " /\\ stock' = [stock EXCEPT ![n] = @ - 1] /\\ UNCHANGED <<clock, sold>>\n"
            "-----\n\\* The environment.\n"
            "Pass(n) == clock < 9 /\\ clock' = clock + 1 /\\ UNCHANGED <<stock, sold>>\n"
            "Next == \\E n \\in Nodes : Sell(n) \\/ Pass(n)\nMin == 0\nNoDebt == \\A n \\in Nodes : stock[n] >= Min\n"
            "Spec == clock = 0 /\\ stock = [n \\in Nodes |-> 1] /\\ sold = 0 /\\ [][Next]_stock\n====\n");
  }
  std::string Guards(const std::string& guard) {
    Spec(guard);
    return ToText(CheckGuards(sample_.root()));
  }
  std::string Mistakes(const std::string& replaced) {
    Spec("TRUE");
    sample_.Write("tla/specs/StockBroken.tla",
                  "---- MODULE StockBroken ----\nEXTENDS Stock\nOther == -1\nAnybody(m) == TRUE\n====\n");
    sample_.Write("tla/specs/StockBroken_NoDebt.cfg",
                  "SPECIFICATION Spec\nCONSTANTS\n  Nodes = {1}\n  " + replaced + "\nINVARIANT NoDebt\n");
    return ToText(CheckMistakes(sample_.root()));
  }
  Sample sample_;
};

TEST_F(ModelRulesTest, WhatANodeCanKnow) {
  EXPECT_EQ(Guards("stock[n] > 0 /\\ ~Full(n) /\\ sold < 3 /\\ (\\E m \\in Nodes : m # n)"), "");
}
TEST_F(ModelRulesTest, WhatNobodyCanKnow) {
  EXPECT_EQ(Guards("Late"), "tla/specs/Stock.tla:8: a guard reads `clock`, which nobody can know\n");
  EXPECT_THAT(Guards("(IF clock = 1 THEN sold' = 1 ELSE TRUE)"), HasSubstr("Stock.tla:10: a guard reads `clock`"));
}
TEST_F(ModelRulesTest, WhatOthersHaveInMemory) {
  EXPECT_EQ(Guards("\\E m \\in Nodes : Full(m)"), "tla/specs/Stock.tla:9: a guard reads `stock` of other nodes\n");
  EXPECT_THAT(Guards("stock # <<>>"), HasSubstr("Stock.tla:10: a guard reads `stock` of other nodes"));
}
TEST_F(ModelRulesTest, WhoHasAVariableIsSaid) {
  Spec("TRUE", "ms");
  EXPECT_THAT(ToText(CheckGuards(sample_.root())), HasSubstr("Stock.tla:5: the comment at `clock` does not begin"));
}
TEST_F(ModelRulesTest, AMistakeIsMadeInWhatIsDone) {
  EXPECT_EQ(Mistakes("Full <- Anybody"), "");
  EXPECT_EQ(Mistakes("Min <- Other"),
            "tla/specs/StockBroken_NoDebt.cfg: replaces `Min`, which `NoDebt` reads: it asks something else\n");
  EXPECT_THAT(Mistakes("Min = 3"), HasSubstr("replaces `Min`"));
  sample_.Write("tla/specs/Stock.cfg",
                "SPECIFICATION Spec\nCONSTANTS\n    Min = 3  \\* as good as another\n    Nodes = {1}\n");
  EXPECT_EQ(Mistakes("Min = 3"), "") << "in correct models, too";
}

TEST(ModelRules, MistakesLeaveAloneWhatIsAsked) { EXPECT_EQ(ToText(CheckMistakes(kSourceDir)), ""); }
TEST(ModelRules, GuardsReadWhatCanBeKnown) { EXPECT_EQ(ToText(CheckGuards(kSourceDir)), ""); }

}  // namespace
}  // namespace kelpie::tidy::model_rules_test
