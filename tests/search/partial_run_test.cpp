// Runs of which a part is missing: a node's file, the beginning, what a call was; and clocks that order nothing.
#include "tests/support/cli_fixture.h"

namespace kelpie::cli::partial_run_test {
namespace {

using nlohmann::json;

constexpr const char* kCount = R"(---- MODULE Count ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Add(k) == n' = n + k
Next == \E k \in 1..3 : Add(k)
Spec == Init /\ [][Next]_n
Small == n \in 0..20
====
)";

class PartialRunTest : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    Write("Count.tla", kCount);
    Write("Count.cfg", "SPECIFICATION Spec\nINVARIANT Small\n");
  }
  VerbRun Run(const std::string& trace, const std::vector<std::string>& more = {}) {
    std::vector<std::string> args{Path(trace), "--spec", Path("Count.tla"), "--json"};
    args.insert(args.end(), more.begin(), more.end());
    return Check(args);
  }
  void WriteNode(const std::string& node, const std::string& lines, const std::string& header = "") {
    Write("run/" + node + ".jsonl",
          R"({"header":{"node":")" + node + R"(","incarnation":1,"nodes":["a","b"])" + header + "}}\n" + lines);
  }
  static std::string Add(int k, int seq, const std::string& more = "") {
    return R"({"seq":)" + std::to_string(seq) + R"(,"action":"Add","args":{"k":)" + std::to_string(k) + "}" + more +
           "}\n";
  }
};

TEST_F(PartialRunTest, AListedNodeWithoutAFileIsNamed) {
  WriteNode("a", Add(1, 1, R"(,"updates":{"n":3})"));
  const VerbRun run = Run("run");
  ASSERT_EQ(run.exit, 3) << run.out;
  EXPECT_EQ(run.json()["diagnostics"][0]["code"], "missing-node") << run.out;
  EXPECT_NE(run.json()["diagnostics"][0]["place"]["file"].get<std::string>().find("a.jsonl"), std::string::npos);
  EXPECT_EQ(Run("run/a.jsonl").exit, 1) << "one file was asked for, and is judged alone";
  // Somebody else may have added 2.
  const VerbRun salvaged = Run("run", {"--salvage", "--accept-doubt", "lost-events"});
  EXPECT_EQ(salvaged.exit, 0) << salvaged.out;
  WriteNode("b", Add(2, 1));
  EXPECT_EQ(Run("run").exit, 0);
}

TEST_F(PartialRunTest, AFileIsOfTheNodeThatItsEventsName) {
  const std::string header = R"({"header":{"nodes":["a","b"]}})"
                             "\n";
  const auto of = [](const std::string& node, const std::string& add) {
    return R"({"node":")" + node + R"(","incarnation":1,)" + add.substr(1);
  };
  const std::string first = of("a", Add(1, 1, R"(,"updates":{"n":3})"));
  Write("run/one.jsonl", header + first);
  const VerbRun run = Run("run");
  ASSERT_EQ(run.exit, 3) << run.out;
  EXPECT_EQ(run.json()["diagnostics"][0]["code"], "missing-node") << run.out;
  EXPECT_EQ(Run("run", {"--salvage", "--accept-doubt", "lost-events"}).exit, 0) << "b may have added 2";
  Write("run/two.jsonl", header + of("b", Add(2, 1)));
  EXPECT_EQ(Run("run").exit, 0);
  // A run that was joined into one file lacks none, though c did nothing.
  Write("joined/all.jsonl", R"({"header":{"nodes":["a","b","c"]}})"
                            "\n" +
                                first + of("b", Add(2, 1)));
  EXPECT_EQ(Run("joined").exit, 0) << Run("joined").out;
}

TEST_F(PartialRunTest, ATraceThatBeginsLateCountsOnFromThere) {
  Write("late.jsonl",
        R"({"node":"a","incarnation":1,"causes":[["b",1,7]],)" + Add(1, 5, R"(,"updates":{"n":9})").substr(1));
  const VerbRun run = Run("late.jsonl");
  EXPECT_EQ(run.exit, 3);
  EXPECT_NE(run.out.find("--start"), std::string::npos) << run.out;
  EXPECT_EQ(Run("late.jsonl", {"--start"}).exit, 0) << Run("late.jsonl", {"--start"}).out;
}

TEST_F(PartialRunTest, FromAnyStartAnInitEventShowsTheFirstState) {
  const auto begin_at = [](int n) { return R"({"seq":7,"kind":"init","updates":{"n":)" + std::to_string(n) + "}}\n"; };
  Write("late.jsonl", begin_at(5) + Add(1, 8, R"(,"updates":{"n":6})"));
  const VerbRun run = Run("late.jsonl", {"--start"});
  EXPECT_EQ(run.exit, 0) << run.out;
  EXPECT_EQ(run.json()["start"], "assumed");
  Write("late.jsonl", begin_at(5) + Add(1, 8, R"(,"updates":{"n":10})"));
  EXPECT_EQ(Run("late.jsonl", {"--start", "--hidden", "Add"}).exit, 1) << "a hidden step comes behind it";
  Write("late.jsonl", begin_at(21) + Add(1, 8));
  EXPECT_EQ(Run("late.jsonl", {"--start"}).exit, 1) << "Small does not hold";
  WriteNode("a", begin_at(5) + Add(1, 8, R"(,"updates":{"n":8})"));
  WriteNode("b", Add(2, 1));
  EXPECT_EQ(Run("run", {"--start"}).exit, 0) << "in another order";
}

TEST_F(PartialRunTest, FromAnyStartAllOrdersAreLookedFor) {
  WriteNode("a", Add(1, 1, R"(,"reads":{"n":7})"));
  WriteNode("b", Add(2, 1, R"(,"reads":{"n":5})"));
  EXPECT_EQ(Run("run", {"--start"}).exit, 0) << Run("run", {"--start"}).out;
  WriteNode("b", Add(2, 1, R"(,"reads":{"n":4})"));
  EXPECT_EQ(Run("run", {"--start"}).exit, 1);
  Write("lost.jsonl", R"({"seq":1,"kind":"lost","lost_count":2})"
                      "\n" +
                          Add(1, 5, R"(,"updates":{"n":20})"));
  const VerbRun lossy = Run("lost.jsonl", {"--start", "--accept-doubt", "lost-events"});
  EXPECT_EQ(lossy.exit, 0) << lossy.out;
}

TEST_F(PartialRunTest, TheReturnAloneMaySayWhatItWas) {
  const std::string call = R"({"seq":1,"kind":"call","operation":"x"})"
                           "\n";
  const auto returned = [&](int k) {
    return R"({"seq":2,"kind":"return","operation":"x","action":"Add","args":{"k":)" + std::to_string(k) +
           R"(},"updates":{"n":2}})"
           "\n";
  };
  Write("calls.jsonl", call + returned(2));
  EXPECT_EQ(Run("calls.jsonl").exit, 0) << Run("calls.jsonl").out;
  Write("calls.jsonl", call + returned(1));
  EXPECT_EQ(Run("calls.jsonl").exit, 1);
  Write("calls.jsonl", returned(2));
  EXPECT_EQ(Run("calls.jsonl").exit, 3) << "nobody called";
}

TEST_F(PartialRunTest, ClocksThatOrderNothingAreSaid) {
  const auto write = [&](const std::string& header) {
    WriteNode("a", Add(1, 1, R"(,"hybrid_ns":2000,"reads":{"n":2})"), header);
    WriteNode("b", Add(2, 1, R"(,"hybrid_ns":9000)"), header);
  };
  write(R"(,"clock_error_ns":10)");
  EXPECT_EQ(Run("run").exit, 1) << "a's event was before b's";
  write("");
  const VerbRun run = Run("run");
  EXPECT_EQ(run.exit, 2);
  EXPECT_NE(run.out.find("clock_error_ns"), std::string::npos) << run.out;
  EXPECT_EQ(Run("run", {"--accept-doubt", "unused-clock"}).exit, 0);
}

TEST_F(PartialRunTest, WhereAnOrderIsLookedForUnreadFieldsAreSaidToo) {
  WriteNode("a", Add(1, 1, R"(,"reads":{"n":2})"));
  WriteNode("b", Add(2, 1));
  EXPECT_EQ(Run("run", {"--strict"}).exit, 0) << Run("run", {"--strict"}).out;
  WriteNode("b", Add(2, 1, R"(,"wall_ns":5,"true_ns":5)"));
  EXPECT_EQ(Run("run", {"--strict"}).exit, 0);
  WriteNode("b", Add(2, 1, R"(,"operation":"o1")"));
  const VerbRun run = Run("run", {"--strict"});
  EXPECT_EQ(run.exit, 2);
  EXPECT_EQ(run.json()["vacuity"]["unread_fields"], json::parse(R"(["operation"])"));
}

TEST_F(PartialRunTest, TheCommandThatRepeatsAViolationHasWhatItHangsOn) {
  WriteNode("a", Add(1, 1, R"(,"reads":{"n":2})"));
  WriteNode("b", Add(2, 1));
  const VerbRun run = Check({Path("run"), "--spec", Path("Count.tla"), "--assume-order", "--max-lost", "3"});
  EXPECT_EQ(run.exit, 1);
  EXPECT_NE(run.out.find(" --assume-order --max-lost 3\n"), std::string::npos) << run.out;
}

// --- --at, where one order is not enough

TEST_F(PartialRunTest, StatesAtAnEventAreThoseOfAnOrderThatExplainsIt) {
  WriteNode("a", Add(1, 1, R"(,"reads":{"n":2})") + Add(3, 2));
  WriteNode("b", Add(2, 1));
  const VerbRun run = Run("run", {"--at", "3"});
  ASSERT_EQ(run.exit, 0) << run.out << run.err;
  const json check = run.json()["checks"][0];
  EXPECT_EQ(check["states"], json::parse(R"([{"n":6}])")) << run.out;
  EXPECT_EQ(check["order"].size(), 3U);
  Write("calls.jsonl", R"({"seq":1,"kind":"call","operation":"x","action":"Add","args":{"k":2}})"
                       "\n"
                       R"({"seq":2,"kind":"return","operation":"x"})"
                       "\n" +
                           Add(3, 3));
  EXPECT_EQ(Run("calls.jsonl", {"--at", "2"}).json()["checks"][0]["states"], json::parse(R"([{"n":2}])"));
}

TEST_F(PartialRunTest, AnEventThatIsNotThereHasNoStates) {
  Write("short.jsonl", Add(1, 1));
  const VerbRun run = Run("short.jsonl", {"--at", "7"});
  EXPECT_EQ(run.exit, 3);
  EXPECT_NE(run.err.find("has 1 event"), std::string::npos) << run.err;
  const VerbRun zero = Run("short.jsonl", {"--at", "0"});
  EXPECT_EQ(zero.exit, 3);
  EXPECT_LT(zero.err.size(), 200U) << zero.err;
}

}  // namespace
}  // namespace kelpie::cli::partial_run_test
