// What is asked when an exploration is over: the POSTCONDITION of a counterexample, and whether a log was accepted.
#include "tests/support/cli_fixture.h"
#include "tests/support/places.h"

namespace kelpie::cli::following_test {
namespace {

class FollowingTest : public CliTest {};

// TLC's record of each step, and what it prints when nothing failed.
TEST_F(FollowingTest, ThePostconditionKnowsTheCounterexample) {
  const std::string folder = std::string(kSourceDir) + "/tests/testdata/running/";
  const auto explore = [&](const std::string& model, const std::string& workers) {
    return Explore({folder + "Failed.tla", "--config", Write("F.cfg", "INIT Init\n" + model), "--workers", workers});
  };
  for (const char* workers : {"1", "2"}) {
    const VerbRun failed = explore("NEXT Next\nINVARIANT Small\nPOSTCONDITION AfterFailure\n", workers);
    EXPECT_EQ(failed.exit, 1);
    EXPECT_EQ(failed.err, "TRUE\n");
    EXPECT_NE(failed.out.find("invariant Small is violated"), std::string::npos) << failed.out;
    EXPECT_EQ(explore("NEXT Next\nCHECK_DEADLOCK FALSE\nPOSTCONDITION AfterNone\n", workers).err, "<<TRUE, <<>>>>\n");
  }
  EXPECT_EQ(explore("NEXT Plain\nINVARIANT Small\nPOSTCONDITION ShowActions\n", "1").err, "{\"Plain\"}\n");
  const VerbRun bad = explore("NEXT Next\nINVARIANT Small\nPOSTCONDITION BadTrace\n", "1");
  EXPECT_EQ(bad.exit, 1);
  EXPECT_NE(bad.out.find("POSTCONDITION BadTrace, after that: ToTrace expects a CounterExample"), std::string::npos)
      << bad.out;
}

TEST_F(FollowingTest, LogsAreFollowedByLevel) {
  Write("Log.tla",
        "---- MODULE Log ----\nEXTENDS Integers, Sequences, TLC, Json\nVARIABLE n\n"
        "Lines == ndJsonDeserialize(\"" +
            Path("log.ndjson") +
            "\")\n"
            "Init == n = 0\nAdd(k) == n' = n + k\nSkip == UNCHANGED n\nNext == Skip \\/ \\E k \\in {-1, 1} : Add(k)\n"
            "Line == LET i == TLCGet(\"level\") IN i <= Len(Lines) /\\ n' = Lines[i].n\n"
            "Seen == <<n, TLCGet(\"level\")>>\n"
            "All == TLCGet(\"stats\").diameter - 1 = Len(Lines) \\/ (PrintT(Lines[TLCGet(\"diameter\")]) /\\ "
            "FALSE)\n====\n");
  Write("Log.cfg",
        "INIT Init\nNEXT Next\nVIEW Seen\nACTION_CONSTRAINT Line\nPOSTCONDITION All\nCHECK_DEADLOCK FALSE\n");
  Write("log.ndjson", "{\"n\": 1}\n{\"n\": 1}\n{\"n\": 0}\n{\"n\": 1}\n");
  const VerbRun accepted = Explore({Path("Log.tla"), "--json"});
  EXPECT_EQ(accepted.exit, 0) << accepted.out;
  EXPECT_EQ(accepted.json()["states_distinct"], 5);
  Write("log.ndjson", "{\"n\": 1}\n{\"n\": 1}\n{\"n\": 3}\n{\"n\": 1}\n");
  const VerbRun refused = Explore({Path("Log.tla")});
  EXPECT_EQ(refused.exit, 1);
  EXPECT_NE(refused.out.find("postcondition All is false"), std::string::npos);
  EXPECT_EQ(refused.err, "[n |-> 3]\n");
}

// Of a log the base specification has to explain one behavior that is as long, not each that was tried.
TEST_F(FollowingTest, RefinementIsAskedOfTheAcceptedPath) {
  Write("Log.tla",
        "---- MODULE Log ----\nEXTENDS Integers, Sequences, TLC, Json\nVARIABLES n, l\n"
        "Lines == ndJsonDeserialize(\"" +
            Path("log.ndjson") +
            "\")\nInit == n = 0 /\\ l = 1\n"
            "Next == l <= Len(Lines) /\\ l' = l + 1 /\\ n' \\in {n + 1, n + 2} /\\ n' % 3 = Lines[l].n\n"
            "Base == [][n' = n + 1]_n\nAll == TLCGet(\"stats\").diameter - 1 = Len(Lines)\n====\n");
  Write("Log.cfg", "INIT Init\nNEXT Next\nPROPERTY Base\nPOSTCONDITION All\nCHECK_DEADLOCK FALSE\n");
  const std::vector<std::string> args{Path("Log.tla"), "--json"};
  Write("log.ndjson", "{\"n\": 1}\n{\"n\": 2}\n{\"n\": 0}\n");
  EXPECT_EQ(Explore(args).json()["result"], "ok");
  Write("log.ndjson", "{\"n\": 1}\n{\"n\": 0}\n{\"n\": 1}\n");  // 1, 3, 4: a step of two
  const VerbRun broken = Explore(args);
  EXPECT_EQ(broken.exit, 1);
  EXPECT_EQ(broken.json()["violated"], "Base");
  EXPECT_EQ(broken.json()["trace"].size(), 3U);
  EXPECT_EQ(broken.json()["steps_left_out"], 1);
}

// The same where a liveness property says whether the log is accepted: a state was left to go on from after each line.
TEST_F(FollowingTest, LivenessMayAccept) {
  Write("Log.tla",
        "---- MODULE Log ----\nEXTENDS Integers, Sequences, TLC, Json\nVARIABLES n, l, by\n"
        "Lines == ndJsonDeserialize(\"" +
            Path("log.ndjson") +
            "\")\nInit == n = 0 /\\ l = 1 /\\ by = 0\n"
            "Next == l <= Len(Lines) /\\ l' = l + 1 /\\ by' \\in 1..2 /\\ n' = n + by' /\\ n' % 3 = Lines[l].n\n"
            "Spec == Init /\\ [][Next]_<<n, l, by>>\nSeen == <<n, l>>\nBase == [][by' = 1]_n\n"
            "Matched == [](l <= Len(Lines) => [](TLCGet(\"queue\") = 1 \\/ l > Len(Lines)))\n====\n");
  const std::string model = "SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\n";
  const std::vector<std::string> args{Path("Log.tla"), "--json"};
  for (const char* view : {"", "VIEW Seen\n"}) {
    Write("Log.cfg", model + view + "PROPERTIES Matched Base\n");
    Write("log.ndjson", "{\"n\": 1}\n{\"n\": 2}\n{\"n\": 0}\n");
    EXPECT_EQ(Explore(args).json()["result"], "ok");
    Write("log.ndjson", "{\"n\": 1}\n{\"n\": 0}\n{\"n\": 1}\n");  // 1, 3, 4: a step of two
    const VerbRun broken = Explore(args);
    EXPECT_EQ(broken.exit, 1);
    EXPECT_EQ(broken.json()["violated"], "Base") << broken.out;
    EXPECT_EQ(broken.json()["trace"].size(), 3U);
    EXPECT_TRUE(broken.json()["loop_to"].is_null());
    // Without the base there is nothing to blame but the log.
    Write("Log.cfg", model + view + "PROPERTY Matched\n");
    EXPECT_EQ(Explore(args).json()["result"], "ok");
    Write("log.ndjson", "{\"n\": 1}\n{\"n\": 1}\n{\"n\": 1}\n");
    EXPECT_EQ(Explore(args).json()["violated"], "Matched");
  }
}

// Where a liveness property asks whether a state was left to go on from, it is told what TLC would tell: recorded with
// -lncheck final.
TEST_F(FollowingTest, LivenessIsToldWhatWaited) {
  Write("Log.tla",
        "---- MODULE Log ----\nEXTENDS Integers, Sequences, TLC, Json\nCONSTANT Steps\nVARIABLES n, l\n"
        "Lines == ndJsonDeserialize(\"" +
            Path("log.ndjson") +
            "\")\nInit == n = 0 /\\ l = 1\n"
            "Next == l <= Len(Lines) /\\ l' = l + 1 /\\ \\E d \\in Steps : n' = n + d /\\ n' % 3 = Lines[l].n\n"
            "Spec == Init /\\ [][Next]_<<n, l>>\nSeen == l\n"
            "Alone == [](l <= Len(Lines) => [](TLCGet(\"queue\") = 1 \\/ l > Len(Lines)))\n"
            "Some == [](l <= Len(Lines) => [](TLCGet(\"queue\") \\in Nat \\ {0} \\/ l > Len(Lines)))\n====\n");
  const auto violated = [&](const std::string& steps, const std::string& property, const std::string& more = "") {
    Write("Log.cfg", "SPECIFICATION Spec\nCONSTANT Steps = " + steps + "\nPROPERTY " + property +
                         "\nCHECK_DEADLOCK FALSE\n" + more);
    const VerbRun run = Explore({Path("Log.tla")});
    EXPECT_LE(run.exit, 1) << run.out;
    return run.exit == 1;
  };
  // Fields that nobody asks for may be anything.
  Write("log.ndjson", "{\"n\": 1, \"at\": 1712329729.6024537}\n{\"n\": 0, \"at\": null}\n{\"n\": 1}\n{\"n\": 2}\n");
  for (const char* more : {"", "VIEW Seen\n"}) {
    EXPECT_FALSE(violated("{1, 2}", "Alone", more));
    EXPECT_FALSE(violated("{1, 2}", "Some", more));
  }
  EXPECT_TRUE(violated("{1, 2, 4}", "Alone"));
  EXPECT_FALSE(violated("{1, 2, 4}", "Some"));
  Write("log.ndjson", "{\"n\": 1}\n{\"n\": 1}\n");
  for (const char* steps : {"{1, 2}", "{1, 2, 4}"}) {
    EXPECT_TRUE(violated(steps, "Alone"));
    EXPECT_TRUE(violated(steps, "Some"));
  }
}

// The last line of the log can be had by a step of the base, and by another one.
TEST_F(FollowingTest, RefineAllJudgesEveryPath) {
  Write("Log.tla",
        "---- MODULE Log ----\nEXTENDS Integers, Sequences, TLC, Json\nVARIABLES n, l\n"
        "Lines == ndJsonDeserialize(\"" +
            Path("log.ndjson") +
            "\")\nInit == n = 0 /\\ l = 1\n"
            "Next == l <= Len(Lines) /\\ l' = l + 1 /\\ n' \\in {n + 1, n + 3} /\\ (n' > 2 <=> Lines[l].high)\n"
            "Base == [][n' = n + 1]_n\nAll == TLCGet(\"stats\").diameter - 1 = Len(Lines)\n====\n");
  Write("log.ndjson", "{\"high\": false}\n{\"high\": false}\n{\"high\": true}\n");
  Write("Log.cfg", "INIT Init\nNEXT Next\nPROPERTY Base\nPOSTCONDITION All\nCHECK_DEADLOCK FALSE\n");
  const VerbRun accepted = Explore({Path("Log.tla")});
  EXPECT_EQ(accepted.exit, 0) << accepted.out;
  EXPECT_NE(accepted.out.find("steps that break Base: 1"), std::string::npos) << accepted.out;
  for (const char* workers : {"1", "2"}) {
    const VerbRun all = Explore({Path("Log.tla"), "--refine-all", "--json", "--workers", workers});
    EXPECT_EQ(all.exit, 1);
    EXPECT_EQ(all.json()["violated"], "Base");
  }
  // Of what follows no log each step is judged.
  Write("Log.cfg", "INIT Init\nNEXT Next\nPROPERTY Base\nCHECK_DEADLOCK FALSE\n");
  EXPECT_EQ(Explore({Path("Log.tla")}).exit, 1);
}

}  // namespace
}  // namespace kelpie::cli::following_test
