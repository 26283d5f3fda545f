// `explore --workers N` gives what one worker gives, byte for byte: counts, actions, counterexamples, violations that
// were gone past, the graph.
#include <atomic>
#include <stdexcept>

#include "checker/os/worker_pool.h"
#include "tests/support/cli_fixture.h"
#include "tests/support/places.h"

namespace kelpie::cli::workers_test {
namespace {

using nlohmann::json;

// Small models with one worker take milliseconds; the table has them in every style. Smaller ones under sanitizers.
std::uint64_t GeneratedMax() {
  const char* text = std::getenv("KELPIE_EXPLORE_GENERATED_MAX");
  return text != nullptr ? std::stoull(text) / 10 : 12'000;
}

std::vector<json> Models() {
  std::ifstream in(std::string(kSourceDir) + "/tests/testdata/tlc_counts.json");
  const json table = json::parse(in);
  std::vector<json> models;
  for (const json& facts : table["models"]) {
    if (!facts["states_generated"].is_number() || facts["states_generated"] <= GeneratedMax()) models.push_back(facts);
  }
  return models;
}

class Workers : public CliTest {
 protected:
  static json Result(const std::string& spec, const std::string& config, const std::string& workers,
                     std::vector<std::string> more = {}) {
    std::vector<std::string> args = {spec, "--config", config, "--workers", workers, "--json"};
    args.insert(args.end(), more.begin(), more.end());
    json result = Explore(args).json();
    result.erase("seconds");
    result.erase("memory_bytes");  // there is more of it, and the same in every run
    result.erase("values");
    return result;
  }
};

TEST_F(Workers, GiveWhatOneGives) {
  const std::string root = std::string(kSourceDir) + "/";
  const std::vector<json> models = Models();
  ASSERT_GE(models.size(), 60U);
  for (const json& facts : models) {
    const std::string spec = root + facts["spec"].get<std::string>();
    const std::string config = root + facts["config"].get<std::string>();
    const char* const workers = (&facts - models.data()) % 2 == 0 ? "2" : "5";
    EXPECT_EQ(Result(spec, config, "1"), Result(spec, config, workers)) << config;
  }
}

TEST_F(Workers, NeedTheSameMemoryInEveryRun) {
  const std::string spec = std::string(kSourceDir) + "/tests/testdata/explore/queue";
  const auto bytes = [&] {
    return Explore({spec + ".tla", "--config", spec + ".cfg", "--workers", "3", "--json"}).json()["memory_bytes"];
  };
  const json first = bytes();
  EXPECT_GT(first, 0);
  for (int i = 0; i < 5; ++i) EXPECT_EQ(bytes(), first);
}

TEST_F(Workers, GoOnAsOneDoes) {
  const std::string root = std::string(kSourceDir) + "/tests/testdata/explore/";
  for (const char* name : {"counter_limit", "jugs_fails", "symmetry", "queue"}) {
    const std::string spec = root + (std::string(name) == "jugs_fails" ? "jugs" : name) + ".tla";
    const std::string config = root + name + ".cfg";
    EXPECT_EQ(Result(spec, config, "1", {"--continue"}), Result(spec, config, "3", {"--continue"})) << name;
  }
}

TEST_F(Workers, DrawTheGraphThatOneDraws) {
  const std::string spec = std::string(kSourceDir) + "/tests/testdata/explore/queue.tla";
  for (const char* form : {"dot", "json"}) {
    const VerbRun one = Explore({spec, "--dump-graph", form, "--workers", "1"});
    EXPECT_EQ(one.out, Explore({spec, "--dump-graph", form, "--workers", "4"}).out);
    EXPECT_FALSE(one.out.empty());
  }
}

// A state that one way of the constraints' leads to is reached by another one, found at the same time.
TEST_F(Workers, TakeNoStepThatIsForbidden) {
  const std::string config =
      Write("Grid.cfg", "INIT Init\nNEXT Next\nACTION_CONSTRAINT Allowed\nCHECK_DEADLOCK FALSE\n");
  const std::string spec = Write("Grid.tla",
                                 "---- MODULE Grid ----\nEXTENDS Integers\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\n"
                                 "Next == /\\ x + y < 60\n        /\\ \\E i, j \\in 0..2 : x' = x + i /\\ y' = y + j\n"
                                 "Allowed == (x' - x) + (y' - y) > 1 => (x + y) % 3 = 0\n====\n");
  const VerbRun one = Explore({spec, "--config", config, "--dump-graph", "json", "--workers", "1",
                               "--accept-doubt", "nothing-checked"});
  EXPECT_EQ(one.exit, 0);
  for (int i = 0; i < 5; ++i) {
    EXPECT_TRUE(one.out == Explore({spec, "--config", config, "--dump-graph", "json", "--workers", "3"}).out);
  }
}

// The first state of a view is judged, whoever finds another one meanwhile: here the others would break the invariant,
// and liveness is about where steps arrive.
TEST_F(Workers, JudgeTheFirstStateOfAView) {
  const std::string spec = Write("Seen.tla",
                                 "---- MODULE Seen ----\nEXTENDS Integers\nVARIABLES x, y, z\nvars == <<x, y, z>>\n"
                                 "Init == x \\in 0..300 /\\ y = 0 /\\ z = x\nMore == x < 4000 /\\ x' = x + 301\n"
                                 "Next == More /\\ y' \\in {0, 7} /\\ z' \\in {x', x' + 1}\n"
                                 "Spec == Init /\\ [][Next]_vars /\\ WF_vars(Next)\nShown == <<x>>\nQuiet == y = 0\n"
                                 "Ends == <>(x > 3999)\nNever == [][y' = 0]_vars\n====\n");
  const auto run = [&](const std::string& model, const std::string& workers) {
    const std::string config = Write("Seen.cfg", "SPECIFICATION Spec\nVIEW Shown\nCHECK_DEADLOCK FALSE\n" + model);
    return Result(spec, config, workers, {"--accept-doubt", "model-view"});
  };
  for (const char* model : {"INVARIANT Quiet\n", "PROPERTY Ends\nINVARIANT Quiet\n"}) {
    const json one = run(model, "1");
    EXPECT_EQ(one["result"], "ok") << one;
    EXPECT_EQ(one["states_distinct"], 4301);
    for (int i = 0; i < 5; ++i) EXPECT_EQ(one, run(model, "3"));
  }
  EXPECT_EQ(run("PROPERTY Never\n", "1")["violated"], "Never");
  EXPECT_EQ(run("PROPERTY Never\n", "1"), run("PROPERTY Never\n", "3"));
}

// Many permutations, and batches of many states.
TEST_F(Workers, FindTheSameImages) {
  const std::string spec = std::string(kSourceDir) + "/tests/testdata/explore/symmetry_sets.tla";
  const std::string config = Write("Sets.cfg",
                                   "CONSTANTS Voters = {v1, v2, v3, v4} Colors = {c1, c2, c3} None = None\nINIT Init\n"
                                   "NEXT Next\nINVARIANT Followed\nSYMMETRY Names\nCHECK_DEADLOCK FALSE\n");
  const json one = Result(spec, config, "1");
  EXPECT_EQ(one["result"], "ok");
  for (int i = 0; i < 3; ++i) EXPECT_EQ(one, Result(spec, config, "3"));
}

TEST_F(Workers, AreOneWhereOrderCanBeSeen) {
  Write("Prints.cfg", "INIT Init\nNEXT Next\n");
  const std::string spec = Write("Prints.tla",
                                 "---- MODULE Prints ----\nEXTENDS Integers, TLC\nVARIABLE x\nInit == x = 0\n"
                                 "Next == x < 5 /\\ PrintT(x) /\\ x' = x + 1\n====\n");
  const VerbRun run = Explore({spec, "--workers", "4", "--deadlock", "off", "--accept-doubt", "nothing-checked"});
  EXPECT_EQ(run.exit, 0);
  EXPECT_EQ(run.err, "0\n1\n2\n3\n4\n");
  EXPECT_NE(run.out.find("one worker:"), std::string::npos) << run.out;
}

TEST_F(Workers, MeetTheSameErrorFirst) {
  Write("Err.cfg", "INIT Init\nNEXT Next\n");
  const std::string spec = Write("Err.tla",
                                 "---- MODULE Err ----\nEXTENDS Integers\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\n"
                                 "Next == \\/ x' = x + 1 /\\ UNCHANGED y\n        \\/ y' = y + 1 /\\ UNCHANGED x\n"
                                 "        \\/ x + y = 40 /\\ x' = 1 \\div (x - 17) /\\ y' = y\n====\n");
  const std::string config = Path("Err.cfg");
  const json one = Result(spec, config, "1");
  EXPECT_EQ(one["result"], "evaluation");
  for (int i = 0; i < 5; ++i) EXPECT_EQ(one, Result(spec, config, "3"));
}

TEST_F(Workers, RecursionEndsInAnErrorOnEachThread) {
  Write("Deep.cfg", "INIT Init\nNEXT Next\n");
  const std::string spec = Write("Deep.tla",
                                 "---- MODULE Deep ----\nEXTENDS Integers\nVARIABLE x\nRECURSIVE Down(_)\n"
                                 "Down(n) == Down(n + 1)\nInit == x \\in 1..2000\n"
                                 "Next == IF x = 1500 THEN x' = Down(x) ELSE UNCHANGED x\n====\n");
  const VerbRun run = Explore({spec, "--workers", "4", "--json"});
  EXPECT_EQ(run.exit, 3);
  EXPECT_EQ(run.json()["diagnostics"][0]["code"], "evaluation-max-depth");
}

TEST_F(Workers, StopAtTheSameLimit) {
  const std::string root = std::string(kSourceDir) + "/tests/testdata/explore/queue";
  for (const char* limit : {"10", "57", "100"}) {
    EXPECT_EQ(Result(root + ".tla", root + ".cfg", "1", {"--max-states", limit}),
              Result(root + ".tla", root + ".cfg", "3", {"--max-states", limit}));
    EXPECT_EQ(Result(root + ".tla", root + ".cfg", "1", {"--depth", "3"}),
              Result(root + ".tla", root + ".cfg", "3", {"--depth", "3"}));
  }
}

TEST_F(Workers, ANumberIsExpected) {
  const std::string spec = std::string(kSourceDir) + "/tests/testdata/explore/queue.tla";
  for (const char* wrong : {"0", "-1", "many", "257"}) EXPECT_EQ(Explore({spec, "--workers", wrong}).exit, 3) << wrong;
  EXPECT_EQ(Explore({spec, "--workers", "auto"}).exit, 0);
}

// --- the threads themselves

TEST(WorkerPoolTest, EachJobRunsOnceARound) {
  os::WorkerPool pool(4);
  std::vector<std::atomic<int>> runs(4);
  for (std::size_t round = 1; round <= 2'000; ++round) {
    const std::size_t count = 1 + round % 4;
    std::atomic<std::size_t> sum = 0;
    pool.Run(count, [&](std::size_t worker) {
      ++runs[worker];
      sum += worker + 1;
    });
    ASSERT_EQ(sum, count * (count + 1) / 2);
  }
  EXPECT_EQ(runs[0], 2'000);
  EXPECT_EQ(runs[3], 500);
}

TEST(WorkerPoolTest, AnExceptionIsThrownToTheCaller) {
  os::WorkerPool pool(3);
  for (const std::size_t thrower : {0U, 1U, 2U}) {
    EXPECT_THROW(pool.Run(3,
                          [&](std::size_t worker) {
                            if (worker == thrower) throw std::runtime_error("no");
                          }),
                 std::runtime_error);
  }
  std::atomic<int> after = 0;
  pool.Run(3, [&](std::size_t) { ++after; });
  EXPECT_EQ(after, 3);
}

TEST(WorkerPoolTest, EachItemIsDoneOnce) {
  os::WorkerPool pool(3);
  for (const std::size_t count : {0U, 1U, 2U, 100U}) {
    std::vector<int> runs(count);
    pool.ForEach(count, [&](std::size_t item) { ++runs.at(item); });
    EXPECT_EQ(runs, std::vector<int>(count, 1));
  }
}

TEST(WorkerPoolTest, EachWorkerDoesTheSubmittedJobsInOrder) {
  std::vector<int> expected;
  std::vector<std::vector<int>> done(4);
  os::WorkerPool pool(4);
  std::uint64_t ticket = 0;
  for (int job = 0; job < 1'000; ++job) {
    expected.push_back(job);
    ticket = pool.Submit([&done, job](std::size_t worker) { done[worker].push_back(job); });
  }
  pool.Wait(ticket);
  EXPECT_EQ(done, (std::vector<std::vector<int>>{{}, expected, expected, expected}));
}

TEST(WorkerPoolTest, TheEarliestJobGivesTheExceptionAndNoLaterOneBegins) {
  std::atomic<bool> is_late_thrown = false;
  std::atomic<int> later_count = 0;
  os::WorkerPool pool(3);
  const std::uint64_t good = pool.Submit([](std::size_t) {});
  const std::uint64_t early = pool.Submit([&](std::size_t worker) {
    if (worker == 1) return;
    is_late_thrown.wait(false);
    throw std::range_error("early");
  });
  pool.Submit([&](std::size_t) {
    is_late_thrown = true;
    is_late_thrown.notify_one();
    throw std::logic_error("late");
  });
  const std::uint64_t last = pool.Submit([&](std::size_t) { ++later_count; });
  EXPECT_THROW(pool.Wait(last), std::range_error);
  EXPECT_THROW(pool.Wait(early), std::range_error);
  EXPECT_NO_THROW(pool.Wait(good));
  EXPECT_EQ(later_count, 0);
}

TEST(WorkerPoolTest, AThreadThatCannotBeSetUpFailsTheFirstJob) {
  std::atomic<int> ended_count = 0;
  {
    os::WorkerPool pool(3, [&](std::size_t worker, const std::function<void()>& serve) {
      if (worker == 2) throw std::range_error("no");
      serve();
      ++ended_count;
    });
    EXPECT_THROW(pool.Wait(pool.Submit([](std::size_t worker) { EXPECT_EQ(worker, 1U); })), std::range_error);
  }
  EXPECT_EQ(ended_count, 1);
}

// A frame of its own: the caller's thread must not have it.
[[gnu::noinline]] std::size_t UseLargeFrame() {
  volatile char large[32 << 20];
  for (std::size_t i = 0; i < sizeof large; i += 4096) large[i] = 1;
  return static_cast<std::size_t>(large[4096]);
}

TEST(WorkerPoolTest, ThreadsHaveALargeStack) {
  os::WorkerPool pool(2);
  std::atomic<std::size_t> sum = 0;
  pool.Run(2, [&](std::size_t worker) {
    if (worker == 1) sum += UseLargeFrame();
  });
  EXPECT_EQ(sum, 1U);
}

}  // namespace
}  // namespace kelpie::cli::workers_test
