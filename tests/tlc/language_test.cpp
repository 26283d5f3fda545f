// Corners of the language and of the search for modules in which Kelpie follows SANY and TLC.
#include <cstdlib>

#include "tests/tlc/tlc_fixture.h"

namespace kelpie::tlc::language_test {
namespace {

class LikeTlc : public TlcTest {
 protected:
  int ParseBody(const std::string& body) {
    WriteModule("M", body);
    return Parse({"M.tla"}).exit;
  }
  VerbRun ExploreBody(const std::string& body, const std::string& model = "", std::vector<std::string> args = {}) {
    WriteModule("M", "EXTENDS Naturals, TLC\n" + body);
    Write("M.cfg", model);
    args.emplace_back("M.tla");
    return Explore(args);
  }
};

TEST_F(LikeTlc, SubscriptsTakeArgumentsAndBrackets) {
  const std::string head =
      "VARIABLES u, v\nPair(p, q) == <<p, q>>\n---- MODULE In ----\nCONSTANT k\nall == <<u, v, k>>\n====\n"
      "I(j) == INSTANCE In WITH k <- j\nNext == u < 2 /\\ u' = u + 1 /\\ v' = v\nDone == <>(u = 2)\n"
      "Spec == u = 0 /\\ v = 0 /\\ [][Next]_<<u, v>> /\\ ";
  for (const char* fairness : {"WF_Pair(u, v)(Next)", "SF_Pair(u, v) (Next)", "WF_I(1)!all(Next)", "WF_{u}(Next)",
                               "WF_[n |-> u](Next)", "(WF_u(Next))", "WF_u((Next))"}) {
    const VerbRun run = ExploreBody(head + fairness, "SPECIFICATION Spec PROPERTY Done CHECK_DEADLOCK FALSE");
    EXPECT_THAT(run.out, HasSubstr("no error\n  3 states generated, 3 distinct")) << fairness << run.err;
  }
  EXPECT_EQ(ParseBody("VARIABLE u\nS == [][u' = u]_[n |-> u] /\\ <><<u' = u>>_{u}"), 0);
  EXPECT_EQ(ParseBody("VARIABLE u\nS == WF_u(u, u)"), 3);
}

TEST_F(LikeTlc, ProofsMixRelativeAndNumberedLevels) {
  for (const char* proof :
       {"<*> TRUE OBVIOUS\n<0> QED OBVIOUS", "<1> TRUE\n<*> QED", "<+> TRUE\n<+> TRUE\n<*> QED\n<0> QED",
        "<*> TRUE\nPROOF <*> TRUE\n<*> QED\n<*> QED\n<+> QED",
        "<1>1. TRUE\n<2> TRUE BY <1>1\n<*> QED\n<*> QED BY <1>1"}) {
    EXPECT_EQ(ParseBody("THEOREM TRUE\n" + std::string(proof) + "\nAfter == 1\nLast == After"), 0) << proof;
  }
  EXPECT_EQ(ParseBody("THEOREM TRUE\n<*> TRUE\n<1> QED"), 3);
}

TEST_F(LikeTlc, AStringHasATail) {
  const auto assume = [this](const std::string& formula) {
    return ExploreBody("S == INSTANCE Sequences\nASSUME " + formula).exit;
  };
  EXPECT_EQ(assume(R"(S!Tail("abc") = "bc" /\ S!Tail("a") = "")"), 0);
  EXPECT_EQ(assume(R"(S!Tail("") = "")"), 3);
  EXPECT_EQ(assume(R"(S!Head("a") = "a")"), 3);
}

TEST_F(LikeTlc, AnExpressionInAModelFileGetsAHint) {
  const auto errors = [this](const std::string& model) {
    const VerbRun run = ExploreBody("CONSTANT S", model);
    EXPECT_EQ(run.exit, 3) << model;
    return run.out + run.err;
  };
  for (const char* rest : {"= 0..4", "= 2 * 3", "= 3-1", "= <<1, 2>>", "= [a |-> 1]", "= SUBSET T\nINIT I", "<- 1..4",
                           "= {1..4}", "= F(1)"}) {
    EXPECT_THAT(errors(std::string("CONSTANT S ") + rest), HasSubstr("write `S <- Def`")) << rest;
  }
  for (const char* rest : {"1", "=", "= 1\nT 2", "= 1 INIT 3"})
    EXPECT_THAT(errors(std::string("CONSTANT S ") + rest), Not(HasSubstr("no expressions"))) << rest;
}

TEST_F(LikeTlc, OperatorsAsArguments) {
  const std::string head =
      "---- MODULE Shift ----\nCONSTANT k\nUp(n) == 10 * k + n\nOwn == k\n====\nBy(d) == INSTANCE Shift WITH k <- d\n"
      "Two(Op(_, _)) == Op(3, 4)\nOne(Op(_)) == Op(5)\nSets(Op(_, _)) == Op({1}, {2})\n";
  EXPECT_EQ(ExploreBody(head + "ASSUME Two(By!Up) = 34 /\\ One(By!Own) = 5 /\\ Sets(\u00D7) = {<<1, 2>>}").exit, 0);
  EXPECT_THAT(ExploreBody(head + "ASSUME One(By!Up) = 0").err, HasSubstr("[wrong-arity]"));
}

TEST_F(LikeTlc, AnArgumentOfEnabledIsSubstitutedFirst) {
  const auto holds = [&](const std::string& definition) {
    return ExploreBody(
               "VARIABLE n\n---- MODULE Two ----\nVARIABLES p, q\nSplit == p' = 1 /\\ q' = 2\n"
               "Can(a) == ENABLED a\nAsked == " +
                   definition + "\n====\nOne == INSTANCE Two WITH p <- n, q <- n\n" +
                   "Init == n = 0\nNext == n' = n\nInv == One!Asked",
               "INIT Init NEXT Next INVARIANT Inv")
        .exit;
  };
  EXPECT_EQ(holds("ENABLED Split"), 0);
  EXPECT_EQ(holds("Can(Split)"), 1);
  EXPECT_EQ(holds("LET a == Split IN ENABLED a"), 1);
}

TEST_F(LikeTlc, AFairActionAssignsAllOfItsSubscript) {
  const std::string head =
      "VARIABLES n, rest\nTick == n \\in 1..2 /\\ n' = n + 1\nStep == (Tick \\/ (n = 0 /\\ n' = 1)) /\\ rest' = rest\n"
      "Some == IF n = 1 THEN Tick ELSE Step\nNever == <>(n = 9)\nCan == n = 1 => ENABLED <<Tick>>_<<n, rest>>\n"
      "Spec == n = 0 /\\ rest = 0 /\\ [][Step]_<<n, rest>> /\\ ";
  const std::string model = "SPECIFICATION Spec CHECK_DEADLOCK FALSE ";
  for (const char* fairness : {"WF_<<n, rest>>(Tick)", "SF_<<rest, n>>(Tick)", "WF_<<n, rest>>(Some)"}) {
    const VerbRun run = ExploreBody(head + fairness, model + "PROPERTY Never");
    EXPECT_EQ(run.exit, 3) << fairness;
    EXPECT_THAT(run.out, HasSubstr("does not specify the primed value of the variable rest"));
  }
  EXPECT_EQ(ExploreBody(head + "WF_n(Tick)", model + "PROPERTY Never").exit, 1);
  EXPECT_EQ(ExploreBody(head + "WF_n(Tick)", model + "INVARIANT Can").exit, 3);
}

TEST_F(LikeTlc, ExceptComparesItsKeyWithTheDomain) {
  const auto exit_of = [&](const std::string& next) {
    return ExploreBody(
               "CONSTANTS Ids, Typed, Same, Plain\nVARIABLE f\nInit == f = <<>>\n"
               "Next == IF f = <<>> THEN f' = [i \\in Ids |-> [j \\in {0, 2} |-> 0]] ELSE " +
                   next,
               "CONSTANTS Ids = {a_1, a_2} Typed = b_1 Same = a_3 Plain = other\nINIT Init NEXT Next")
        .exit;
  };
  EXPECT_EQ(exit_of("f' = [f EXCEPT ![Typed] = 1]"), 3);
  EXPECT_EQ(exit_of("f' = [f EXCEPT ![1] = 1]"), 3);
  EXPECT_EQ(exit_of("\\E i \\in Ids : f' = [f EXCEPT ![i][\"x\"] = 1]"), 3);
  EXPECT_EQ(exit_of("\\E i \\in Ids : [f EXCEPT ![Typed] = 1][i][0] = 0 /\\ f' = f"), 3);
  EXPECT_EQ(exit_of("f' = [f EXCEPT ![Same] = 1, ![Plain] = 1]"), 0);
}

TEST_F(LikeTlc, TheConfigRecordHasTlcsFields) {
  const std::string body =
      "VARIABLE v\nASSUME TLCSet(1, 0)\nInit == v = 0\nNext == v' = v /\\ TLCSet(1, 1)\nc == TLCGet(\"config\")\n"
      "ASSUME c.worker = 2 /\\ c.install \\in STRING /\\ ";
  const std::string model = "INIT Init NEXT Next";
  EXPECT_EQ(ExploreBody(body + "c.fingerprint \\in STRING", model, {"--workers", "2"}).exit, 0);
  EXPECT_EQ(
      ExploreBody(body + "c.aril = \"0\" /\\ c.sched = \"random\"", model, {"--workers", "2", "--simulate", "1"}).exit,
      0);
}

TEST_F(LikeTlc, ModulesAreFoundWhereTlcFindsThem) {
  WriteModule("app/App", "EXTENDS Near, Naturals\nASSUME Limit = 3");
  Write("app/App.cfg", "");
  EXPECT_EQ(Explore({"app/App.tla"}).exit, 3);
  WriteModule("lib/Near", "EXTENDS Far");
  WriteModule("app/Far", "Limit == 3");
  EXPECT_EQ(Explore({"-DTLA-Library=none:lib", "app/App.tla"}).exit, 0);
  EXPECT_EQ(Parse({"-DTLA-Library=lib", "app/App.tla"}).exit, 0);
  EXPECT_EQ(Tlc({"-DTLA-Library=lib", "app/App"}).exit, 0);
  setenv("TLA_PATH", "none:lib", 1);
  EXPECT_EQ(Explore({"app/App.tla"}).exit, 0);
  WriteModule("Near", "Limit == 4");
  EXPECT_EQ(Explore({"app/App.tla"}).exit, 1);
  unsetenv("TLA_PATH");
  EXPECT_EQ(Tlc({"-DTLA-Library=lib", "app/App"}).exit, 10);
}

TEST_F(LikeTlc, AFolderDoesNotHideTheFileOfItsName) {
  WriteGate("SPECIFICATION Spec");
  Write("Gate/notes.txt", "");
  EXPECT_EQ(Explore({"Gate"}).exit, 0);
  EXPECT_EQ(Explore({"--continue", "Gate", "-config", "Gate"}).exit, 0);
  EXPECT_EQ(Tlc({"Gate"}).exit, 0);
}

TEST_F(LikeTlc, AFileTakesThePlaceOfALibraryModuleForTheOthers) {
  WriteModule("Folds", "Mine == 1");
  for (const char* module : {"FiniteSetsExt", "SequencesExt", "Graphs"}) {
    WriteModule("M", "EXTENDS " + std::string(module));
    EXPECT_THAT(Parse({"M.tla"}).err, HasSubstr("needs its `MapThenFoldSet` [shadowed-module]")) << module;
  }
  EXPECT_EQ(ParseBody("EXTENDS Folds, Bitwise"), 0);
  WriteModule("Folds", "MapThenFoldSet(op(_, _), base, f(_), choose(_), S) == base");
  EXPECT_EQ(ParseBody("EXTENDS FiniteSetsExt"), 0);
}

}  // namespace
}  // namespace kelpie::tlc::language_test
