// What processes say of their transactions beside what the store says of its commits: they agree in every system, a
// process that lies is caught at its lie, and a row that nobody changed at the moment in which it changes.
#include <functional>

#include "impl/main/run_directory.h"
#include "impl/main/system.h"
#include "impl/node/store_witness.h"
#include "tests/support/cli_fixture.h"

namespace kelpie::cli::store_witness_test {
namespace {

using cluster::SystemOptions;
using nlohmann::json;
using trace::Claim;
using trace::Event;
using trace::EventKind;
using trace::Value;

// Passes on what it is told, changed or not at all.
class Retold final : public node::EventSink {
 public:
  using Change = std::function<bool(Event&)>;  // false: this is not told
  Retold(node::EventSink& sink, Change change) : sink_(sink), change_(std::move(change)) {}
  void Write(const Event& event) override {
    Event told = event;
    if (change_(told)) sink_.Write(told);
  }

 private:
  node::EventSink& sink_;
  Change change_;
};

class StoreWitnessTest : public CliTest {
 protected:
  void Simulate(const SystemOptions& options, const Retold::Change& change = {}) {
    cluster::RunDirectory run({.path = Path("run"), .json_lines = false, .force = true}, cluster::HeaderOf(options));
    ASSERT_EQ(run.Open(), "");
    Retold retold(
        run, change ? change : [](Event&) { return true; });
    (void)cluster::RunSystem(options, retold);
    ASSERT_EQ(run.Publish(R"({"format":"kelpie.simulate/1"})"), "");
  }
  VerbRun Judge(const std::string& spec = node::kStoreWitnessSpec) {
    const std::string path = std::string(kSourceDir) + "/tla/specs/" + spec + ".tla";
    return Check({Path("run"), "--spec", path, "--json", "--repairs", "0"});
  }
};

// The conjunct, or the place, that refuses the event.
std::string ReasonOf(const json& result) {
  if (result["explanations"].empty()) return "none";
  for (const json& conjunct : result["explanations"][0]["conjuncts"]) {
    if (conjunct["value"] == false) return conjunct["text"];
  }
  return "none";
}

const char* const kSystems[] = {"lease", "log", "migration", "membership", "ownership", "registry", "agent", "store"};

TEST_F(StoreWitnessTest, EverySystemAgreesWithItsStore) {
  std::map<std::string, std::uint64_t> coverage;
  for (const std::string system : kSystems) {
    for (std::uint64_t seed = 1; seed <= 5; ++seed) {
      SystemOptions options;
      options.system = system;
      options.lease.seed = seed;
      options.lease.steps = system == "store" ? 800 : 2000;
      Simulate(options);
      const VerbRun run = Judge();
      ASSERT_EQ(run.exit, 0) << system << " " << seed << "\n" << run.out.substr(0, 3000) << run.err;
      const json result = run.json();
      EXPECT_GT(result["coverage"]["Call"], 50) << system;
      for (const auto& [action, count] : result["coverage"].items()) coverage[action] += count.get<std::uint64_t>();
    }
  }
  for (const auto& [action, count] : coverage) {
    EXPECT_GT(count, 0U) << action << " never happened";
    std::cout << "  " << action << " " << count << "\n";
  }
}

struct Lie {
  const char* name;
  std::string reason;
  std::function<bool(Event&)> tell;
};

// The action that an event of a process is for the witness; null: it is none.
Claim* ActionOf(Event& event, const std::string& action) {
  if (event.claims.empty() || event.claims.front().spec != node::kStoreWitnessSpec) return nullptr;
  Claim& claim = event.claims.front();
  Claim& step = claim.steps.empty() ? claim : claim.steps.front();
  return step.action == action ? &step : nullptr;
}

Value& ArgumentOf(Claim& claim, const std::string& name) {
  const auto found = std::find_if(claim.args.named.begin(), claim.args.named.end(),
                                  [&](const auto& argument) { return argument.first == name; });
  return found->second;
}

// In the third event of this kind; refusals are rare.
std::function<bool(Event&)> OnceIn(const std::string& action, std::function<bool(Claim&)> change) {
  return [=, met = 0](Event& event) mutable {
    Claim* claim = ActionOf(event, action);
    return claim == nullptr || ++met != (action == "LearnRefusal" ? 1 : 3) || change(*claim);
  };
}

std::vector<Lie> Lies() {
  return {
      {"CallsWhatItDoesNotTell", "operation \\in DOMAIN licences", OnceIn("Call", [](Claim&) { return false; })},
      {"WritesMoreThanItTells", "CommitInTime(operation, place)",
       OnceIn("Call",
              [](Claim& claim) {
                ArgumentOf(claim, "writes") = Value::Set({});
                return true;
              })},
      {"ComparesAnotherVersion", "IsCurrent(licence)",
       OnceIn("Call",
              [](Claim& claim) {
                ArgumentOf(claim, "compares") =
                    Value::Set({Value::Record({{"key", Value::String("nothing")}, {"version", Value::Int(7)}})});
                return true;
              })},
      {"TakesRefusedForCommitted", "operation \\in DOMAIN unheard",
       OnceIn("LearnRefusal",
              [](Claim& claim) {
                claim.action = "LearnCommit";
                claim.args.named.emplace_back("place", Value::Int(1));
                return true;
              })},
      {"TakesUnknownForRefused", "operation \\in DOMAIN licences",
       OnceIn("LearnCommit",
              [](Claim& claim) {
                claim.action = "LearnRefusal";
                std::erase_if(claim.args.named, [](const auto& argument) { return argument.first == "place"; });
                return true;
              })},
      {"NamesAnotherPlace", "unheard[operation] = place",
       OnceIn("LearnCommit",
              [](Claim& claim) {
                ArgumentOf(claim, "place") = Value::Int(1);
                return true;
              })},
      {"HearsWhatTheStoreDoesNotSay", "operation \\in DOMAIN unheard", OnceIn("Commit", [](Claim&) { return false; })},
  };
}

TEST_F(StoreWitnessTest, AProcessThatLiesIsCaught) {
  for (const Lie& lie : Lies()) {
    SystemOptions options;
    options.system = "lease";
    Simulate(options, lie.tell);
    const VerbRun run = Judge();
    EXPECT_EQ(run.exit, 1) << lie.name << run.err;
    EXPECT_NE(ReasonOf(run.json()).find(lie.reason), std::string::npos) << lie.name << ": " << ReasonOf(run.json());
  }
}

struct Row {
  const char* system;
  const char* key;
  const char* value;
  const char* spec;  // of the system
};

// By the store's own account at once, and by the system's specification when somebody looks.
TEST_F(StoreWitnessTest, ARowChangedBehindTheProcessesShows) {
  const std::vector<Row> rows = {
      {"lease", "token/a1", "1 count=900", "KelpieLease"},
      {"migration", "lease/a1", "", "KelpieMigration"},
      {"membership", "cluster/primary", "", "KelpieClusterMembership"},
      {"registry", "placement/a1", "", "KelpieRegistry"},
  };
  for (const Row& row : rows) {
    SystemOptions options;
    options.system = row.system;
    options.lease.seed = 5;
    options.meddling = {3000, {{row.key, *row.value == 0 ? std::nullopt : std::optional<std::string>(row.value)}}};
    Simulate(options);
    const VerbRun run = Judge();
    ASSERT_EQ(run.exit, 1) << row.system << run.err;
    const json result = run.json();
    EXPECT_EQ(result["event"]["node"], node::kCommitsTag.first);
    EXPECT_EQ(result["explanations"][0]["args"]["operation"], "nobody.1.1") << result["explanations"][0].dump(1);
    EXPECT_EQ(ReasonOf(result), "operation \\in DOMAIN licences");
    const VerbRun of_system = Judge(row.spec);
    EXPECT_EQ(of_system.exit, 1) << row.spec << of_system.err;
    if (of_system.exit != 1) continue;
    EXPECT_GT(of_system.json()["failed_at"], result["failed_at"]) << row.spec;
    std::cout << "  " << row.spec << ": " << ReasonOf(of_system.json()) << "\n";
  }
}

}  // namespace
}  // namespace kelpie::cli::store_witness_test
