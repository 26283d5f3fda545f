// Failing runs are made small, and the command that is printed replays them.
#include <gtest/gtest.h>

#include <sstream>

#include "impl/machines/bugs.h"
#include "impl/main/simulate_verb.h"
#include "tests/support/cli_fixture.h"
#include "tests/reference_system/runs/shrink.h"
#include "tests/support/places.h"

namespace kelpie::cli::shrink_test {
namespace {

class ShrinkTest : public CliTest {
 protected:
  // The first seed that shows the bug.
  cluster::SystemOptions Failing(const JudgedRuns& runs, const machines::BugInfo& info) {
    cluster::SystemOptions options;
    options.system = cluster::SystemOf(info);
    options.lease.bug = info.bug;
    while (runs.Judge(options, std::string(info.spec)).exit == 0 && options.lease.seed < 20) ++options.lease.seed;
    return options;
  }

  // The exit code of `check`, when a shell runs what was printed.
  int Replayed(const std::string& command) {
    const std::string begin = "./kelpie simulate ";
    const std::string end = " --out run --force && ./kelpie check run";
    EXPECT_TRUE(command.starts_with(begin) && command.ends_with(end)) << command;
    std::istringstream words(command.substr(begin.size(), command.size() - begin.size() - end.size()));
    std::vector<std::string> arguments;
    for (std::string word; words >> word;) arguments.push_back(word);
    arguments.insert(arguments.end(), {"--out", Path("replayed"), "--force"});
    const VerbRun simulated = Call(cluster::RunSimulate, arguments);
    EXPECT_EQ(simulated.exit, 0) << simulated.err;
    int exit = 0;
    for (const std::string& spec : SpecsOf(arguments.at(1))) {
      const VerbRun checked =
          Check({Path("replayed"), "--spec", std::string(kSourceDir) + "/tla/specs/" + spec + ".tla"});
      exit = std::max(exit, checked.exit);
    }
    return exit;
  }
};

// One of each system in CI, all of them by night.
TEST_F(ShrinkTest, RunsWithPlantedBugsBecomeSmall) {
  const JudgedRuns runs(Path("run"));
  const std::set<std::string_view> few = {"no_fencing",           "ack_before_sync", "write_of_the_dead",
                                          "command_without_term", "hasty_eviction",  "answer_under_old_token"};
  const bool takes_all = std::getenv("KELPIE_SHRINK_ALL") != nullptr;
  std::uint64_t steps_before = 0;
  std::uint64_t steps = 0;
  for (const machines::BugInfo& info : machines::AllBugs()) {
    if (!takes_all && !few.contains(info.name)) continue;
    const cluster::SystemOptions failing = Failing(runs, info);
    const Shrunk small = Shrink(runs, failing, std::string(info.spec));
    std::cout << "  " << info.name << " " << small.Text() << "\n";
    EXPECT_LE(small.options.lease.steps, small.steps_before);
    EXPECT_LE(small.faults, small.faults_before);
    EXPECT_EQ(Replayed(ReplayOf(small.options)), 1) << info.name;
    steps_before += small.steps_before;
    steps += small.options.lease.steps;
  }
  std::cout << "  " << steps_before << " steps became " << steps << "\n";
  EXPECT_LT(steps * 2, steps_before);
}

}  // namespace
}  // namespace kelpie::cli::shrink_test
