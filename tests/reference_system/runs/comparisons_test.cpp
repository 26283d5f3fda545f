// What the comparisons of transactions are worth. Each one that a clean run makes is left out in turn, and the runs
// without it are checked: somebody must miss it, or spare_comparisons.def says why nobody does.
// KELPIE_COMPARISONS_OF=registry measures one system, and KELPIE_COMPARISONS_SEEDS says how hard. At night
// KELPIE_COMPARISONS_ALL=1 tries all of the system `ownership', not every third, and what is explained as hard as
// others.
#include <map>
#include <set>

#include "tests/support/cli_fixture.h"
#include "tests/reference_system/runs/shrink.h"

namespace kelpie::cli::comparisons_test {
namespace {

struct Spare {
  std::string system;
  std::string comparison;
  std::string reason;
};

const std::vector<Spare>& Spares() {
  static const std::vector<Spare> spares = {
#define KELPIE_SPARE(system, comparison, reason) {#system, comparison, reason},
#include "tests/reference_system/runs/spare_comparisons.def"
#undef KELPIE_SPARE
  };
  return spares;
}

std::vector<std::string> Systems() {
  const char* text = std::getenv("KELPIE_COMPARISONS_OF");
  std::istringstream names(text != nullptr ? text : "lease,migration,membership,ownership,agent,log,registry,store");
  std::vector<std::string> systems;
  for (std::string name; std::getline(names, name, ',');) systems.push_back(name);
  return systems;
}

std::uint64_t SeedMax() {
  const char* text = std::getenv("KELPIE_COMPARISONS_SEEDS");
  return text != nullptr ? std::strtoull(text, nullptr, 10) : 80;
}

// Only a rare run misses these comparisons. The search starts at the seed that last did, and then tries the others.
std::uint64_t FirstSeed(const std::string& system, const std::string& comparison) {
  static const std::map<std::string, std::uint64_t> seeds = {
      {"migration AbandonSource:lease", 19},
      {"migration AbortMigration:cluster", 10},
      {"migration AbortMigration:lease", 10},
      {"migration DeactivateSource:state", 12},
      {"membership ElectPrimary:member", 45},
      {"membership MarkNodeFailed:cluster:2", 16},
      {"membership NodeLeave:cluster", 9},
      {"ownership AbandonSource:cluster", 14},
      {"ownership MarkNodeFailed:cluster:2", 54},
      {"registry claim:seat:2", 10},
      {"registry fail_activation:crashes", 12},
  };
  const auto known = seeds.find(system + " " + comparison);
  return known != seeds.end() ? known->second : 1;
}

class Comparisons : public CliTest, public ::testing::WithParamInterface<std::string> {
 protected:
  cluster::SystemOptions OptionsOf(std::uint64_t seed, const std::string& left_out = "") const {
    cluster::SystemOptions options;
    options.system = GetParam();
    options.lease.seed = seed;
    options.left_out = left_out;
    return options;
  }
};

TEST_P(Comparisons, AreMissedOrExplained) {
  const JudgedRuns runs(Path("run"));
  std::set<std::string> all;
  std::set<std::uint64_t> clean_seeds;
  const auto made_in = [&](std::uint64_t seed) {
    const JudgedRun clean = runs.Judge(OptionsOf(seed));
    EXPECT_EQ(clean.exit, 0) << ReplayOf(OptionsOf(seed)) << "\n" << clean.out.substr(0, 4000);
    clean_seeds.insert(seed);
    return clean.run.comparisons;
  };
  for (const std::uint64_t seed : {1, 2, 3, 19}) all.merge(made_in(seed));  // together they make all transactions
  ASSERT_FALSE(all.empty());
  std::map<std::string, std::string> explained;
  for (const Spare& spare : Spares()) {
    if (spare.system != GetParam()) continue;
    explained[spare.comparison] = spare.reason;
    EXPECT_TRUE(all.contains(spare.comparison)) << "explained, and never made: " << spare.comparison;
  }
  const bool is_all = std::getenv("KELPIE_COMPARISONS_ALL") != nullptr;
  // The machines of `ownership' are those of `membership' and `migration', where nearly all of them are tried.
  const std::size_t every = GetParam() == "ownership" && !is_all ? 3 : 1;
  std::size_t place = 0;
  std::uint64_t missed = 0;
  for (const std::string& comparison : all) {
    if (place++ % every != 0) continue;
    const std::uint64_t seed_max = explained.contains(comparison) && !is_all ? SeedMax() / 20 : SeedMax();
    std::uint64_t seed = 0;
    JudgedRun run;
    for (std::uint64_t i = 0; i < seed_max && run.exit == 0; ++i) {
      seed = (FirstSeed(GetParam(), comparison) - 1 + i) % seed_max + 1;
      run = runs.Judge(OptionsOf(seed, comparison));
    }
    ASSERT_LE(run.exit, 1) << ReplayOf(OptionsOf(seed, comparison)) << "\n" << run.out.substr(0, 4000);
    // It is missed only where the same run with it conforms.
    if (run.exit == 1 && !clean_seeds.contains(seed)) (void)made_in(seed);
    missed += run.exit == 1 ? 1 : 0;
    std::cout << "  " << comparison << ": "
              << (run.exit == 1 ? "seed " + std::to_string(seed) + ", " + run.reason : "nobody misses it") << "\n";
    if (run.exit == 1) {
      EXPECT_FALSE(explained.contains(comparison)) << comparison << " is missed; take it out of spare_comparisons.def";
    } else {
      EXPECT_TRUE(explained.contains(comparison))
          << comparison << " can be left out: let the machine do without it, or "
          << "say in spare_comparisons.def why it stays";
    }
  }
  const std::size_t tried = (all.size() + every - 1) / every;
  std::cout << "  " << GetParam() << ": " << missed << " of " << tried << " are missed\n";
  EXPECT_GE(missed * 100, tried * 85);
}

INSTANTIATE_TEST_SUITE_P(All, Comparisons, ::testing::ValuesIn(Systems()),
                         [](const auto& tested) { return tested.param; });

}  // namespace
}  // namespace kelpie::cli::comparisons_test
