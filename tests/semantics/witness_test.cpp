// What lets a reader believe a verdict: witnesses judged without the search, states shown, failures made small.
#include "tests/support/stock_fixture.h"

namespace kelpie::cli::witness_test {
namespace {

using nlohmann::json;
using ::testing::Test;

class Believe : public StockTest {
 protected:
  static VerbRun Recheck(std::vector<std::string> args) { return Call(RunRecheck, std::move(args)); }
  // The line that an altered witness is refused at; 0: it is believed.
  std::uint64_t RefusedAt(const std::vector<std::string>& lines) {
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    const VerbRun run = Recheck({Write("altered.jsonl", text), "--json"});
    EXPECT_EQ(run.exit, run.json()["result"] == "holds" ? 0 : 1) << run.out << run.err;
    return run.exit == 0 ? 0 : run.json()["line"].get<std::uint64_t>();
  }
};

class Witness : public Believe {
 protected:
  void SetUp() override {
    Believe::SetUp();
    const std::string trace =
        Trace("good.jsonl", R"({"action":"Sell","args":{"i":"apple","q":1}})"
                            "\n"
                            R"({"action":"Sell","args":{"i":"pear"},"updates":{"sold":{"#set":["apple","pear"]}}})"
                            "\n"
                            R"({"kind":"observe","updates":[{"path":["stock","apple"],"value":2}]})"
                            "\n"
                            R"({"action":"Return","args":{"i":"apple"}})"
                            "\n");
    const VerbRun run = Check({trace, "--hidden", "Restock:1", "--witness", Path("witness.jsonl")});
    ASSERT_EQ(run.exit, 0) << run.out << run.err;
    lines_ = Lines("witness.jsonl");
    ASSERT_EQ(lines_.size(), 6U) << "a header, a state, three steps and an observation";
  }
  std::vector<std::string> lines_;
};

TEST_F(Witness, IsJudgedStepByStepWithoutTheSearch) {
  const VerbRun run = Recheck({Path("witness.jsonl"), "--json"});
  EXPECT_EQ(run.exit, 0) << run.out << run.err;
  EXPECT_EQ(run.json()["steps"], 3);
  EXPECT_EQ(run.json()["unjudged"], 0);
}

TEST_F(Witness, AStateThatIsAlteredIsRefusedWhereItWas) {
  for (std::size_t at = 1; at < lines_.size(); ++at) {
    std::vector<std::string> altered = lines_;
    json line = json::parse(lines_[at]);
    json& values = line.contains("state") ? line["state"] : line["changed"];
    values["log"] = json::parse(R"([{"item":{"#model":"pear"},"count":3}])");
    altered[at] = line.dump();
    EXPECT_EQ(RefusedAt(altered), at + 1) << altered[at];
  }
}

TEST_F(Witness, ArgumentsEventsAndOrderAreJudgedToo) {
  std::vector<std::string> altered = lines_;
  json line = json::parse(lines_[2]);
  line["args"]["q"] = 2;
  altered[2] = line.dump();
  EXPECT_EQ(RefusedAt(altered), 3U);
  altered = lines_;
  line = json::parse(lines_[2]);
  line["event"]["seq"] = 2;
  altered[2] = line.dump();
  EXPECT_EQ(RefusedAt(altered), 3U) << "event 2 shows something else";
  altered = lines_;
  altered.pop_back();
  EXPECT_EQ(RefusedAt(altered), 5U) << "an event is left over";
  altered = lines_;
  altered.push_back(lines_.back());
  EXPECT_EQ(RefusedAt(altered), 7U) << "an event is taken twice";
}

TEST_F(Witness, WhatIsNoWitnessIsBadInput) {
  EXPECT_EQ(Recheck({Path("none.jsonl")}).exit, 3);
  EXPECT_EQ(Recheck({Write("empty.jsonl", "")}).exit, 3);
  EXPECT_EQ(Recheck({Path("good.jsonl")}).exit, 3);
  const VerbRun run = Recheck({Write("old.jsonl", R"({"witness":{"format":"kelpie.witness/0"}})")});
  EXPECT_EQ(run.exit, 3);
  EXPECT_NE(run.out.find("old.jsonl:1: error: "), std::string::npos) << run.out;
}

TEST_F(Witness, ATraceThatViolatesHasNone) {
  const VerbRun run = Check({Trace("bad.jsonl", sell_ + sell_), "--witness", Path("witness.jsonl")});
  EXPECT_EQ(run.exit, 1);
  EXPECT_NE(run.err.find("--witness"), std::string::npos);
  EXPECT_EQ(Lines("witness.jsonl"), lines_) << "the old file stays";
}

// --- traces of which one order does not say enough

class WitnessOfOrders : public Believe {
 protected:
  void SetUp() override {
    Believe::SetUp();
    Write("Count.tla",
          "---- MODULE Count ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\nAdd == n' = n + 1\n"
          "Next == Add\n====\n");
    Write("Count.cfg", "INIT Init\nNEXT Next\n");
  }
  // Of a trace that conforms.
  VerbRun Judge(const std::string& trace, std::vector<std::string> options = {}) {
    options.insert(options.begin(), {trace, "--spec", Path("Count.tla"), "--witness", Path("witness.jsonl")});
    const VerbRun run = Check(options);
    EXPECT_EQ(run.exit, 0) << run.out << run.err;
    return Recheck({Path("witness.jsonl")});
  }
  static std::string Add(const std::string& node, int seq, int n, const std::string& more = "") {
    return R"({"node":")" + node + R"(","seq":)" + std::to_string(seq) + R"(,"action":"Add","updates":{"n":)" +
           std::to_string(n) + "}" + more + "}\n";
  }
  const std::string init_ = R"({"node":"a","seq":1,"kind":"init","updates":{"n":0}})"
                            "\n";
};

TEST_F(WitnessOfOrders, AnInitEventIsAPlaceAndNoStep) {
  const VerbRun run = Judge(Write("run.jsonl", init_ + Add("a", 2, 2) + Add("b", 1, 1)), {"--order", "causal"});
  EXPECT_EQ(run.exit, 0) << run.out;
  EXPECT_EQ(Judge(Write("run.jsonl", init_ + R"({"node":"a","seq":2,"action":"Add"})")).exit, 0);
  std::vector<std::string> altered = Lines("witness.jsonl");
  ASSERT_EQ(altered.size(), 3U);
  const std::string step = R"(,"action":"Add","args":{},"changed":{"n":)";
  altered[2] = R"({"kind":"step","event":{"node":"a","incarnation":0,"seq":1})" + step + "1}}";
  altered.push_back(R"({"kind":"step","event":{"node":"a","incarnation":0,"seq":2})" + step + "2}}");
  EXPECT_EQ(RefusedAt(altered), 3U);
}

TEST_F(WitnessOfOrders, WhatNoFileHoldsWasLost) {
  const VerbRun cause = Judge(Write("run.jsonl", Add("b", 1, 1) + Add("a", 1, 3, R"(,"causes":[["b",0,2]])")),
                              {"--accept-doubt", "missing-cause"});
  EXPECT_EQ(cause.exit, 0) << cause.out;
  Write("run/a.jsonl", R"({"header":{"node":"a","nodes":["a","b"]}})"
                       "\n" +
                           Add("a", 1, 2));
  const VerbRun salvaged = Judge(Path("run"), {"--salvage", "--accept-doubt", "lost-events"});
  EXPECT_EQ(salvaged.exit, 0) << salvaged.out;
}

TEST_F(WitnessOfOrders, EventsThatAreOneStepAreJudgedTogether) {
  const std::string group = R"(,"group":"g")";
  // b's second event knows of the step, and so comes behind it.
  const std::string trace = Add("a", 1, 1, group) + Add("b", 1, 1, group) + Add("b", 2, 2);
  const VerbRun run = Judge(Write("run.jsonl", trace));
  EXPECT_EQ(run.exit, 0) << run.out;
  std::vector<std::string> altered = Lines("witness.jsonl");
  ASSERT_EQ(altered.size(), 4U);
  altered.erase(altered.begin() + 2);
  EXPECT_EQ(RefusedAt(altered), 3U) << "one step less, and not what b's second event shows";
}

// What follows one event of the group cannot come before the step, though the other event ends the group.
TEST_F(WitnessOfOrders, AStepOfSeveralNodesKeepsItsPlace) {
  const std::string group = R"(,"group":"g")";
  Write("run/a.jsonl", R"({"header":{"node":"a","nodes":["a","b"]}})"
                       "\n" +
                           Add("a", 1, 1, group) +
                           R"({"node":"a","seq":2,"action":"Add"})"
                           "\n");
  Write("run/b.jsonl", R"({"header":{"node":"b","nodes":["a","b"]}})"
                       "\n" +
                           Add("b", 1, 1, group));
  const VerbRun run = Judge(Path("run"));
  EXPECT_EQ(run.exit, 0) << run.out;
  std::vector<std::string> altered = Lines("witness.jsonl");
  std::vector<std::size_t> steps;
  for (std::size_t i = 0; i < altered.size(); ++i) {
    if (altered[i].find(R"("kind":"step")") != std::string::npos) steps.push_back(i);
  }
  ASSERT_EQ(steps.size(), 2U);
  // The same two states, and the events in each other's place.
  json first = json::parse(altered[steps[0]]);
  json second = json::parse(altered[steps[1]]);
  std::swap(first["event"], second["event"]);
  altered[steps[0]] = first.dump();
  altered[steps[1]] = second.dump();
  EXPECT_NE(RefusedAt(altered), 0U);
}

// --- states and expressions

using AtEvent = Believe;

TEST_F(AtEvent, ShowsTheStatesThatExplainTheTrace) {
  const std::string trace = Trace("good.jsonl", sell_ + R"({"action":"Return","args":{"i":"apple"}})");
  const VerbRun run = Check({trace, "--at", "1", "--json"});
  EXPECT_EQ(run.exit, 0) << run.out << run.err;
  const json check = run.json()["checks"][0];
  EXPECT_EQ(check["event"], 1);
  EXPECT_EQ(check["states"].size(), 4U) << "two initial values for each of two items";
  EXPECT_EQ(check["states"][0]["log"].size(), 1U);
}

TEST_F(AtEvent, EvaluatesAnyExpressionOfTheSpec) {
  const std::string bad = Trace("bad.jsonl", sell_ + sell_);
  const VerbRun run = Check({bad, "--at", "2", "--eval", "<<Len(log), \\E i \\in Items : stock[i] < 2>>", "--json"});
  EXPECT_EQ(run.exit, 0) << run.out << run.err;
  const json check = run.json()["checks"][0];
  EXPECT_EQ(check["refused"], true) << "so these are the states before it";
  for (const json& value : check["values"]) EXPECT_EQ(value, json::parse("[1, true]"));
}

TEST_F(AtEvent, ABadExpressionIsNamedWithItsPlace) {
  const std::string trace = Trace("good.jsonl", sell_);
  for (const auto& [expression, place] : std::vector<std::pair<std::string, std::string>>{
           {"stock[", "--eval:"}, {"1 + nowhere", "--eval:1:5"}, {"1 + \"a\"", "--eval:1:"}}) {
    const VerbRun run = Check({trace, "--at", "1", "--eval", expression});
    EXPECT_EQ(run.exit, 3) << expression;
    EXPECT_NE(run.err.find(place), std::string::npos) << run.err;
  }
  EXPECT_EQ(Check({trace, "--eval", "1"}).exit, 3);
}

}  // namespace
}  // namespace kelpie::cli::witness_test
