// Runs with options that the sweeps leave at their defaults conform, too.
#include <string>
#include <vector>

#include "impl/main/simulate_verb.h"
#include "tests/support/cli_fixture.h"

namespace kelpie::cli::simulate_options_test {
namespace {

class SimulateOptions : public CliTest {
 protected:
  // Returns the run's summary.
  nlohmann::json Simulate(std::vector<std::string> args) {
    args.insert(args.end(), {"--format", "ktrace", "--json", "--force", "--out", Path("run")});
    const VerbRun run = Call(cluster::RunSimulate, args);
    EXPECT_EQ(run.exit, 0) << run.err;
    return run.json()["summary"];
  }
  // Against all specifications that the run names. Returns the report.
  std::string ExpectToConform() {
    const VerbRun run = Check({Path("run")});
    EXPECT_EQ(run.exit, 0) << run.out << run.err;
    return run.out;
  }
  void ExpectToConformWith(const std::string& flag, const std::string& count, const std::string& system) {
    int total = 0;
    for (const char* seed : {"1", "2", "3"}) {
      SCOPED_TRACE(system + ", seed " + seed);
      total += Simulate({"--system", system, "--seed", seed, flag}).value(count, 0);
      ExpectToConform();
    }
    EXPECT_GE(total, 3) << system;
  }
};

TEST_F(SimulateOptions, RunsWithSuccessorsConform) {
  for (const char* system : {"lease", "membership", "ownership"}) {
    ExpectToConformWith("--successors", "successors", system);
  }
}

TEST_F(SimulateOptions, RunsWithStoreErrorsConform) {
  for (const char* system : {"lease", "log", "migration", "membership", "ownership", "registry", "agent"}) {
    ExpectToConformWith("--store-errors", "store_errors", system);
  }
}

TEST_F(SimulateOptions, TheRegistryServesCallsWithOtherTimes) {
  for (const char* ttl_ms : {"100", "60000"}) {
    EXPECT_GT(Simulate({"--system", "registry", "--ttl-ms", ttl_ms, "--rho", "200"})["calls_done"], 10) << ttl_ms;
    ExpectToConform();
  }
}

TEST_F(SimulateOptions, OwnershipWithTheMostNodesCanBeChecked) {
  Simulate({"--system", "ownership", "--nodes", "64", "--steps", "1000"});
  ExpectToConform();
}

TEST_F(SimulateOptions, OwnershipRunsExerciseTheInvariantsOfSingleActivation) {
  Simulate({"--system", "ownership"});
  const std::string report = ExpectToConform();
  for (const std::string invariant : {"SingleActivation", "ConsistentHolder", "ActivationIsCurrent"}) {
    EXPECT_EQ(report.find(invariant + " never had a true antecedent"), std::string::npos) << report;
  }
}

}  // namespace
}  // namespace kelpie::cli::simulate_options_test
