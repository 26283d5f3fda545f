// A small version of bench/diff_measure.py: sets of runs of the lease system, none of which shares a seed with the
// base.
#include "impl/main/simulate_verb.h"
#include "tests/diff/diff_fixture.h"

namespace kelpie::cli::reference_test {
namespace {

class ReferenceDiffTest : public DiffTest {
 protected:
  std::string Simulate(const std::string& name, int seed, Lines more = {}) {
    more.insert(more.end(),
                {"--runs", "20", "--seed", std::to_string(seed), "--format", "ktrace", "--out", Path(name)});
    EXPECT_TRUE(Ends(Call(cluster::RunSimulate, std::move(more)), 0));
    return Path(name);
  }
  static VerbRun WithLease(Verb verb, Lines arguments) {
    arguments.insert(arguments.end(), {"--spec", std::string(kSourceDir) + "/tla/specs/KelpieLease.tla"});
    return Call(verb, std::move(arguments));
  }
  VerbRun AgainstBase(const std::string& head) {
    return WithLease(RunDiff, {"--baseline", Path("baseline"), "--head", head, "--top", "1000"});
  }
};

TEST_F(ReferenceDiffTest, FindsRegressionsThatConformAndNothingInCleanRuns) {
  ASSERT_TRUE(Ends(WithLease(RunDiff, {"--base", Simulate("base", 1), "--save-baseline", Path("baseline")}), 0));
  EXPECT_TRUE(Ends(AgainstBase(Simulate("clean", 101)), 0));
  for (const auto& [regression, finding] :
       {std::pair("retry_storm", "more    action RequestSession"),
        std::pair("rare_retry_storm", "shorter median time from RequestSession to RequestSession"),
        std::pair("slow_takeover", "to RequestLease whose holder is that"),
        std::pair("no_release", "lost    action ReleaseLease")}) {
    const std::string head = Simulate(regression, 101, {"--regression", regression});
    EXPECT_TRUE(Ends(WithLease(RunCheck, {head + "/seed-101"}), 0, "conforms"));
    const VerbRun run = AgainstBase(head);
    EXPECT_TRUE(Ends(run, 1, finding));
    EXPECT_THAT(run.out, testing::Not(testing::HasSubstr("were not compared")));
  }
}

}  // namespace
}  // namespace kelpie::cli::reference_test
