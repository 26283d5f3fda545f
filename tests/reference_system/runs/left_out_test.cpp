// Clean runs of every system, of which each event leaves something out: they are still decided.
//
// KELPIE_LEFT_OUT_SEEDS is how many runs of each system are checked.
#include <iostream>
#include <map>

#include "impl/main/simulate_verb.h"
#include "tests/support/cli_fixture.h"
#include "tests/support/chance.h"

namespace kelpie::cli::left_out_test {
namespace {

using nlohmann::ordered_json;

class LeftOutTest : public CliTest {
 protected:
  using Leave = std::function<void(std::uint64_t seq, ordered_json& claim)>;

  // Of all runs, by verdict; those that are not decided are named.
  std::map<std::string, int> Judge(const Leave& leave, const char* what) {
    std::map<std::string, int> verdicts;
    const std::uint64_t seeds = test::FromEnvironment("KELPIE_LEFT_OUT_SEEDS", 1);
    for (const char* const system :
         {"lease", "log", "migration", "membership", "ownership", "registry", "agent", "store"}) {
      for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
        const VerbRun simulated =
            Call(cluster::RunSimulate, {"--system", system, "--seed", std::to_string(seed), "--steps", "150", "--out",
                                        Path("run"), "--force", "--json"});
        EXPECT_EQ(simulated.exit, 0) << simulated.err;
        for (const auto& file : std::filesystem::directory_iterator(Path("run"))) {
          if (file.path().extension() == ".jsonl") Rewrite(file.path(), leave);
        }
        const VerbRun run = Check({Path("run"), "--json", "--repairs", "0"});
        const nlohmann::json result = run.json();
        for (const auto& check : result["checks"]) {
          const std::string verdict = check["verdict"];
          ++verdicts[verdict];
          if (verdict != "conforms")
            std::cout << "  " << what << ", " << system << " " << seed << ": " << check["spec"] << " " << verdict << " "
                      << check["failed_at"] << " " << check["limit"] << "\n";
        }
      }
    }
    return verdicts;
  }

 private:
  static void Rewrite(const std::filesystem::path& path, const Leave& leave) {
    std::ifstream in(path);
    std::string text;
    for (std::string line; std::getline(in, line);) {
      ordered_json event = ordered_json::parse(line);
      const std::uint64_t seq = event.value("seq", std::uint64_t{0});
      leave(seq, event);
      for (const char* const field : {"steps", "claims"}) {
        if (!event.contains(field)) continue;
        for (ordered_json& claim : event[field]) leave(seq, claim);
      }
      text += event.dump() + "\n";
    }
    in.close();
    std::ofstream(path, std::ios::binary) << text;
  }
};

void ExpectDecided(const std::map<std::string, int>& verdicts) {
  int count = 0;
  for (const auto& [verdict, times] : verdicts) count += times;
  const auto conforming = verdicts.find("conforms");
  ASSERT_NE(conforming, verdicts.end());
  EXPECT_GE(count, 18);
  EXPECT_LE((count - conforming->second) * 100, count) << "more than one in a hundred is not decided";
}

TEST_F(LeftOutTest, OneArgumentOfEachClaim) {
  ExpectDecided(Judge(
      [](std::uint64_t seq, ordered_json& claim) {
        if (!claim.contains("args") || claim["args"].empty()) return;
        ordered_json& args = claim["args"];
        const std::string name = std::next(args.begin(), static_cast<std::ptrdiff_t>(seq % args.size())).key();
        args.erase(name);
      },
      "an argument"));
}

}  // namespace
}  // namespace kelpie::cli::left_out_test
