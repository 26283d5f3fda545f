// What people read when a trace is refused: whole reports about small specifications of other fields, held to files
// beside the traces. KELPIE_UPDATE_GOLDEN=1 writes them anew; read the difference as somebody would at night.
#include <regex>

#include "tests/support/cli_fixture.h"
#include "tests/support/golden.h"

namespace kelpie::cli::explanations_test {
namespace {

using nlohmann::json;

struct Refused {
  const char* trace;
  const char* spec;
};

class Explanations : public ::testing::TestWithParam<Refused> {
 protected:
  static std::filesystem::path Folder() {
    return std::filesystem::path(kSourceDir) / "tests/violations/testdata/explanations";
  }
  // Without what differs from machine to machine.
  static std::string Plain(std::string text) {
    const std::string folder = Folder().string() + "/";
    for (std::size_t at = text.find(folder); at != std::string::npos; at = text.find(folder, at)) {
      text.erase(at, folder.size());
      // A command quotes the path of a checkout that has a space.
      if (at > 0 && text[at - 1] == '\'') text.erase(text.find('\'', at), 1).erase(at - 1, 1);
    }
    return std::regex_replace(text, std::regex(" in [0-9.]+ m?s;"), ";");
  }
  static VerbRun Check(std::vector<std::string> more) {
    std::vector<std::string> args{"kelpie", (Folder() / (std::string(GetParam().trace) + ".jsonl")).string(), "--spec",
                                  (Folder() / (std::string(GetParam().spec) + ".tla")).string()};
    args.insert(args.end(), more.begin(), more.end());
    std::vector<const char*> argv;
    for (const std::string& arg : args) argv.push_back(arg.c_str());
    std::ostringstream out;
    std::ostringstream err;
    VerbRun run;
    run.exit = RunCheck(static_cast<int>(argv.size()), argv.data(), out, err);
    run.out = out.str();
    run.err = err.str();
    return run;
  }
};

TEST_P(Explanations, AsText) {
  const VerbRun run = Check({});
  EXPECT_EQ(run.exit, 1) << run.out << run.err;
  EXPECT_TRUE(test::CompareGolden(Folder() / (std::string(GetParam().trace) + ".txt"), Plain(run.out)));
}

TEST_P(Explanations, AsJson) {
  const VerbRun run = Check({"--json"});
  EXPECT_EQ(run.exit, 1) << run.out << run.err;
  json check = run.json()["checks"][0];
  // The reasons: the rest is the same for every trace.
  json told;
  for (const char* field : {"verdict", "failed_at", "check", "explanations", "open_arguments", "liveness"})
    told[field] = check[field];
  EXPECT_TRUE(test::CompareGolden(Folder() / (std::string(GetParam().trace) + ".json"), Plain(told.dump(1) + "\n")));
}

INSTANTIATE_TEST_SUITE_P(
    OfOtherFields, Explanations,
    ::testing::Values(Refused{"bank_wrong_account", "Bank"}, Refused{"bank_closed_with_money", "Bank"},
                      Refused{"bank_unnamed_step", "Bank"}, Refused{"locks_out_of_turn", "LockQueue"},
                      Refused{"locks_never_served", "LockQueue"}, Refused{"votes_too_early", "Votes"},
                      Refused{"votes_half_done", "Votes"}, Refused{"cache_copy_left", "PageCache"},
                      Refused{"cache_stale_read", "PageCache"}, Refused{"heater_too_early", "Thermostat"},
                      Refused{"heater_jump", "Thermostat"}),
    [](const auto& refused) { return std::string(refused.param.trace); });

}  // namespace
}  // namespace kelpie::cli::explanations_test
