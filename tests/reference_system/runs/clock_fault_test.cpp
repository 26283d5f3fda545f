// Clocks outside the envelope: the specification says so at once, and with the model for such runs it judges what has
// to hold even then.
#include "impl/main/simulate_verb.h"
#include "tests/support/cli_fixture.h"
#include "tests/support/places.h"

namespace kelpie::cli::clock_fault_test {
namespace {

using nlohmann::json;

class ClockFault : public CliTest {
 protected:
  VerbRun Judged(int seed, const std::string& bug, const std::string& model) {
    std::vector<std::string> args{"--clock-fault", "--seed", std::to_string(seed), "--out", Path("run"),
                                  "--force",       "--json"};
    if (!bug.empty()) args.insert(args.end(), {"--bug", bug});
    const VerbRun run = Call(cluster::RunSimulate, args);
    EXPECT_EQ(run.exit, 0) << run.err;
    const std::string specs = std::string(kSourceDir) + "/tla/specs/";
    return Check({Path("run"), "--spec", specs + "KelpieLease.tla", "--config", specs + model, "--json"});
  }
};

TEST_F(ClockFault, WritesAreFencedAllTheSame) {
  for (int seed = 1; seed <= 10; ++seed) {
    const json usual = Judged(seed, "", "KelpieLease.trace.cfg").json();
    EXPECT_EQ(usual["verdict"], "violates") << seed;
    EXPECT_EQ(usual["explanations"][0]["action"], "AdvanceClock") << seed;
    const VerbRun run = Judged(seed, "", "KelpieLease_ClockFault.trace.cfg");
    EXPECT_EQ(run.exit, 0) << seed << "\n" << run.out.substr(0, 3000);
  }
}

TEST_F(ClockFault, AWriteThatIsNotFencedIsCaught) {
  int caught = 0;
  for (int seed = 1; seed <= 5; ++seed) {
    const json result = Judged(seed, "no_fencing", "KelpieLease_ClockFault.trace.cfg").json();
    if (result["verdict"] != "violates") continue;
    EXPECT_EQ(result["explanations"][0]["action"], "CommitWrite") << seed;
    ++caught;
  }
  EXPECT_GT(caught, 0);
}

}  // namespace
}  // namespace kelpie::cli::clock_fault_test
