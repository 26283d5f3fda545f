// `check` of traces that are still written, and of many traces: --follow, --jobs, --shard.
#include <atomic>
#include <csignal>
#include <functional>
#include <thread>

#include "checker/cli/default_jobs.h"
#include "checker/driver/following.h"
#include "checker/os/interrupt.h"
#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"
#include "trace/file/trace_reader.h"

namespace kelpie::cli::following_trace_test {
namespace {

using nlohmann::json;

class TracesTest : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    Write("Count.tla",
          "---- MODULE Count ----\nEXTENDS Naturals\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\n"
          "Up == x' = x + 1 /\\ UNCHANGED y\nDown == y < x /\\ y' = y + 1 /\\ UNCHANGED x\nNext == Up \\/ Down\n"
          "Spec == Init /\\ [][Next]_<<x, y>>\n====\n");
    Write("Count.cfg", "SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\n");
  }
  static std::string Up(int x) { return R"({"action":"Up","updates":{"x":)" + std::to_string(x) + "}}\n"; }
  // Of a run with a file for each process. `cause`: the event of the other node that it comes behind.
  static std::string Of(const std::string& node, int incarnation, int seq, const std::string& action,
                        const std::string& cause = "") {
    return R"({"node":")" + node + R"(","incarnation":)" + std::to_string(incarnation) + R"(,"seq":)" +
           std::to_string(seq) + R"(,"action":")" + action + "\"" +
           (cause.empty() ? "" : R"(,"causes":[)" + cause + "]") + "}\n";
  }
  static std::string Header(const std::string& node, int incarnation, const std::string& nodes = R"(["n1","n2"])") {
    return R"({"header":{"node":")" + node + R"(","incarnation":)" + std::to_string(incarnation) + R"(,"nodes":)" +
           nodes + "}}\n";
  }
  void Append(const std::string& name, const std::string& text) const {
    std::ofstream(folder_ / name, std::ios::binary | std::ios::app) << text;
  }
  // Checks while `write` runs. A check that waits for what never comes is ended by the test's time limit.
  VerbRun Follow(const std::string& trace, const std::function<void()>& write) {
    std::thread writer(write);
    VerbRun run = Check({Path(trace), "--spec", Path("Count.tla"), "--follow", "--json"});
    writer.join();
    return run;
  }
};

TEST_F(TracesTest, AFileThatGrowsIsReadToItsEndMark) {
  const VerbRun run = Follow("run.jsonl", [&] {
    const std::string text = Up(1) + Up(2) + Up(3) + "{\"kind\":\"end\"}\n";
    for (const char c : text) {  // no line comes at once
      Append("run.jsonl", std::string(1, c));
      std::this_thread::yield();
    }
  });
  EXPECT_EQ(run.exit, 0) << run.out << run.err;
  EXPECT_EQ(run.json()["events"], 3);
  EXPECT_EQ(run.json()["diagnostics"], json::array());
}

TEST_F(TracesTest, AViolationEndsTheWaiting) {
  const VerbRun run = Follow("run.jsonl", [&] { Append("run.jsonl", Up(1) + Up(3) + Up(4)); });
  EXPECT_EQ(run.exit, 1) << run.out << run.err;
  EXPECT_EQ(run.json()["failed_at"], 2);
}

TEST_F(TracesTest, ASignalEndsItWithTheVerdictSoFar) {
  Write("run.jsonl", Up(1) + Up(2) + R"({"action":"Up","upda)");
  std::signal(SIGTERM, SIG_IGN);  // one that comes before anybody waits
  std::atomic<bool> has_returned = false;
  std::thread interrupter([&] {
    while (!os::Interrupt::is_met() && !has_returned) {
      (void)std::raise(SIGTERM);
      std::this_thread::yield();
    }
  });
  const VerbRun run = Check({Path("run.jsonl"), "--spec", Path("Count.tla"), "--follow", "--json"});
  has_returned = true;
  interrupter.join();
  EXPECT_EQ(run.exit, 0) << run.out << run.err;
  EXPECT_EQ(run.json()["events"], 2);
  EXPECT_THAT(run.json()["doubts"].dump(), Mentions("\"unfinished-trace\""));
}

// n1 is refused. Whether n2 had done something before is known when n2 has spoken again.
TEST_F(TracesTest, AViolationWaitsForTheOtherNodes) {
  Write("run/n2.1.jsonl", Header("n2", 1) + Of("n2", 1, 1, "Up"));
  Write("run/n1.1.jsonl", Header("n1", 1) + Of("n1", 1, 1, "Down", R"(["n2",1,1])") +
                              Of("n1", 1, 2, "Down", R"(["n2",1,1])") + Of("n1", 1, 3, "Up", R"(["n2",1,2])"));
  const VerbRun late = Follow("run", [&] { Append("run/n2.1.jsonl", Of("n2", 1, 2, "Up", R"(["n1",1,2])")); });
  EXPECT_EQ(late.exit, 1) << late.out << late.err;
  EXPECT_EQ(late.json()["failed_at"], 3);
  // Concurrent with the refused event: it may have come first, and the order of all events is looked for at the end.
  Write("run/n2.1.jsonl", Header("n2", 1) + Of("n2", 1, 1, "Up"));
  Write("run/n1.1.jsonl",
        Header("n1", 1) + Of("n1", 1, 1, "Down", R"(["n2",1,1])") + Of("n1", 1, 2, "Down", R"(["n2",1,1])"));
  const VerbRun before = Follow("run", [&] {
    Append("run/n2.1.jsonl", Of("n2", 1, 2, "Up") + R"({"node":"n2","incarnation":1,"seq":3,"kind":"end"})" + "\n");
    Append("run/n1.1.jsonl", R"({"node":"n1","incarnation":1,"seq":3,"kind":"end"})" + std::string("\n"));
  });
  EXPECT_EQ(before.exit, 0) << before.out << before.err;
  EXPECT_EQ(before.json()["events"], 4);
}

TEST_F(TracesTest, AProcessThatIsStartedAgainGoesOnInItsOwnFile) {
  const std::string nodes = R"(["n1"])";
  const std::string cut = R"({"node":"n1","inca)";  // killed while it wrote
  Write("run/n1.1.jsonl", Header("n1", 1, nodes) + Of("n1", 1, 1, "Up") + cut);
  const VerbRun run = Follow("run", [&] {
    Append("run/n1.2.jsonl", Header("n1", 2, nodes) + Of("n1", 2, 1, "Down"));
    Append("run/n1.2.jsonl", R"({"node":"n1","incarnation":2,"seq":2,"kind":"end"})" + std::string("\n"));
  });
  EXPECT_EQ(run.exit, 0) << run.out << run.err;
  EXPECT_EQ(run.json()["events"], 2);
}

TEST_F(TracesTest, AFileThatBecomesShorterIsNoTrace) {
  const std::string path = Write("run.jsonl", Up(1) + Up(2));
  trace::file::ReaderOptions options;
  options.wait = [](const std::string& file) {
    std::filesystem::resize_file(file, 5);
    return true;
  };
  auto reader = trace::file::TraceReader::Open(path, options);
  ASSERT_TRUE(reader.ok());
  trace::file::LocatedEvent event;
  EXPECT_TRUE(reader->Next(event).ok());
  EXPECT_TRUE(reader->Next(event).ok());
  const auto third = reader->Next(event);
  ASSERT_FALSE(third.ok());
  EXPECT_THAT(third.error().message, Mentions("shorter", "followed"));
}

// --- many traces

json WithoutSeconds(json result) {
  for (json& check : result["checks"]) check.erase("seconds");
  result.erase("seconds");
  return result;
}

TEST_F(TracesTest, JobsChangeNothing) {
  std::vector<std::string> args;
  for (int i = 0; i < 12; ++i) {
    std::string text;
    for (int x = 1; x < 40 + i; ++x) text += Up(i % 3 == 2 && x == 20 + i ? 0 : x);
    args.push_back(Write("run-" + std::to_string(i) + ".jsonl", text));
  }
  args.insert(args.end(), {"--spec", Path("Count.tla"), "--json"});
  const VerbRun by_default = Check(args);
  args.insert(args.end(), {"--jobs", "1"});
  const VerbRun one = Check(args);
  args.back() = "4";
  const VerbRun four = Check(args);
  EXPECT_EQ(one.exit, 1);
  EXPECT_EQ(four.exit, 1);
  EXPECT_EQ(WithoutSeconds(one.json()), WithoutSeconds(four.json()));
  EXPECT_EQ(WithoutSeconds(one.json()), WithoutSeconds(by_default.json()));
}

TEST_F(TracesTest, TheDefaultIsAJobForEachCoreThatIsSafe) {
  constexpr std::uint64_t kGib = 1U << 30U;
  const std::vector<std::string> traces(6, Write("run/a.jsonl", Up(1)));
  EXPECT_EQ(DefaultJobCount(traces, {}, {4, 64 * kGib}), 4U);
  EXPECT_EQ(DefaultJobCount(traces, {}, {8, 64 * kGib}), 6U);
  EXPECT_EQ(DefaultJobCount(traces, {}, {4, kGib / 2}), 1U);
  EXPECT_EQ(DefaultJobCount({traces[0], "-"}, {}, {4, 64 * kGib}), 1U);
  EXPECT_EQ(DefaultJobCount(traces, {.evaluation = {.outside = {.may_execute = true}}}, {4, 64 * kGib}), 1U);
  const std::vector<std::string> folders = {Path("run"), Path("missing")};
  EXPECT_EQ(DefaultJobCount(folders, {}, {4, 3 * kGib}), 2U);
  std::filesystem::resize_file(traces[0], kGib / 32);
  EXPECT_EQ(DefaultJobCount(folders, {}, {4, 3 * kGib}), 1U);
}

TEST_F(TracesTest, ShardsShareTheTraces) {
  std::vector<std::string> traces;
  for (int i = 0; i < 5; ++i) traces.push_back(Write("run-" + std::to_string(i) + ".jsonl", Up(1)));
  std::vector<std::string> seen;
  for (const char* shard : {"1/2", "2/2"}) {
    std::vector<std::string> args = traces;
    args.insert(args.end(), {"--spec", Path("Count.tla"), "--json", "--shard", shard});
    const json result = Check(args).json();
    for (const json& check : result["checks"]) seen.push_back(check["trace"]);
  }
  EXPECT_EQ(seen, (std::vector<std::string>{traces[0], traces[2], traces[4], traces[1], traces[3]}));
  for (const char* shard : {"0/2", "3/2", "1", "a/b", "6/6"}) {
    std::vector<std::string> args = traces;
    args.insert(args.end(), {"--spec", Path("Count.tla"), "--shard", shard});
    const VerbRun run = Check(args);
    EXPECT_EQ(run.exit, 3) << shard;
    EXPECT_NE(run.err.find("--shard " + std::string(shard)), std::string::npos) << run.err;
  }
}

// Each run alone leaves something out; what both leave out is told.
TEST_F(TracesTest, CoverageIsOfAllTracesTogether) {
  Write("Shop.tla",
        "---- MODULE Shop ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\n"
        "Up == x < 5 /\\ x' = x + 1\nDown == x > 0 /\\ x' = x - 1\nReset == x > 7 /\\ x' = 0\n"
        "Jump == /\\ x < 5\n        /\\ IF x = 4 THEN x' = 0 ELSE x' = 4\n"
        "Next == Up \\/ Down \\/ Reset \\/ Jump\nSpec == Init /\\ [][Next]_x\nInv == x = 3 => x < 4\n====\n");
  Write("Shop.cfg", "SPECIFICATION Spec\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n");
  const auto act = [](const char* action) { return R"({"action":")" + std::string(action) + "\"}\n"; };
  const std::string up = Write("up.jsonl", act("Up") + act("Up") + act("Jump"));
  const std::string down = Write("down.jsonl", act("Up") + act("Down"));
  const auto never = [&](std::vector<std::string> traces) {
    traces.insert(traces.end(), {"--spec", Path("Shop.tla"), "--coverage", "--json"});
    const json exercised = Check(traces).json()["exercised"];
    EXPECT_EQ(exercised.size(), 1U);
    std::vector<std::string> texts;
    for (const auto& [action, count] : exercised[0]["actions"].items()) {
      if (count == 0) texts.push_back(action);
    }
    for (const json& dead : exercised[0]["never_true"]) texts.push_back(dead["text"]);
    return texts;
  };
  using Texts = std::vector<std::string>;
  const Texts both = never({up, down});
  EXPECT_EQ(both, never({down, up}));
  EXPECT_EQ(both, (Texts{"Reset", "x' = 0", "Reset", "x = 3"}));
  EXPECT_GT(never({up}).size(), both.size());
  EXPECT_NE(never({down}), both);
  const VerbRun text = Check({up, down, "--spec", Path("Shop.tla"), "--coverage"});
  EXPECT_NE(text.out.find("Shop over 2 traces\n  never taken:   Reset"), std::string::npos) << text.out;
  EXPECT_EQ(Check({up, "--spec", Path("Shop.tla"), "--json"}).json()["exercised"], nullptr);
}

// Clocks tick between everything, and others act: who reads what somebody wrote has to do with him all the same.
TEST_F(TracesTest, PairsAreOfActionsThatHaveToDoWithOneAnother) {
  const std::string spec =
      Write("Desk.tla",
            "---- MODULE Desk ----\nEXTENDS Naturals\nVARIABLES clock, left\nDesks == {\"a\", \"b\"}\n"
            "Init == clock = 0 /\\ left = [d \\in Desks |-> 0]\nTick == clock' = clock + 1 /\\ UNCHANGED left\n"
            "Put(d) == left' = [left EXCEPT ![d] = 1] /\\ UNCHANGED clock\n"
            "Take(d) == left[d] = 1 /\\ left' = [left EXCEPT ![d] = 0] /\\ UNCHANGED clock\n"
            "Next == Tick \\/ \\E d \\in Desks : Put(d) \\/ Take(d)\n====\n");
  Write("Desk.cfg", "INIT Init\nNEXT Next\n");
  const std::string trace = Write("desk.jsonl", R"({"action":"Put","args":{"d":"a"}}
{"action":"Tick"}
{"action":"Put","args":{"d":"b"}}
{"action":"Tick"}
{"action":"Take","args":{"d":"a"}}
{"action":"Put","args":{"d":"a"}}
)");
  const json pairs = Check({trace, "--spec", spec, "--coverage", "--json"}).json()["exercised"][0]["pairs"];
  EXPECT_EQ(pairs, json::parse(R"([{"first":"Put","second":"Take","events":1},
                                   {"first":"Tick","second":"Tick","events":1}])"));
}

// What the model can do in turn, and no trace did.
TEST_F(TracesTest, PairsOfActionsAreComparedWithAnExploration) {
  const std::string spec =
      Write("Door.tla",
            "---- MODULE Door ----\nVARIABLE s\nInit == s = \"shut\"\nOpen == s = \"shut\" /\\ s' = \"open\"\n"
            "Shut == s = \"open\" /\\ s' = \"shut\"\nLock == s = \"shut\" /\\ s' = \"locked\"\n"
            "Free == s = \"locked\" /\\ s' = \"shut\"\nNext == Open \\/ Shut \\/ Lock \\/ Free\n====\n");
  Write("Door.cfg", "INIT Init\nNEXT Next\n");
  const std::string trace = Write("day.jsonl", R"({"action":"Open"}
{"action":"Shut"}
{"action":"Lock"}
{"action":"Free"}
{"action":"Open"}
)");
  const std::string explored = Write("explored.json", Explore({spec, "--coverage", "--json"}).out);
  const std::vector<std::string> check = {trace, "--spec", spec, "--coverage", "--explored"};
  const auto with = [&](const std::string& file) {
    std::vector<std::string> all = check;
    all.push_back(file);
    return Check(all);
  };
  EXPECT_THAT(with(explored).out, Mentions("Free wrote: Lock\n", "Shut wrote: Open\n")) << with(explored).out;
  const json exercised =
      Check({trace, "--spec", spec, "--coverage", "--explored", explored, "--json"}).json()["exercised"][0];
  EXPECT_EQ(exercised["pairs"].size(), 4U);
  EXPECT_EQ(exercised["unseen_pairs"],
            json::parse(R"([{"first":"Free","second":"Lock"},{"first":"Shut","second":"Open"}])"));

  const VerbRun other = with(trace);
  EXPECT_EQ(other.exit, 3);
  EXPECT_THAT(other.err, Mentions("no result", "exploration")) << other.err;
  const VerbRun uncounted = with(Write("uncounted.json", Explore({spec, "--json"}).out));
  EXPECT_EQ(uncounted.exit, 3);
  EXPECT_THAT(uncounted.err, Mentions("no pairs")) << uncounted.err;
  EXPECT_EQ(with(Path("missing.json")).exit, 3);
  EXPECT_EQ(Check({trace, "--spec", spec, "--explored", explored}).exit, 3);  // nothing is counted
}

// Two shards, or a run of yesterday: what one exercised the other need not.
TEST_F(TracesTest, CoverageIsAddedUpOverCalls) {
  const std::string up = Write("up.jsonl", Up(1) + Up(2));
  const std::string down = Write("down.jsonl", Up(1) + "{\"action\":\"Down\"}\n");
  const std::vector<std::string> options = {"--spec", Path("Count.tla"), "--coverage", "--json"};
  const auto check = [&](std::vector<std::string> args) {
    args.insert(args.end(), options.begin(), options.end());
    return Check(args);
  };
  const std::string first = Write("first.json", check({up}).out);
  const json apart = check({down, "--covered", first}).json()["exercised"];
  EXPECT_EQ(apart, check({up, down}).json()["exercised"]);
  EXPECT_EQ(apart[0]["traces"], 2);
  EXPECT_EQ(apart[0]["actions"]["Up"], 3);
  EXPECT_EQ(check({down, "--covered", up}).exit, 3);
}

TEST_F(TracesTest, OneTraceIsFollowedAtATime) {
  const std::string trace = Write("run.jsonl", Up(1));
  const VerbRun run = Check({trace, trace, "--spec", Path("Count.tla"), "--follow"});
  EXPECT_EQ(run.exit, 3);
  EXPECT_THAT(run.err, Mentions("--follow: ", "one trace")) << run.err;
}

}  // namespace
}  // namespace kelpie::cli::following_trace_test
