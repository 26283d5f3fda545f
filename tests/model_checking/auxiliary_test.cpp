// Auxiliary variables help to state a refinement and may forbid nothing: whatever the specification without them does,
// the one with them does, too. Otherwise the refinement would be one of fewer behaviors.
#include "tests/support/cli_fixture.h"
#include "tests/support/places.h"

#include <map>
#include <regex>
#include <set>

namespace kelpie::cli::auxiliary_test {
namespace {

using nlohmann::json;

struct Extension {
  std::string spec;                           // with auxiliary variables, under SPECIFICATION SpecMapped
  std::string plain;                          // without, under SPECIFICATION Spec
  std::map<std::string, std::string> bounds;  // other than the model's, where it is large
};

// Steps between states by their numbers, without those that change nothing.
struct Graph {
  std::vector<json> states;
  std::set<std::size_t> initial;
  std::vector<std::set<std::size_t>> next;
};

class Auxiliary : public CliTest, public ::testing::WithParamInterface<Extension> {
 protected:
  Graph Explored(const std::string& spec, const std::string& config) {
    const std::string folder = std::string(kSourceDir) + "/tla/specs/";
    const std::string out = Path(spec + ".json");
    const VerbRun run = Explore({folder + spec + ".tla", "--config", config, "--dump-graph", "json", "--out", out,
                                 "--accept-doubt", "nothing-checked"});
    EXPECT_EQ(run.exit, 0) << run.out << run.err;
    std::ifstream in(out);
    const json dumped = json::parse(in);
    Graph graph;
    for (const json& state : dumped["states"]) {
      if (state["initial"]) graph.initial.insert(graph.states.size());
      graph.states.push_back(state["state"]);
    }
    graph.next.resize(graph.states.size());
    for (const json& step : dumped["steps"]) {
      const std::size_t from = step["from"].get<std::size_t>() - 1;
      const std::size_t to = step["to"].get<std::size_t>() - 1;
      if (from != to) graph.next[from].insert(to);
    }
    return graph;
  }

  // The shipped model without what it checks, and for the plain specification without what it does not have.
  std::string ConfigFor(const Extension& tested, const std::string& specification) {
    std::ifstream in(std::string(kSourceDir) + "/tla/specs/" + tested.spec + ".cfg");
    std::string text(std::istreambuf_iterator<char>(in), {});
    text = std::regex_replace(text, std::regex("PROPERTY.*\n"), "");
    text = std::regex_replace(text, std::regex("SPECIFICATION SpecMapped"), "SPECIFICATION " + specification);
    if (specification == "Spec") text = std::regex_replace(text, std::regex("SmallConstraint"), "StateConstraint");
    for (const auto& [name, value] : tested.bounds) {
      text = std::regex_replace(text, std::regex("    " + name + " = .*\n"), "");
      text = std::regex_replace(text, std::regex("CONSTANTS\n"), "CONSTANTS\n    " + name + " = " + value + "\n");
    }
    return Write(specification + ".cfg", text);
  }
};

// Those of `wanted' that are a step away, after steps that change auxiliary variables alone.
bool ReachesAll(const Graph& extended, const std::vector<std::size_t>& plain_of, const std::vector<bool>& is_kept,
                std::size_t start, std::set<std::size_t> wanted) {
  std::vector<std::size_t> open = {start};
  std::set<std::size_t> met = {start};
  while (!open.empty() && !wanted.empty()) {
    const std::size_t state = open.back();
    open.pop_back();
    for (const std::size_t next : extended.next[state]) {
      if (plain_of[next] != plain_of[start]) {
        if (is_kept[next]) wanted.erase(plain_of[next]);
      } else if (met.insert(next).second) {
        open.push_back(next);
      }
    }
  }
  return wanted.empty();
}

TEST_P(Auxiliary, VariablesForbidNothing) {
  const Extension& tested = GetParam();
  const Graph plain = Explored(tested.plain, ConfigFor(tested, "Spec"));
  const Graph extended = Explored(tested.spec, ConfigFor(tested, "SpecMapped"));

  std::map<json, std::size_t> numbers;
  for (std::size_t i = 0; i < plain.states.size(); ++i) numbers[plain.states[i]] = i;
  std::vector<std::size_t> plain_of;
  for (const json& state : extended.states) {
    json part;
    for (const auto& variable : plain.states[0].items()) part[variable.key()] = state[variable.key()];
    ASSERT_TRUE(numbers.contains(part)) << "not a state of " << tested.plain << ": " << part;
    plain_of.push_back(numbers[part]);
  }

  // The largest simulation: a state stays as long as it can do all that its part can, and go on so.
  std::vector<bool> is_kept(extended.states.size(), true);
  for (bool has_changed = true; has_changed;) {
    has_changed = false;
    for (std::size_t i = 0; i < is_kept.size(); ++i) {
      if (!is_kept[i] || ReachesAll(extended, plain_of, is_kept, i, plain.next[plain_of[i]])) continue;
      is_kept[i] = false;
      has_changed = true;
    }
  }
  std::set<std::size_t> begun;
  for (const std::size_t i : extended.initial) {
    if (is_kept[i]) begun.insert(plain_of[i]);
  }
  EXPECT_EQ(begun, plain.initial);
  EXPECT_GT(extended.states.size(), plain.states.size());
}

INSTANTIATE_TEST_SUITE_P(Ownership, Auxiliary,
                         ::testing::Values(Extension{"KelpieOwnershipMigration", "KelpieOwnership", {}},
                                           Extension{"KelpieOwnershipSingleActivation",
                                                     "KelpieOwnership",
                                                     {{"Lapsing", "{}"}, {"MaxUnsettled", "0"}}},
                                           Extension{
                                               "KelpieOwnershipRegistry", "KelpieOwnership", {{"MaxMigrations", "0"}}}),
                         [](const auto& tested) { return tested.param.spec; });

}  // namespace
}  // namespace kelpie::cli::auxiliary_test
