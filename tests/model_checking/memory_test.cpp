// --max-memory and --spill: a limit that is named, values that are given back, and files that hold what memory shall
// not.
#include <filesystem>

#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::memory_test {
namespace {

using nlohmann::json;

class Memory : public CliTest {
 protected:
  // 600 times 600 states of two small numbers: large tables, few values.
  std::string Pairs() {
    Write("Pairs.cfg", "INIT Init\nNEXT Next\n");
    return Write(
        "Pairs.tla",
        "---- MODULE Pairs ----\nEXTENDS Integers\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\n"
        "Next == \\/ x' = (x + 1) % 600 /\\ UNCHANGED y\n        \\/ y' = (y + 1) % 600 /\\ UNCHANGED x\n====\n");
  }
  // 300,000 states of one value each.
  std::string Values() {
    Write("Values.cfg", "INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n");
    return Write("Values.tla",
                 "---- MODULE Values ----\nEXTENDS Integers\nVARIABLE x\nInit == x = <<0, {}>>\n"
                 "Next == x[1] < 300000 /\\ x' = <<x[1] + 1, {x[1]}>>\n====\n");
  }
  // 60,000 states, and four times as many with values of their own that the constraint cuts off.
  std::string CutOff() {
    Write("CutOff.cfg", "INIT Init\nNEXT Next\nCONSTRAINT IsKept\nCHECK_DEADLOCK FALSE\n");
    return Write("CutOff.tla",
                 "---- MODULE CutOff ----\nEXTENDS Integers\nVARIABLES n, s\nInit == n = 0 /\\ s = {}\n"
                 "Next == n < 59999 /\\ n' = n + 1 /\\ \\E k \\in 0..4 : s' = IF k = 0 THEN {} ELSE {4 * n + k}\n"
                 "IsKept == s = {}\n====\n");
  }
};

TEST_F(Memory, IsReportedAlikeInEveryRun) {
  const json first = Explore({Values(), "--json", "--max-states", "1000"}).json();
  const json second = Explore({Values(), "--json", "--max-states", "1000"}).json();
  EXPECT_GT(first["memory_bytes"].get<std::uint64_t>(), 100'000U);
  EXPECT_EQ(first["memory_bytes"], second["memory_bytes"]);
  EXPECT_EQ(first["spilled_bytes"], 0);
}

TEST_F(Memory, BeyondTheLimitItEndsAndNamesTheOption) {
  const VerbRun run = Explore({Pairs(), "--max-memory", "4", "--json"});
  EXPECT_EQ(run.exit, 2);
  const json result = run.json();
  EXPECT_EQ(result["result"], "limit");
  EXPECT_EQ(result["limit"]["option"], "--max-memory");
  EXPECT_LT(result["states_distinct"].get<std::uint64_t>(), 360'000U);
  EXPECT_GT(result["values"]["count"], 100);
  EXPECT_EQ(result["values"]["collected"], 0);
}

TEST_F(Memory, ValuesOfStatesThatWereCutOffAreGivenBack) {
  const json whole = Explore({CutOff(), "--json", "--accept-doubt", "nothing-checked"}).json();
  EXPECT_EQ(whole["states_distinct"], 60'000);
  EXPECT_EQ(whole["values"]["collections"], 0);
  EXPECT_GT(whole["values"]["count"].get<std::uint64_t>(), 200'000U);
  EXPECT_GT(whole["values"]["bytes"].get<std::uint64_t>(), 16U << 20);
  for (const char* workers : {"1", "2"}) {
    const VerbRun run =
        Explore({CutOff(), "--max-memory", "16", "--workers", workers, "--json", "--accept-doubt", "nothing-checked"});
    EXPECT_EQ(run.exit, 0);
    const json result = run.json();
    for (const char* field : {"result", "states_generated", "states_distinct", "depth", "actions"})
      EXPECT_EQ(result[field], whole[field]);
    EXPECT_GT(result["values"]["collected"].get<std::uint64_t>(), 50'000U);
    EXPECT_GT(result["values"]["collections"], 0);
    EXPECT_LT(result["memory_bytes"].get<std::uint64_t>(), 16U << 20);
  }
  const VerbRun text = Explore({CutOff(), "--max-memory", "16"});
  EXPECT_NE(text.out.find(" were given back (collections: "), std::string::npos) << text.out;
}

TEST_F(Memory, TablesInFilesGiveTheSameCounts) {
  const json whole = Explore({Pairs(), "--json"}).json();
  for (const char* workers : {"1", "2"}) {
    const VerbRun run =
        Explore({Pairs(), "--max-memory", "4", "--spill", folder_.string(), "--workers", workers, "--json"});
    EXPECT_EQ(run.exit, 0);
    const json result = run.json();
    EXPECT_EQ(result["states_distinct"], 360'000);
    for (const char* field : {"states_generated", "states_distinct", "depth"}) EXPECT_EQ(result[field], whole[field]);
    EXPECT_GT(result["spilled_bytes"].get<std::uint64_t>(), 4'000'000U);
    EXPECT_LT(result["memory_bytes"].get<std::uint64_t>(), 4'000'000U);
  }
  // The files had no names.
  for (const auto& entry : std::filesystem::directory_iterator(folder_)) {
    EXPECT_TRUE(entry.path().extension() == ".tla" || entry.path().extension() == ".cfg") << entry.path();
  }
}

TEST_F(Memory, ValuesCountUnlessTheyAreSpilled) {
  EXPECT_EQ(Explore({Values(), "--max-memory", "8", "--json"}).json()["limit"]["option"], "--max-memory");
  const VerbRun run = Explore({Values(), "--max-memory", "8", "--spill", folder_.string(), "--json",
                               "--accept-doubt", "nothing-checked"});
  EXPECT_EQ(run.exit, 0);
  EXPECT_EQ(run.json()["states_distinct"], 300'001);
}

TEST_F(Memory, TheGraphAndTheSearchOfLivenessCount) {
  Write("Ring.cfg", "SPECIFICATION Spec\nPROPERTY Returns\n");
  const std::string ring = Write("Ring.tla", R"(---- MODULE Ring ----
EXTENDS Integers
VARIABLES x, y
Next == x' = (x + 1) % 200 /\ \E d \in 0..19 : y' = (y + d) % 200
Spec == x = 0 /\ y = 0 /\ [][Next]_<<x, y>> /\ WF_x(x' = (x + 1) % 200)
Returns == []<>(x = 0)
====
)");
  EXPECT_EQ(Explore({ring, "--max-memory", "4", "--workers", "1", "--skip-liveness"}).exit, 0);
  for (const int mib : {4, 9}) {
    const json result = Explore({ring, "--max-memory", std::to_string(mib), "--workers", "1", "--json"}).json();
    EXPECT_EQ(result["limit"]["option"], "--max-memory");
    EXPECT_EQ(result["states_distinct"] == 40'000, mib == 9);
  }
  EXPECT_EQ(Explore({ring, "--max-memory", "16", "--workers", "1"}).exit, 0);
}

TEST_F(Memory, ADirectoryThatTakesNoFilesIsAnError) {
  const VerbRun run = Explore({Pairs(), "--max-memory", "4", "--spill", "/proc", "--json"});
  EXPECT_EQ(run.exit, 3);
  EXPECT_THAT(run.json()["diagnostics"][0]["message"].get<std::string>(), Mentions("/proc: ", "no file"));
  const VerbRun missing = Explore({Pairs(), "--max-memory", "4", "--spill", Path("none")});
  EXPECT_EQ(missing.exit, 3);
  const VerbRun alone = Explore({Pairs(), "--spill", folder_.string()});
  EXPECT_EQ(alone.exit, 3);
}

}  // namespace
}  // namespace kelpie::cli::memory_test
