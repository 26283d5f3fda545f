// An exploration gives the same counts, verdict and counterexample with caches and without them.
#include <gtest/gtest.h>

#include <map>

#include "explore_text.h"
#include "load_program.h"
#include "random_models.h"
#include "tests/support/seeds.h"

namespace kelpie::explore::caches_test {
namespace {

class Caches : public ::testing::Test {
 protected:
  // Returns the result without caches.
  std::string ExpectSameResult(const std::shared_ptr<const program::Program>& program, const ExploreOptions& options) {
    EXPECT_NE(program, nullptr);
    if (program == nullptr) return "";
    const Told on = ExploreAndTell(program, options, true);
    const Told off = ExploreAndTell(program, options, false);
    EXPECT_EQ(on.text, off.text);
    work_on_ += on.asked_count;
    work_off_ += off.asked_count;
    ++outcomes_[off.text.substr(0, off.text.find(' '))];
    return off.text;
  }
  [[nodiscard]] std::shared_ptr<const program::Program> Load(const std::string& module,
                                                             const std::string& config) const {
    return LoadProgram(test::WriteModel(folder_, module, config));
  }

  test::TempDir folder_;
  std::uint64_t work_on_ = 0;
  std::uint64_t work_off_ = 0;
  std::map<std::string, int> outcomes_;
};

TEST_F(Caches, ChangeNoResultOfTheRepositorysModels) {
  const std::vector<std::filesystem::path> files = ModelFiles();
  for (std::size_t i = 0; i < files.size(); i += 4) {
    SCOPED_TRACE(files[i].string());
    const auto program = LoadRepositoryProgram(files[i]);
    if (program != nullptr && program->next.is_valid() && !program->init.empty())
      ExpectSameResult(program, {.states_max = 500});
  }
  EXPECT_GT(outcomes_[NameOf(Outcome::kOk)], 5);
  EXPECT_GT(outcomes_[NameOf(Outcome::kInvariant)], 5);
  EXPECT_LT(work_on_, work_off_);
}

TEST_F(Caches, ChangeNoResultOfRandomModels) {
  test::Seeds seeds(1, 15);
  for (const std::uint64_t seed : seeds) {
    for (const auto make : {test::MakeRandomModel, test::MakeMappedModel, test::MakeSymmetricModel}) {
      const test::RandomModel model = make(seed);
      SCOPED_TRACE(model.module);
      const auto program = Load(model.module, model.config);
      ASSERT_NE(program, nullptr);
      const std::string expected = ExpectSameResult(program, {.states_max = 1'000});
      // A search that met no violation has none to continue past, so its uncached result stands.
      const ExploreOptions continues{.states_max = 1'000, .continues = true};
      if (expected.starts_with(NameOf(Outcome::kOk)) || expected.starts_with(NameOf(Outcome::kLimit))) {
        EXPECT_EQ(ExploreAndTell(program, continues).text, expected);
      } else {
        ExpectSameResult(program, continues);
      }
      // A mapped model has the steps and the liveness of the random model of its seed.
      if (model.live_config.empty() || make == test::MakeMappedModel) continue;
      ExpectSameResult(WithConfig(*program, folder_.Write("R.cfg", model.live_config)), {.states_max = 1'000});
    }
  }
}

// Each part of the model scans 1..n, and reads little besides: 400 states pose only 20 different questions. Without
// caches every state pays for the scan.
TEST_F(Caches, AreReallyOff) {
  const std::string module = R"(---- MODULE R ----
EXTENDS Naturals
VARIABLES n, x, y
Scan == \A i \in 1..n : i + x > 0
Init == n = 100 /\ x = 0 /\ y = 0
StepX == x' = (x + 1) % 20 /\ UNCHANGED <<n, y>>
StepY == y' = (y + 1) % 20 /\ UNCHANGED <<n, x>>
Next == StepX \/ StepY
Guarded == (Scan = TRUE /\ StepX) \/ StepY
Property == [][Scan]_x
====
)";
  constexpr std::uint64_t kScanInEveryState = std::uint64_t{400} * 100;
  for (const std::string part :
       {"NEXT Guarded", "NEXT Next INVARIANT Scan", "NEXT Next CONSTRAINT Scan", "NEXT Next PROPERTY Property"}) {
    SCOPED_TRACE(part);
    work_on_ = work_off_ = 0;
    ExpectSameResult(Load(module, "INIT Init " + part + "\n"), {});
    EXPECT_GE(work_off_, kScanInEveryState);
    EXPECT_LT(work_on_, kScanInEveryState / 4);
  }
}

}  // namespace
}  // namespace kelpie::explore::caches_test
