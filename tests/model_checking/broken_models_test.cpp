// A broken model that is named for an invariant or property violates that one and nothing else: without it, all hold.
#include "tests/support/cli_fixture.h"

#include <regex>

namespace kelpie::cli::broken_models_test {
namespace {

using nlohmann::json;

// Of each model; the night explores them whole (KELPIE_EXPLORE_ALL).
constexpr std::uint64_t kStatesMax = 6'000;

struct BrokenModel {
  std::string config;  // "KelpieLeaseBroken_FencedWrites"
  std::string named;   // "FencedWrites"
  json facts;          // TLC's
};

std::vector<BrokenModel> BrokenModels() {
  std::ifstream in(std::string(kSourceDir) + "/tests/testdata/tlc_counts.json");
  const json table = json::parse(in);
  std::vector<BrokenModel> models;
  for (const json& facts : table["models"]) {
    const std::string config = std::filesystem::path(facts["config"].get<std::string>()).stem().string();
    const std::size_t name = config.find("Broken_");
    if (name == std::string::npos || facts["violated"] != config.substr(name + 7)) continue;
    models.push_back({config, config.substr(name + 7), facts});
  }
  return models;
}

class WithoutTheNamedOne : public CliTest, public ::testing::WithParamInterface<BrokenModel> {};

TEST_P(WithoutTheNamedOne, AllHold) {
  const BrokenModel& model = GetParam();
  const std::string root = std::string(kSourceDir) + "/";
  std::ifstream in(root + model.facts["config"].get<std::string>());
  const std::string listed{std::istreambuf_iterator<char>(in), {}};
  const std::string rest = std::regex_replace(listed, std::regex("\\b" + model.named + "\\b"), "");
  if (!model.facts.contains("without_it")) {  // TLC was not asked, as there is nothing else to ask
    EXPECT_FALSE(std::regex_search(rest, std::regex("\\b(INVARIANTS?|PROPERTY|PROPERTIES)\\s+[A-Z]*[a-z]")));
    return;
  }
  const json& expected = model.facts["without_it"];
  EXPECT_EQ(expected["result"], "ok");
  std::vector<std::string> args = {root + model.facts["spec"].get<std::string>(), "--config", Write("Rest.cfg", rest),
                                   "--json", "--accept-doubt", "nothing-checked"};
  const bool is_whole = std::getenv("KELPIE_EXPLORE_ALL") != nullptr || expected["states_distinct"] <= kStatesMax;
  if (!is_whole) args.insert(args.end(), {"--max-states", std::to_string(kStatesMax)});
  const json found = Explore(args).json();
  EXPECT_EQ(found["result"], is_whole ? "ok" : "limit") << found["violated"] << found["diagnostics"];
  if (!is_whole) return;
  EXPECT_EQ(found["states_generated"], expected["states_generated"]);
  EXPECT_EQ(found["states_distinct"], expected["states_distinct"]);
}

INSTANTIATE_TEST_SUITE_P(Specs, WithoutTheNamedOne, ::testing::ValuesIn(BrokenModels()),
                         [](const auto& tested) { return tested.param.config; });

TEST(BrokenModelsItself, IsWorthTheName) { EXPECT_GE(BrokenModels().size(), 120U); }

}  // namespace
}  // namespace kelpie::cli::broken_models_test
