// Two sets of runs, and the baseline file.
#include "tests/diff/diff_fixture.h"
#include "tests/support/chance.h"

namespace kelpie::cli::sets_test {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class SetsDiffTest : public DiffTest {
 protected:
  struct Behavior {
    bool doubles = true;
    int attempts = 1;  // deposits for each request
    int amount_max = 5;
    int delay_ms = 10;
    int machine_factor = 1;
    int machine_added_ms = 0;  // to each step
  };

  // Ids and the origin of the clock differ in all runs.
  std::string WriteRuns(const std::string& folder, const Behavior& behavior, int count = 10) {
    for (int run = 0; run < count; ++run) {
      Lines lines;
      auto now_ms = static_cast<std::int64_t>(1'000'000 * ++run_count_);
      const auto after = [&](int delay_ms) {
        now_ms += behavior.machine_factor * (delay_ms + static_cast<std::int64_t>(random_.Below(4))) +
                  behavior.machine_added_ms;
        return "'wall_ns':" + std::to_string(now_ms * 1'000'000);
      };
      for (std::size_t left = 8 + random_.Below(4); left > 0; --left) {
        const std::string request = "r" + std::to_string(random_.Below(1'000'000'000));
        const std::string account = "a" + std::to_string(1 + random_.Below(2));
        lines.push_back(Begin(request, after(1)));
        for (int i = 0; i < behavior.attempts; ++i)
          lines.push_back(Deposit(account, random_.Below(2) == 0 ? 1 : behavior.amount_max, after(1)));
        if (behavior.doubles && left % 2 == 0) lines.push_back(Double(account, after(1)));
        lines.push_back(End(request, 0, after(behavior.delay_ms)));
      }
      WriteLines(folder + "/run-" + std::to_string(run) + "/trace.jsonl", lines);
    }
    return Path(folder);
  }

  VerbRun DiffSets(Lines arguments) {
    arguments.insert(arguments.end(), {"--spec", Path("spec/Bank.tla")});
    return Diff(std::move(arguments));
  }

  // "lost action: Double"
  Lines FindingsFor(const Behavior& head, Lines more = {}) {
    more.insert(more.end(), {"--base", WriteRuns("base", {}), "--head", WriteRuns("head", head), "--json"});
    const VerbRun run = DiffSets(std::move(more));
    const nlohmann::json result = run.json();
    Lines findings;
    for (const nlohmann::json& finding : result.at("findings")) {
      findings.push_back(finding["change"].get<std::string>() + " " + finding["measure"].get<std::string>() + ": " +
                         finding["outcome"].get<std::string>());
      EXPECT_TRUE(finding["example"].is_object() || finding["measure"] == "steps in a run") << findings.back();
    }
    EXPECT_EQ(run.exit, findings.empty() ? 0 : 1);
    return findings;
  }

  test::Choices random_{1};
  std::size_t run_count_ = 0;
};

TEST_F(SetsDiffTest, IdsAndClocksAreNoise) { EXPECT_THAT(FindingsFor({}), IsEmpty()); }

TEST_F(SetsDiffTest, ALostActionComesFirst) {
  const Lines findings = FindingsFor({.doubles = false});
  ASSERT_THAT(findings, Contains("lost step after Deposit for the same a: Double"));
  EXPECT_EQ(findings.front(), "lost action: Double");
}

TEST_F(SetsDiffTest, AChangedFrequencyAndANewSequence) {
  const Lines findings = FindingsFor({.attempts = 3});
  EXPECT_THAT(findings, Contains("higher action: Deposit"));
  EXPECT_THAT(findings, Contains("gained step after Deposit on the same node: Deposit"));
}

TEST_F(SetsDiffTest, ANewValueAndANewGuardOutcome) {
  const Lines findings = FindingsFor({.amount_max = 60});
  EXPECT_THAT(findings, Contains("gained n in Deposit: 60"));
  EXPECT_THAT(findings, Contains("lost n in Deposit: 5"));
  EXPECT_THAT(findings, Contains("gained `n <= 50` in Deposit: FALSE"));
  EXPECT_THAT(FindingsFor({.amount_max = 60}, {"--no-guards"}), Not(Contains(HasSubstr("n <= 50"))));
  EXPECT_THAT(FindingsFor({.amount_max = 60}, {"--no-guards", "--ignore", "args.n"}), IsEmpty());
}

TEST_F(SetsDiffTest, AViolationIsANoteAndNoGuardFinding) {
  const VerbRun run = DiffSets(
      {"--base", WriteRuns("base", {}), "--head", WriteRuns("head", {.amount_max = 150}), "--ignore", "args.n"});
  EXPECT_TRUE(Ends(run, 0, "guards of 0 base runs and 10 head"));
}

TEST_F(SetsDiffTest, AChangedLatency) {
  const Lines findings = FindingsFor({.delay_ms = 30}, {"--latency", "Begin:End:r"});
  EXPECT_THAT(findings, Contains("higher time from Begin to End for the same r: median"));
  EXPECT_THAT(findings, Contains("higher time from Begin to the next End with the same r: 95th percentile"));
  EXPECT_THAT(FindingsFor({.delay_ms = 30}, {"--min-change", "1000"}), IsEmpty());
}

TEST_F(SetsDiffTest, ASlowerMachineIsADoubtAndHidesNoRegression) {
  for (Behavior head : {Behavior{.machine_factor = 3}, Behavior{.machine_added_ms = 6}}) {
    const Lines sets = {"--base", WriteRuns("base", {}), "--head", WriteRuns("head", head)};
    EXPECT_TRUE(Ends(DiffSets(sets), 2, "slower machine"));
    EXPECT_TRUE(Ends(DiffSets({"--base", sets[3], "--head", sets[1]}), 0, "faster machine"));
    EXPECT_THAT(FindingsFor(head, {"--same-machine"}),
                Contains("higher time from Begin to Deposit on the same node: median"));
    head.delay_ms = 60;
    const Lines findings = FindingsFor(head);
    EXPECT_THAT(findings, Contains("higher time from Begin to End for the same r: median"));
    EXPECT_THAT(findings, Not(Contains(HasSubstr("from Begin to Deposit"))));
  }
}

TEST_F(SetsDiffTest, TimeCanBeIgnored) {
  EXPECT_THAT(FindingsFor({.delay_ms = 30}, {"--ignore", "time"}), IsEmpty());
  EXPECT_THAT(FindingsFor({.delay_ms = 30}, {"--ignore", "wall_ns"}), IsEmpty());
  EXPECT_THAT(FindingsFor({.delay_ms = 30}, {"--ignore", "true_ns"}), Not(IsEmpty()));
  EXPECT_THAT(FindingsFor({.amount_max = 60}, {"--ignore", "time"}), Contains("gained n in Deposit: 60"));
}

TEST_F(SetsDiffTest, NeedsNoSpecification) {
  EXPECT_TRUE(Ends(Diff({"--base", WriteRuns("base", {}), "--head", WriteRuns("head", {.doubles = false})}), 1,
                   "lost    action Double"));
}

TEST_F(SetsDiffTest, ABaselineGivesTheAnswerOfItsRuns) {
  const std::string base = WriteRuns("base", {});
  const std::string head = WriteRuns("head", {.doubles = false, .amount_max = 60, .delay_ms = 30});
  const VerbRun direct = DiffSets({"--base", base, "--head", head, "--json", "--html", Path("direct.html")});
  ASSERT_TRUE(Ends(DiffSets({"--base", base, "--save-baseline", Path("baseline"), "--jobs", "3"}), 0, "10 runs"));
  std::filesystem::remove_all(base);
  EXPECT_EQ(DiffSets({"--baseline", Path("baseline"), "--head", head, "--json", "--html", Path("saved.html")}).out,
            direct.out);
  EXPECT_EQ(Read("saved.html"), Read("direct.html"));
  EXPECT_THAT(Read("saved.html"), HasSubstr("<circle"));
  const std::string windows = Write("windows", "\xEF\xBB\xBF" + Replaced(Read("baseline"), "\n", "\r\n"));
  EXPECT_EQ(DiffSets({"--base", windows, "--head", head, "--json"}).out, direct.out);
}

TEST_F(SetsDiffTest, ABaselineOfTheFirstVersionIsRead) {
  const std::string kept = std::string(kSourceDir) + "/tests/diff/testdata/baseline-1.jsonl";
  EXPECT_TRUE(Ends(DiffSets({"--baseline", kept, "--head", WriteRuns("same", {})}), 0));
  EXPECT_TRUE(Ends(DiffSets({"--baseline", kept, "--head", WriteRuns("other", {.doubles = false})}), 1,
                   "lost    action Double"));
}

TEST_F(SetsDiffTest, ABaselineThatDoesNotFit) {
  const std::string runs = WriteRuns("runs", {}, 6);
  ASSERT_TRUE(Ends(DiffSets({"--base", runs, "--save-baseline", Path("baseline")}), 0));
  const std::string text = Read("baseline");
  const auto with = [&](const std::string& content) {
    return DiffSets({"--baseline", Write("other", content), "--head", runs});
  };
  EXPECT_TRUE(Ends(with(Replaced(text, "\"Bank\"", "\"Shop\"")), 3, "specification Shop"));
  EXPECT_TRUE(Ends(with(Replaced(text, "baseline/1", "baseline/2")), 3, "other:1: error[other-format]"));
  EXPECT_TRUE(Ends(with(Double("a1")), 3, "this is no baseline"));
  EXPECT_TRUE(Ends(with(""), 3, "empty"));
  EXPECT_TRUE(Ends(with(text.substr(0, text.rfind("\n[") + 1)), 3, "more lines"));
  for (const char* series : {"x7", "x5", "x-1", "x99999999999999999999", "e99x6", "x6 ?"})
    EXPECT_TRUE(Ends(with(Replaced(text, "x6\"", series + std::string("\""))), 3, "this line is damaged")) << series;
  EXPECT_TRUE(Ends(DiffSets({"--baseline", Path("baseline"), "--head", runs, "--no-guards"}), 3, "other-settings"));
}

TEST_F(SetsDiffTest, TooFewRunsAndOtherBadInput) {
  const std::string few = WriteRuns("few", {}, 4);
  const std::string runs = WriteRuns("runs", {}, 5);
  EXPECT_TRUE(Ends(DiffSets({"--base", few, "--head", few}), 3, "give at least 5 runs a side"));
  EXPECT_TRUE(Ends(DiffSets({"--base", few, "--save-baseline", Path("baseline")}), 3, "too-few-runs"));
  EXPECT_FALSE(std::filesystem::exists(Path("baseline")));
  EXPECT_TRUE(Ends(DiffSets({"--base", few, "--head", WriteRuns("more", {}, 4), "--false-alarm-rate", "0.5"}), 0));
  EXPECT_TRUE(Ends(DiffSets({"--base", runs, runs + "/run-0/", "--head", runs}), 3, "repeated-run"));
  EXPECT_TRUE(Ends(DiffSets({"--base", runs, "--head", Path("absent")}), 3, "cannot-open"));
  EXPECT_TRUE(Ends(DiffSets({"--base", runs, "--head", runs, "--latency", "Begin:Stop"}), 3, "no-latency"));
  EXPECT_TRUE(Ends(DiffSets({"--base", runs, "--head", runs, "--latency", "Begin"}), 3, "FROM:TO"));
  EXPECT_TRUE(Ends(DiffSets({"--base", runs, "--head", runs, "--false-alarm-rate", "5"}), 3, "probability"));
  EXPECT_TRUE(Ends(DiffSets({"--base", runs, "--save-baseline", runs + "/run-0/trace.jsonl"}), 3));
  EXPECT_TRUE(Ends(DiffSets({"--base", runs}), 3, "--head is required"));
}

// The count allows the rate, but every run has something of its own, so any single run stands out.
TEST_F(SetsDiffTest, RunsThatCouldShowNothingAreTooFew) {
  for (int i = 0; i < 21; ++i)
    WriteLines((i < 20 ? "base/" : "head/") + std::to_string(i) + "/a.jsonl", {Line("Own" + std::to_string(i), "")});
  EXPECT_TRUE(
      Ends(Diff({"--base", Path("base"), "--head", Path("head"), "--false-alarm-rate", "0.05"}), 3, "chance alone"));
}

}  // namespace
}  // namespace kelpie::cli::sets_test
