// The whole way, many times: simulated runs of each system checked against its specification.
// Clean seeds conform and contain the situations in which a mistake would show. The test `demo`
// requires that every planted bug is caught at the check, the action and the conjunct that its declaration names.
#include "impl/main/simulate_verb.h"
#include "impl/main/system.h"
#include "tests/support/cli_fixture.h"
#include "tests/reference_system/runs/shrink.h"
#include "tests/support/places.h"
#include "tests/support/seeds.h"

namespace kelpie::cli::sweep_test {
namespace {

using nlohmann::json;

std::string OneLine(const std::string& text) {
  std::string out;
  for (const char c : text) {
    const bool is_space = c == ' ' || c == '\n' || c == '\t';
    if (!is_space) {
      out += c;
    } else if (!out.empty() && out.back() != ' ') {
      out += ' ';
    }
  }
  return out;
}

std::string GuardName(const std::string& spec, const std::string& action, const std::string& text) {
  return spec + "." + action + ": " + OneLine(text);
}

// Which guards were false in some run, for arguments that it knows of (`check --coverage`).
class GuardSweep {
 public:
  // A few runs have shown most, and the others are asked while something is left.
  [[nodiscard]] std::vector<std::string> OptionsOf(std::uint64_t seed) const {
    constexpr std::uint64_t kSeedsMin = 5;
    return seed <= kSeedsMin || !Unexplained().empty() ? std::vector<std::string>{"--coverage"}
                                                       : std::vector<std::string>();
  }
  void Note(const json& exercised) {
    for (const json& of_spec : exercised) NoteSpec(of_spec);
  }
  [[nodiscard]] bool is_complete() const { return Unexplained().empty(); }
  // never_false.def lists those that were not, and no others.
  void ExpectAllFalseOrExplained() const {
    EXPECT_GT(was_false_.size(), 20U);
    for (const std::string& guard : Unexplained()) {
      ADD_FAILURE() << guard << "\n  was true in every state that a run visited: no run could have shown a system "
                    << "without it. Look for a fault that leads there, or explain it in never_false.def";
    }
    const std::set<std::string> never_false = NeverFalse();
    for (const std::string& guard : Explained())
      EXPECT_TRUE(never_false.contains(guard)) << guard << "\n  was false; take it out of never_false.def";
    std::cout << "  guards that were false: " << was_false_.size() << ", never: " << never_false.size() << "\n";
  }

 private:
  void NoteSpec(const json& exercised) {
    const std::string spec = exercised["spec"];
    specs_.insert(spec);
    const auto key = [&](const json& guard) {
      return spec + guard["action"].get<std::string>() + guard["place"].dump();
    };
    for (const json& guard : exercised["guards"]) {
      if (guard["false"] > 0) was_false_.insert(key(guard));
    }
    for (const json& guard : exercised["never_false"])
      names_.emplace(key(guard), GuardName(spec, guard["action"], guard["text"]));
  }
  [[nodiscard]] std::set<std::string> NeverFalse() const {
    std::set<std::string> never_false;
    for (const auto& [key, name] : names_) {
      if (!was_false_.contains(key)) never_false.insert(name);
    }
    return never_false;
  }
  [[nodiscard]] std::set<std::string> Explained() const {
    std::set<std::string> explained;
#define KELPIE_NEVER_FALSE(spec, action, guard, reason) \
  if (specs_.contains(#spec)) explained.insert(GuardName(#spec, #action, guard));
#include "tests/reference_system/runs/never_false.def"
#undef KELPIE_NEVER_FALSE
    return explained;
  }
  [[nodiscard]] std::set<std::string> Unexplained() const {
    std::set<std::string> left = NeverFalse();
    for (const std::string& guard : Explained()) left.erase(guard);
    return left;
  }

  std::set<std::string> specs_;
  std::set<std::string> was_false_;
  std::map<std::string, std::string> names_;  // of those that were true all along some run
};

class Sweep : public CliTest {
 protected:
  // The run's summary; the run is in Path("run").
  json Simulate(std::uint64_t seed, const std::string& bug, const std::string& system = "lease", int steps = 3000) {
    std::vector<std::string> args{"--seed",   std::to_string(seed),
                                  "--steps",  std::to_string(steps),
                                  "--nodes",  "3",
                                  "--system", system,
                                  "--out",    Path("run"),
                                  "--force",  "--json"};
    if (!bug.empty()) args.insert(args.end(), {"--bug", bug});
    const VerbRun run = Call(cluster::RunSimulate, args);
    EXPECT_EQ(run.exit, 0) << run.err;
    return run.json();
  }
  VerbRun CheckRun(const std::string& spec = "KelpieLease", const std::vector<std::string>& more = {}) {
    std::vector<std::string> args{Path("run"), "--spec", std::string(kSourceDir) + "/tla/specs/" + spec + ".tla",
                                  "--json"};
    args.insert(args.end(), more.begin(), more.end());
    return Check(args);
  }
  void ExpectCleanRunsToBeWorthChecking(const std::string& system, const std::vector<std::string>& specs, int steps);
  static std::string Replay(std::uint64_t seed, const std::string& bug, const std::string& system = "lease",
                            int steps = 3000) {
    return "replay: ./kelpie simulate --system " + system + " --seed " + std::to_string(seed) + " --steps " +
           std::to_string(steps) + " --nodes 3" + (bug.empty() ? "" : " --bug " + bug) +
           " --out run && ./kelpie check run";
  }
  // How to have the failure again, and the smallest run that shows it.
  std::string Small(int exit, std::uint64_t seed, const std::string& system, int steps) {
    const std::string replay = Replay(seed, "", system, steps);
    if (exit != 1) return replay;  // nothing is violated
    cluster::SystemOptions options;
    options.system = system;
    options.lease.seed = seed;
    options.lease.steps = static_cast<std::uint64_t>(steps);
    return replay + "\nsmall: " + Shrink(JudgedRuns(Path("small")), options).Text();
  }
};

// Further seeds of an exercised system repeat its code, so a run on the fixed seeds stops there.
constexpr std::uint64_t kExercisedSeedsMin = 10;
constexpr std::uint64_t kFixedSeedsMax = 50;
bool HasEnough(const test::Seeds& seeds, bool is_exercised) {
  return seeds.are_fixed() && seeds.count() > kExercisedSeedsMin && is_exercised;
}

bool AreAllPositive(const std::map<std::string, std::uint64_t>& counts) {
  return std::ranges::all_of(counts, [](const auto& count) { return count.second > 0; });
}

TEST_F(Sweep, CleanSeedsConformAndAreWorthChecking) {
  std::map<std::string, std::vector<std::uint64_t>> counts;
  std::map<std::string, std::uint64_t> coverage;
  GuardSweep guards;
  test::Seeds seeds(1, kFixedSeedsMax);
  for (const std::uint64_t seed : seeds) {
    if (HasEnough(seeds, AreAllPositive(coverage) && guards.is_complete())) break;
    const json summary = Simulate(seed, "");
    const VerbRun run = CheckRun("KelpieLease", guards.OptionsOf(seed));
    ASSERT_EQ(run.exit, 0) << Small(run.exit, seed, "lease", 3000) << "\n" << run.out.substr(0, 4000);
    const json result = run.json();
    guards.Note(result["exercised"]);
    for (const auto& [action, count] : result["coverage"].items()) coverage[action] += count.get<std::uint64_t>();
    for (const char* name : {"takeovers", "unknown_commits", "late_landings", "fenced_writes", "crashes", "lapses"}) {
      counts[name].push_back(summary["summary"][name].get<std::uint64_t>());
    }
  }
  if (!seeds.are_fixed()) return;
  for (const auto& [action, count] : coverage) EXPECT_GT(count, 0U) << action << " never happened";
  guards.ExpectAllFalseOrExplained();
  for (auto& [name, values] : counts) {
    std::sort(values.begin(), values.end());
    std::uint64_t total = 0;
    for (const std::uint64_t value : values) total += value;
    EXPECT_GT(total, 0U) << name << " never happened";
    std::cout << "  " << name << ": median " << values[values.size() / 2] << ", total " << total << "\n";
  }
  EXPECT_GE(counts["takeovers"][counts["takeovers"].size() / 2], 3U);
  EXPECT_GE(counts["unknown_commits"][counts["unknown_commits"].size() / 2], 2U);
}

// The system's runs conform; over all of them every action was taken and everything that is counted happened.
void Sweep::ExpectCleanRunsToBeWorthChecking(const std::string& system, const std::vector<std::string>& specs,
                                             int steps) {
  std::map<std::string, std::uint64_t> totals;
  std::map<std::string, std::uint64_t> coverage;
  GuardSweep guards;
  test::Seeds seeds(1, kFixedSeedsMax);
  for (const std::uint64_t seed : seeds) {
    if (HasEnough(seeds, AreAllPositive(coverage) && AreAllPositive(totals) && guards.is_complete())) break;
    const json summary = Simulate(seed, "", system, steps);
    for (const std::string& spec : specs) {
      // Members come and go more in a system of their own.
      const bool is_guarded = spec != "KelpieClusterMembership" || system == "membership";
      const VerbRun run = CheckRun(spec, is_guarded ? guards.OptionsOf(seed) : std::vector<std::string>());
      ASSERT_EQ(run.exit, 0) << Small(run.exit, seed, system, steps) << "\n" << run.out.substr(0, 4000);
      const json result = run.json();
      for (const auto& [action, count] : result["coverage"].items()) {
        coverage[spec + "." + action] += count.get<std::uint64_t>();
      }
      guards.Note(result["exercised"]);
    }
    for (const auto& [name, count] : summary["summary"].items()) totals[name] += count.get<std::uint64_t>();
    // What nobody tells: that nothing is left to do, and what became of claims that never took effect. Nor is there a
    // claimer that does not wait, or a node of the registry that leaves without failing.
    for (const char* untold :
         {"KelpieFDBTransaction.Terminated", "KelpieSingleActivation.AbandonClaim",
          "KelpieSingleActivation.RefuseRequest", "KelpieSingleActivation.SettleByRow",
          "KelpieSingleActivation.SettleWrite", "KelpieSingleActivation.NodeLeave", "KelpieOwnership.ActivateLate"}) {
      coverage.erase(untold);
    }
  }
  if (!seeds.are_fixed()) return;
  for (const auto& [action, count] : coverage) EXPECT_GT(count, 0U) << action << " never happened";
  for (const auto& [name, count] : totals) EXPECT_GT(count, 0U) << name << " never happened";
  guards.ExpectAllFalseOrExplained();
}

TEST_F(Sweep, CleanLogsConformAndAreWorthChecking) { ExpectCleanRunsToBeWorthChecking("log", {"KelpieWAL"}, 1500); }
TEST_F(Sweep, CleanMigrationsConformAndAreWorthChecking) {
  ExpectCleanRunsToBeWorthChecking("migration", {"KelpieMigration"}, 3000);
}
TEST_F(Sweep, CleanRegistriesConformAndAreWorthChecking) {
  ExpectCleanRunsToBeWorthChecking("registry", {"KelpieRegistry", "KelpieActorLifecycle", "KelpieSingleActivation"},
                                   3000);
}
TEST_F(Sweep, CleanMembershipsConformAndAreWorthChecking) {
  ExpectCleanRunsToBeWorthChecking("membership", {"KelpieClusterMembership"}, 3000);
}
TEST_F(Sweep, CleanOwnershipConformsAndIsWorthChecking) {
  ExpectCleanRunsToBeWorthChecking("ownership", {"KelpieOwnership", "KelpieClusterMembership"}, 3000);
}
TEST_F(Sweep, CleanAgentsConformAndAreWorthChecking) {
  ExpectCleanRunsToBeWorthChecking("agent", {"KelpieAgentActor"}, 3000);
}
TEST_F(Sweep, CleanStoresConformAndAreWorthChecking) {
  ExpectCleanRunsToBeWorthChecking("store", {"KelpieFDBTransaction"}, 800);
}

// A node has more actors here than their subsets could be tried.
TEST_F(Sweep, LeasesOfManyActorsRefineOwnership) {
  ASSERT_EQ(Call(cluster::RunSimulate, {"--seed", "2", "--steps", "1500", "--actors", "70", "--out", Path("run")}).exit,
            0);
  const VerbRun run = CheckRun("KelpieLeaseOwnership");
  EXPECT_EQ(run.exit, 0) << run.out;
}

// What was explored for two nodes and one actor is asked of each step of a run, and a mistake in the registry is none
// of the servers'.
TEST_F(Sweep, OneRunIsJudgedByAllSpecifications) {
  const std::string specs = std::string(kSourceDir) + "/tla/specs";
  const auto verdicts = [&](const std::string& system, const std::string& bug, int seed) {
    (void)Simulate(seed, bug, system);
    const VerbRun run = Check({Path("run"), "--spec", specs, "--json"});
    const json result = run.json();
    std::map<std::string, std::string> by_spec;
    bool is_any_violated = false;
    for (const json& check : result["checks"]) {
      by_spec[check["spec"]] = check["verdict"];
      is_any_violated |= check["verdict"] == "violates";
    }
    EXPECT_EQ(run.exit, is_any_violated ? 1 : 0) << run.out.substr(0, 4000);
    EXPECT_GE(result["unseen"][0]["specs"].size(), 5U);
    return by_spec;
  };
  using Verdicts = std::map<std::string, std::string>;
  EXPECT_EQ(verdicts("lease", "", 1), (Verdicts{{"KelpieLease", "conforms"},
                                                {"KelpieLeaseOwnership", "conforms"},
                                                {"KelpieStoreWitness", "conforms"}}));
  // Processes die here before they have opened a session, so that the store hears of some of them only.
  EXPECT_EQ(verdicts("lease", "", 2), (Verdicts{{"KelpieLease", "conforms"},
                                                {"KelpieLeaseOwnership", "conforms"},
                                                {"KelpieStoreWitness", "conforms"}}));
  EXPECT_EQ(verdicts("registry", "", 1), (Verdicts{{"KelpieActorLifecycle", "conforms"},
                                                   {"KelpieRegistry", "conforms"},
                                                   {"KelpieRegistryOwnership", "conforms"},
                                                   {"KelpieSingleActivation", "conforms"},
                                                   {"KelpieStoreWitness", "conforms"}}));
  EXPECT_EQ(verdicts("store", "", 1),
            (Verdicts{{"KelpieFDBTransaction", "conforms"}, {"KelpieStoreWitness", "conforms"}}));
  Verdicts wrong;
  for (int seed = 1; seed <= 8 && wrong["KelpieRegistry"] != "violates"; ++seed)
    wrong = verdicts("registry", "copy_never_corrected", seed);
  EXPECT_EQ(wrong["KelpieRegistry"], "violates");
  EXPECT_EQ(wrong["KelpieActorLifecycle"], "conforms");
  // A claim that does not compare the placement is one for two of them.
  wrong = verdicts("registry", "placement_by_opinion", 1);
  EXPECT_EQ(wrong["KelpieRegistry"], "violates");
  EXPECT_EQ(wrong["KelpieSingleActivation"], "violates");
}

}  // namespace
}  // namespace kelpie::cli::sweep_test
