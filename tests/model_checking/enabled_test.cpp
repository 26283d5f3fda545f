// ENABLED where an INSTANCE puts one variable in place of two, or an expression in place of one: inside the instanced
// module they are two, and free; outside they are what stands for them (Specifying Systems, section 17.8).
#include "tests/support/cli_fixture.h"

namespace kelpie::cli::enabled_test {
namespace {

class EnabledInstance : public CliTest {
 protected:
  // Does it hold in every state?
  bool Holds(const std::string& predicate) {
    const std::string spec = Write("E.tla",
                                   "---- MODULE E ----\nEXTENDS Naturals\n"
                                   "---- MODULE Inner ----\nVARIABLE n\nStep == n' = 7\nCanStep == ENABLED Step\n====\n"
                                   "---- MODULE Pair ----\nVARIABLES left, right\n"
                                   "Part == left' = 1 /\\ right' = 2\nMeet == left' = 1 /\\ right' = 1\n"
                                   "CanPart == ENABLED Part\nCan(d) == ENABLED d\nCanOwn == Can(Part)\n"
                                   "Deep == INSTANCE Inner WITH n <- right\n====\n"
                                   "VARIABLES x, y\nSame == INSTANCE Pair WITH left <- x, right <- x\n"
                                   "Both == INSTANCE Pair WITH left <- x, right <- y\n"
                                   "Own(d) == ENABLED d\nInit == x = 0 /\\ y = 0\nNext == x' = 1 - x /\\ UNCHANGED y\n"
                                   "Claim == " +
                                       predicate + "\n====\n");
    const std::string config = Write("E.cfg", "INIT Init\nNEXT Next\nINVARIANT Claim\n");
    const VerbRun run = Explore({spec, "--config", config});
    EXPECT_LE(run.exit, 1) << run.out << run.err;
    return run.exit == 0;
  }
};

TEST_F(EnabledInstance, InsideTheyAreTwo) {
  EXPECT_TRUE(Holds("Same!CanPart"));
  EXPECT_TRUE(Holds("Same!Deep!CanStep"));
}

// TLC substitutes in the argument of Can before it meets the ENABLED.
TEST_F(EnabledInstance, InAnArgumentTheyAreOne) { EXPECT_FALSE(Holds("Same!CanOwn")); }

TEST_F(EnabledInstance, OutsideTheyAreOne) {
  EXPECT_TRUE(Holds("~ENABLED Same!Part"));
  EXPECT_TRUE(Holds("ENABLED Same!Meet"));
  EXPECT_TRUE(Holds("~Own(Same!Part) /\\ Own(Same!Meet)"));
}

TEST_F(EnabledInstance, WhatIsGivenFromOutsideSaysWhatItSaysThere) {
  EXPECT_TRUE(Holds("~Same!Can(Same!Part)"));
  EXPECT_TRUE(Holds("Same!Can(Same!Meet)"));
  EXPECT_FALSE(Holds("Same!Can(Same!Part)"));
}

TEST_F(EnabledInstance, TwoVariablesStayTwoEverywhere) {
  EXPECT_TRUE(Holds("Both!CanPart /\\ Both!Can(Both!Part) /\\ ENABLED Both!Part"));
}

}  // namespace
}  // namespace kelpie::cli::enabled_test
