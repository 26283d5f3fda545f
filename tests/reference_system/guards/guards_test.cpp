// What the conditions inside the machines are worth. Each one is left out in turn, and the runs without it are judged:
// by the specifications, by clients, and by whether the program goes on. The tables in testdata/ keep the verdicts, and
// say of each guard that nobody misses why it stays; README.md says what counts as a guard.
//
// KELPIE_UPDATE_GOLDEN=1 judges what is not in the tables and drops what is no more, KELPIE_GUARDS_ALL=1 repeats the
// run of every guard that is missed, not of some. Both together judge the guards again that nobody missed.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <map>
#include <set>
#include <sstream>
#include <utility>

#include "tests/support/cli_fixture.h"
#include "tests/reference_system/guards/guard_runs.h"
#include "tests/reference_system/guards/guard_table.h"
#include "tests/support/places.h"

namespace kelpie::guards::guards_test {
namespace {

constexpr std::uint64_t kSeeds = 6;         // of runs that say what decides a step
constexpr std::uint64_t kJudgedSeeds = 12;  // and of those that may show that it is missed
constexpr std::uint32_t kAlone = 12;  // decisions of such a run that are made without the condition, one at a time
// The last one is made of the machines of two others, as one process.
constexpr const char* kWhole = "ownership";
constexpr std::array<const char*, 8> kSystems = {"lease", "log",      "migration", "membership",
                                                 "agent", "registry", "store",     kWhole};
constexpr std::array<const char*, 2> kParts = {"migration", "membership"};

std::vector<std::string> Conditions() {
  return {
#define KELPIE_CONDITION(name, neutral) name,
#include "conditions.inc"
#undef KELPIE_CONDITION
  };
}

std::string Table(const std::string& system) {
  return std::string(kSourceDir) + "/tests/reference_system/guards/testdata/" + system + ".tsv";
}

Rows RowsOfParts() {
  Rows rows;
  for (const char* part : kParts) {
    for (Row& row : ReadRows(Table(part))) rows.push_back(std::move(row));
  }
  return rows;
}

// How much an ending says of what was left out.
std::size_t RankOf(const std::string& verdict) {
  constexpr std::array<const char*, 6> kRanks = {"-", "allowed", "falls", "burdens", "noticed", "refused"};
  return static_cast<std::size_t>(std::find(kRanks.begin(), kRanks.end(), verdict) - kRanks.begin());
}

bool IsSet(const char* variable) { return std::getenv(variable) != nullptr; }

class GuardSweep : public cli::CliTest, public ::testing::WithParamInterface<const char*> {
 protected:
  GuardSweep() : conditions_(Conditions()), kept_(ReadRows(Table(GetParam()))) {}

  // What a part misses by itself is not judged again in the whole.
  [[nodiscard]] bool IsOfSystem(const std::string& condition) const {
    const std::string system = GetParam();
    if (system == kWhole) {
      const Row* row = Find(of_parts_, condition);
      return row != nullptr && !row->is_missed();
    }
    const std::string folder = system == "log" ? "wal" : system == "store" ? "transaction" : system;
    return condition.starts_with(folder + "/");
  }
  // Empty: none.
  [[nodiscard]] std::string StepOf(std::size_t condition, GuardRuns& runs) {
    if (taken_.empty()) {
      for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) taken_.merge(runs.TakenWithout(seed));
    }
    const auto taken = taken_.find(condition);
    return taken == taken_.end() ? "" : taken->second;
  }
  // The condition is left out from its first decision on, from the middle of the run on, when the system is what it is
  // for, and at single decisions. The last says more where what comes of the first ends the program.
  void Judge(std::size_t condition, Row& row, GuardRuns& runs) const {
    row.verdict = "-";
    for (std::uint64_t seed = 1; seed <= kJudgedSeeds; ++seed) {
      const std::vector<std::uint32_t>& decided = runs.Decided(seed);
      const std::uint32_t count = condition < decided.size() ? decided[condition] : 0;
      std::set<std::pair<std::uint32_t, bool>> omissions = {{1, false}, {count / 2 + 1, false}};
      for (std::uint32_t i = 0; i < kAlone; ++i) omissions.emplace(count * i / kAlone + 1, true);
      for (const auto& [from, is_alone] : omissions) {
        if (from > count) continue;  // the run would be the same
        const Ending ending = runs.Without({condition, seed, from, is_alone});
        if (RankOf(ending.kind) <= RankOf(row.verdict)) continue;
        row.verdict = ending.kind;
        if (ending.kind != "allowed") row.reason = ending.reason;
        row.seed = seed;
        row.from = from;
        row.is_alone = is_alone;
        if (ending.kind == "refused") return;
      }
    }
    AskClients(condition, row, runs);
  }
  void AskClients(std::size_t condition, Row& row, const GuardRuns& runs) const {
    for (std::uint64_t seed = 1; seed <= kJudgedSeeds; ++seed) {
      const Ending ending = runs.HeardWithout({.condition = condition, .seed = seed});
      if (ending.kind != "noticed") continue;
      row.verdict = ending.kind;
      row.reason = ending.reason;
      row.seed = seed;
      row.from = 1;
      row.is_alone = false;
      return;
    }
  }
  [[nodiscard]] Row RowOf(std::size_t condition, const Row* kept, GuardRuns& runs) {
    const bool is_again = IsSet("KELPIE_GUARDS_ALL") && IsSet("KELPIE_UPDATE_GOLDEN");
    if (kept != nullptr && (!is_again || !kept->is_guard() || kept->is_missed())) return *kept;
    Row row = kept != nullptr ? *kept : Row{.condition = conditions_[condition]};
    if (kept == nullptr) {
      const std::string step = StepOf(condition, runs);
      if (step.empty()) return row;
      row.takes = step;
    }
    Judge(condition, row, runs);
    return row;
  }

  // What is judged is written at once: who stops it can go on later.
  void Keep(Rows rows) const {
    for (const Row& row : kept_) {
      if (Find(rows, row.condition) == nullptr) rows.push_back(row);
    }
    WriteRows(Table(GetParam()), rows);
  }

  std::vector<std::string> conditions_;
  Rows kept_;
  const Rows of_parts_ = RowsOfParts();
  std::map<std::size_t, std::string> taken_;  // by condition
};

TEST_P(GuardSweep, EveryConditionIsListedAndEverySpareGuardExplained) {
  Rows rows;
  GuardRuns runs(GetParam(), Path("run"));
  for (std::size_t i = 0; i < conditions_.size(); ++i) {
    if (!IsOfSystem(conditions_[i])) continue;
    const Row* row = Find(kept_, conditions_[i]);
    if (row == nullptr && !IsSet("KELPIE_UPDATE_GOLDEN")) {
      ADD_FAILURE() << conditions_[i] << "\n  is new: KELPIE_UPDATE_GOLDEN=1 judges it";
      continue;
    }
    rows.push_back(RowOf(i, row, runs));
    if (row == nullptr) Keep(rows);
    if (rows.back().is_guard()) {
      EXPECT_GT(rows.back().reason.size(), 3U) << conditions_[i] << "\n  can be left out: say why it stays";
    }
  }
  if (IsSet("KELPIE_UPDATE_GOLDEN")) return WriteRows(Table(GetParam()), rows);
  for (const Row& row : kept_) {
    EXPECT_NE(Find(rows, row.condition), nullptr) << row.condition << "\n  is no more: KELPIE_UPDATE_GOLDEN=1 drops it";
  }
}

// Every third, in the run that the table names; where that run has become another, in any.
TEST_P(GuardSweep, GuardsAreMissedAsTheTableSays) {
  GuardRuns runs(GetParam(), Path("run"));
  const std::size_t every = IsSet("KELPIE_GUARDS_ALL") ? 1 : 3;
  std::size_t place = 0;
  for (std::size_t i = 0; i < conditions_.size(); ++i) {
    const Row* row = Find(kept_, conditions_[i]);
    if (row == nullptr || !row->is_missed() || place++ % every != 0) continue;
    const Omission omission = {i, row->seed, row->from, row->is_alone};
    const Ending ending = row->verdict == "noticed" ? runs.HeardWithout(omission) : runs.Without(omission);
    if (ending.kind == row->verdict) continue;
    Row again = *row;
    Judge(i, again, runs);
    EXPECT_TRUE(again.is_missed()) << conditions_[i];
  }
  EXPECT_GT(place, 0U);
}

INSTANTIATE_TEST_SUITE_P(Systems, GuardSweep, ::testing::ValuesIn(kSystems),
                         [](const auto& tested) { return std::string(tested.param); });

// Many of the others are spared because a specification leaves open what is wise but not needed. README.md has these
// numbers.
TEST(GuardSweepTest, MostGuardsAreMissed) {
  std::map<std::string, std::size_t> counts;  // by verdict
  std::size_t guards = 0;
  std::size_t later = 0;
  const Rows of_whole = ReadRows(Table(kWhole));
  for (const char* system : kSystems) {
    std::map<std::string, std::size_t> of_system;
    for (const Row& row : ReadRows(Table(system))) {
      const Row* in_whole = system == std::string(kWhole) ? nullptr : Find(of_whole, row.condition);
      if (in_whole != nullptr && in_whole->is_guard()) continue;  // counts there
      if (!row.decides_step()) {
        later += row.verdict == "refused" ? 1 : 0;
        continue;
      }
      ++counts[row.verdict];
      ++of_system[row.verdict];
      guards += row.is_guard() ? 1 : 0;
    }
    std::cout << "  " << system << ":";
    for (const auto& [verdict, count] : of_system) std::cout << " " << verdict << " " << count;
    std::cout << "\n";
  }
  const std::size_t seen = guards - counts["allowed"];
  std::ostringstream told;
  told << "Of " << guards << " guards, removal is detected for " << seen << " (" << 100 * seen / guards
       << " %): " << counts["refused"] << " by specifications, " << counts["noticed"] << " by clients, "
       << counts["burdens"] << " by extra load and " << counts["falls"] << " by a failure of the program.";
  std::cout << "  " << told.str() << "\n  " << later << " conditions decide no step at once, and are missed later\n";
  EXPECT_GE(100 * seen, 85 * guards);
  std::ifstream page(std::string(kSourceDir) + "/tests/reference_system/guards/README.md");
  const std::string text{std::istreambuf_iterator<char>(page), {}};
  EXPECT_NE(text.find(told.str()), std::string::npos) << "tests/reference_system/guards/README.md has to say: " << told.str();
}

}  // namespace
}  // namespace kelpie::guards::guards_test
