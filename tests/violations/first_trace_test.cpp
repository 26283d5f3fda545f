// What somebody writes who has not read all of it: a wrong trace is told how to write what was meant.
#include "tests/support/cli_fixture.h"

namespace kelpie::cli::first_trace_test {
namespace {

class FirstTrace : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    Write("Jobs.cfg", "INIT Init\nNEXT Next\nINVARIANT Apart\n");
    Write("Jobs.tla", R"(---- MODULE Jobs ----
VARIABLES taken, done
Init == taken = [w \in {"w1", "w2"} |-> "none"] /\ done = {}
Take(w, j) == taken[w] = "none" /\ taken' = [taken EXCEPT ![w] = j] /\ UNCHANGED done
Finish(w) == taken[w] # "none" /\ done' = done \cup {taken[w]} /\ taken' = [taken EXCEPT ![w] = "none"]
Next == \E w \in {"w1", "w2"} : Finish(w) \/ \E j \in {"j1", "j2"} : Take(w, j)
Apart == \A w \in {"w1", "w2"} : taken[w] \notin done
TypeOK == taken \in [{"w1", "w2"} -> {"j1", "j2", "none"}] /\ done \in SUBSET {"j1", "j2"}
====
)");
  }
  std::string Told(const std::string& lines, const std::vector<std::string>& more = {}) {
    std::vector<std::string> args = {Write("jobs.jsonl", lines), "--spec", Path("Jobs.tla")};
    args.insert(args.end(), more.begin(), more.end());
    const VerbRun run = Check(args);
    return run.out + run.err;
  }
  void Expect(const std::string& hint, const std::string& lines, const std::vector<std::string>& more = {}) {
    const std::string told = Told(lines, more);
    EXPECT_NE(told.find(hint), std::string::npos) << told;
  }
  const std::string take_ = R"({"action":"Take","args":{"w":"w1","j":"j1"})";
  const std::string finish_ = R"({"action":"Finish","args":{"w":"w1"}})";
};

TEST_F(FirstTrace, AnArrayForASet) {
  Expect("conforms", take_ + R"(,"updates":{"done":[]}})");
  Expect(R"(the event says  {"j1"})", take_ + R"(,"updates":{"done":["j1"]}})");
}

TEST_F(FirstTrace, OnePlaceForTheWholeFunction) {
  const std::string hint = R"(one place alone is [{"path": ["taken", KEY], "value": ..}])";
  Expect(hint, take_ + R"(,"updates":{"taken":{"w1":"j1"}}})");
  EXPECT_EQ(Told(take_ + R"(,"updates":{"taken":{"w1":"j2"}}})").find(hint), std::string::npos) << "it is wrong, too";
}

TEST_F(FirstTrace, ARunThatHadBegunBefore) {
  Expect("--start PREDICATE says what held then", finish_);
  EXPECT_EQ(Told(take_ + "}\n" + finish_ + "\n" + finish_).find("--start"), std::string::npos);
  Expect("conforms", finish_, {"--start", "TypeOK"});
  Expect("first of each variable in which set it is, as a TypeOK does", finish_, {"--start", "Apart"});
}

TEST_F(FirstTrace, ALogWithFieldsOfItsOwn) { Expect("--map M.tla", R"({"msg":"picked","worker":"w1"})"); }

}  // namespace
}  // namespace kelpie::cli::first_trace_test
