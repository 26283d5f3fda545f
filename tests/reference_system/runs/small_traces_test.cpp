// --minimize of runs of the reference systems, one planted bug of each: what is left is read at a glance.
#include <gtest/gtest.h>

#include "impl/main/simulate_verb.h"
#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"
#include "tests/support/places.h"

namespace kelpie::cli::small_traces_test {
namespace {

using nlohmann::json;

struct PlantedCase {
  const char* bug;
  const char* spec;
  std::size_t events_max;
};

class SmallTraces : public CliTest, public testing::WithParamInterface<PlantedCase> {
 protected:
  static std::string SpecFile() { return std::string(kSourceDir) + "/tla/specs/" + GetParam().spec + ".tla"; }
  // Check, action and the first conjunct that is false.
  static json ReasonOf(const json& result) {
    json reason = {result["check"], nullptr, nullptr};
    if (result["explanations"].empty()) return reason;
    const json& explanation = result["explanations"][0];
    reason[1] = explanation["action"];
    for (const json& conjunct : explanation["conjuncts"]) {
      if (conjunct["value"] == false && reason[2].is_null()) reason[2] = conjunct["text"];
    }
    return reason;
  }
};

TEST_P(SmallTraces, AreRefusedForTheSameReason) {
  VerbRun whole;
  for (int seed = 1; seed <= 10 && whole.exit != 1; ++seed) {
    const VerbRun run = Call(cluster::RunSimulate, {"--bug", GetParam().bug, "--seed", std::to_string(seed), "--out",
                                                    Path("run"), "--force"});
    ASSERT_EQ(run.exit, 0) << run.err;
    whole = Check({Path("run"), "--spec", SpecFile(), "--repairs", "0", "--json", "--minimize", Path("small")});
  }
  ASSERT_EQ(whole.exit, 1) << whole.err;
  ASSERT_THAT(whole.err, Mentions("same reason")) << whole.err;
  const VerbRun small = Check({Path("small"), "--spec", SpecFile(), "--repairs", "0", "--json"});
  ASSERT_EQ(small.exit, 1) << small.out << small.err;
  EXPECT_EQ(small.out.find("unread-file"), std::string::npos) << small.out;
  EXPECT_EQ(ReasonOf(small.json()), ReasonOf(whole.json()));
  EXPECT_LE(small.json()["events"], GetParam().events_max) << whole.err;
}

INSTANTIATE_TEST_SUITE_P(EachSystem, SmallTraces,
                         testing::Values(PlantedCase{"no_fencing", "KelpieLease", 20},
                                         PlantedCase{"check_then_append", "KelpieWAL", 5},
                                         PlantedCase{"blind_move", "KelpieMigration", 10},
                                         PlantedCase{"command_without_term", "KelpieClusterMembership", 30},
                                         PlantedCase{"commit_by_state", "KelpieOwnership", 20},
                                         PlantedCase{"copy_never_corrected", "KelpieRegistry", 10},
                                         PlantedCase{"answer_under_old_token", "KelpieAgentActor", 10},
                                         PlantedCase{"compares_what_it_writes", "KelpieFDBTransaction", 15}),
                         [](const auto& one) { return std::string(one.param.bug); });

}  // namespace
}  // namespace kelpie::cli::small_traces_test
