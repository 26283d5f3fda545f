// `check` where one order of events is not enough: histories of operations, several nodes without a clock, losses.
#include <algorithm>
#include <map>
#include <set>

#include "tests/support/cli_fixture.h"
#include "tests/support/places.h"

namespace kelpie::cli::orders_test {
namespace {

using nlohmann::json;

std::string Lines(const std::vector<json>& events) {
  std::string text;
  for (const json& event : events) text += event.dump() + "\n";
  return text;
}

json CallOf(const std::string& operation, const char* action, json args) {
  return {{"kind", "call"}, {"operation", operation}, {"claims", {{{"action", action}, {"args", std::move(args)}}}}};
}

json ReturnOf(const std::string& operation, json claim = nullptr) {
  json event = {{"kind", "return"}, {"operation", operation}};
  if (!claim.is_null()) event["claims"] = json::array({std::move(claim)});
  return event;
}

json Found(const std::string& key, int value) { return {{"reads", {{{"path", {"value", key}}, {"value", value}}}}}; }

class Histories : public CliTest {
 protected:
  VerbRun Run(const std::vector<json>& events, std::vector<std::string> options = {}) {
    const std::string folder = std::string(kSourceDir) + "/docs/histories/";
    options.insert(options.begin(), {Write("run.jsonl", Lines(events)), "--spec", folder + "Register.tla", "--json"});
    return Check(options);
  }
  // ann writes 1 and hears what is said here; then bob reads.
  VerbRun AfterAWrite(const json& result, int read) {
    std::vector<json> events = {CallOf("ann", "Write", {{"k", "x"}, {"v", 1}})};
    if (!result.is_null()) events.push_back(result);
    events.push_back(CallOf("bob", "Read", {{"k", "x"}}));
    events.push_back(ReturnOf("bob", Found("x", read)));
    return Run(events);
  }
};

TEST_F(Histories, TheGuidesExamples) {
  const std::string folder = std::string(kSourceDir) + "/docs/histories/";
  EXPECT_EQ(Check({folder + "good.jsonl", "--spec", folder + "Register.tla"}).exit, 0);
  const VerbRun stale = Check({folder + "stale.jsonl", "--spec", folder + "Register.tla", "--json"});
  EXPECT_EQ(stale.exit, 1) << stale.out;
  EXPECT_EQ(stale.json()["failed_at"], 5);
  EXPECT_EQ(stale.json()["check"], 3);
}

TEST_F(Histories, AnOutcomeSaysWhetherThereWasAnEffect) {
  json failed = ReturnOf("ann");
  failed["outcome"] = "failed";
  json unknown = ReturnOf("ann");
  unknown["outcome"] = "unknown";
  EXPECT_EQ(AfterAWrite(ReturnOf("ann"), 1).exit, 0);
  EXPECT_EQ(AfterAWrite(ReturnOf("ann"), 0).exit, 1);
  EXPECT_EQ(AfterAWrite(failed, 0).exit, 0);
  EXPECT_EQ(AfterAWrite(failed, 1).exit, 1);
  for (const json& open : {unknown, json(nullptr)}) {
    EXPECT_EQ(AfterAWrite(open, 0).exit, 0);
    EXPECT_EQ(AfterAWrite(open, 1).exit, 0);
    EXPECT_EQ(AfterAWrite(open, 2).exit, 1);
  }
}

TEST_F(Histories, AReturnOfUnknownOutcomeSaysWhatItsSilentCallMayHaveDone) {
  json result = ReturnOf("ann", {{"action", "Write"}, {"args", {{"k", "x"}, {"v", 1}}}});
  result["outcome"] = "unknown";
  for (const int read : {0, 1, 2}) {
    const VerbRun run = Run({{{"kind", "call"}, {"operation", "ann"}},
                             result,
                             CallOf("bob", "Read", {{"k", "x"}}),
                             ReturnOf("bob", Found("x", read))});
    EXPECT_EQ(run.exit, read == 2 ? 1 : 0) << run.out;
  }
}

// An open call may have had its effect or not. `steps` are no effect of the operation: they are taken there and then.
TEST_F(Histories, StepsAreTakenAtTheCallOrReturnItself) {
  const json write = {{"action", "Write"}, {"args", {{"k", "x"}, {"v", 1}}}};
  json ask = {{"kind", "call"}, {"operation", "ann"}, {"claims", {{{"steps", {write}}}}}};
  json answer = {{"kind", "return"}, {"operation", "ann"}, {"outcome", "failed"}, {"claims", {{{"steps", {write}}}}}};
  const json read = CallOf("bob", "Read", {{"k", "x"}});
  for (const json& event : {ask, answer}) {
    EXPECT_EQ(Run({event, read, ReturnOf("bob", Found("x", 1))}).exit, 0);
    EXPECT_EQ(Run({event, read, ReturnOf("bob", Found("x", 0))}).exit, 1);
  }
}

TEST_F(Histories, AnEffectComesOnceAndNotBeforeTheCall) {
  const json read_one = Found("x", 1);
  const json read_zero = Found("x", 0);
  const json write = CallOf("ann", "Write", {{"k", "x"}, {"v", 1}});
  const json zero = CallOf("cleo", "Write", {{"k", "x"}, {"v", 0}});
  // ann's write, then cleo's, and the value is ann's again: her write without a return would have to happen twice.
  const auto read = [](const std::string& name) { return CallOf(name, "Read", {{"k", "x"}}); };
  EXPECT_EQ(
      Run({write, read("1"), ReturnOf("1", read_one), zero, ReturnOf("cleo"), read("2"), ReturnOf("2", read_zero)})
          .exit,
      0);
  EXPECT_EQ(
      Run({write, read("1"), ReturnOf("1", read_one), zero, ReturnOf("cleo"), read("2"), ReturnOf("2", read_one)}).exit,
      1);
  EXPECT_EQ(Run({read("1"), ReturnOf("1", read_one), write, ReturnOf("ann")}).exit, 1);
}

// Clients at random, each operation with an effect between call and return.
std::vector<json> History(std::uint64_t seed, std::size_t clients, std::size_t operations, std::size_t keys) {
  const auto below = [&seed](std::uint64_t limit) {
    seed = seed * 6364136223846793005ULL + 1442695040888963407ULL;
    return static_cast<int>((seed >> 33U) % limit);
  };
  struct Client {
    std::string operation;
    std::string action;
    json args;
    json result;
    bool is_done = false;
  };
  std::map<std::string, int> value;
  json names = json::array();
  for (std::size_t k = 0; k < keys; ++k) names.push_back("k" + std::to_string(k));
  json header = {{"format", "kelpie.trace/1"}};
  header["constants"]["Key"]["#set"] = names;
  std::vector<json> events(1);
  events.front()["header"] = std::move(header);
  std::vector<Client> all(clients);
  std::size_t called = 0;
  for (std::size_t returned = 0; returned < operations;) {
    Client& client = all[static_cast<std::size_t>(below(clients))];
    if (client.operation.empty()) {
      if (called == operations) continue;
      client = {"o" + std::to_string(++called),
                "Read",
                {{"k", names[static_cast<std::size_t>(below(keys))]}},
                nullptr,
                false};
      const int choice = below(5);
      if (choice > 1) client.action = choice == 2 ? "CompareAndSet" : "Write";
      if (choice == 2) client.args["old"] = below(4), client.args["new"] = below(4);
      if (choice > 2) client.args["v"] = below(4);
      events.push_back(CallOf(client.operation, client.action.c_str(), client.args));
    } else if (!client.is_done) {
      client.is_done = true;
      const auto key = client.args["k"].get<std::string>();
      int& at = value[key];
      if (client.action == "Read") client.result = Found(key, at);
      if (client.action == "Write") at = client.args["v"].get<int>();
      if (client.action != "CompareAndSet") continue;
      const bool is_set = client.args["old"].get<int>() == at;
      client.result = {{"args", {{"done", is_set}}}};
      if (is_set) at = client.args["new"].get<int>();
    } else {
      ++returned;
      events.push_back(ReturnOf(client.operation, client.result));
      client = {};
    }
  }
  return events;
}

TEST_F(Histories, OfHundredsOfOperationsByDozensOfClientsAreDecided) {
  for (const auto& [clients, keys] : {std::pair(24, 8), std::pair(6, 1)}) {
    std::vector<json> events = History(5, static_cast<std::size_t>(clients), 400, static_cast<std::size_t>(keys));
    const VerbRun good = Run(events);
    ASSERT_EQ(good.exit, 0) << good.out.substr(0, 2000);
    EXPECT_LT(good.json()["cuts"], 20'000);
    EXPECT_EQ(good.json()["events"], 800);
    // The last read finds what nobody wrote.
    for (auto event = events.rbegin(); event != events.rend(); ++event) {
      if (!event->contains("claims") || !(*event)["claims"][0].contains("reads")) continue;
      (*event)["claims"][0]["reads"][0]["value"] = 9;
      break;
    }
    const VerbRun bad = Run(events);
    EXPECT_EQ(bad.exit, 1) << bad.out.substr(0, 2000);
  }
}

TEST_F(Histories, ASearchThatReachesItsLimitIsInconclusive) {
  const VerbRun run = Run(History(1, 24, 100, 1), {"--max-cuts", "20"});
  EXPECT_EQ(run.exit, 2) << run.out;
  EXPECT_EQ(run.json()["limit"]["option"], "--max-cuts");
  EXPECT_GE(run.json()["cuts"], 20);
  const VerbRun open = Run(History(1, 24, 100, 1), {"--max-open", "50"});
  EXPECT_EQ(open.exit, 2) << open.out;
  EXPECT_EQ(open.json()["limit"]["option"], "--max-open");
}

TEST_F(Histories, TheOrderCanBeWritten) {
  const std::string file = Path("order.jsonl");
  const std::vector<json> events = {CallOf("ann", "Write", {{"k", "x"}, {"v", 1}}), CallOf("bob", "Read", {{"k", "x"}}),
                                    ReturnOf("ann"), ReturnOf("bob", Found("x", 0))};
  ASSERT_EQ(Run(events, {"--write-order", file}).exit, 0);
  std::ifstream in(file);
  std::string line;
  std::vector<int> effects;
  std::size_t count = 0;
  for (; std::getline(in, line); ++count) {
    const json one = json::parse(line);
    if (one["kind"] == "effect") effects.push_back(one["index"]);
  }
  EXPECT_EQ(count, 6U);
  EXPECT_EQ(effects, (std::vector<int>{4, 3}));  // bob's read before ann's write
}

TEST_F(Histories, WhatDoesNotFitTogetherIsBadInput) {
  const auto code = [&](const std::vector<json>& events) {
    const VerbRun run = Run(events);
    EXPECT_EQ(run.exit, 3) << run.out;
    return run.json()["diagnostics"][0]["code"].get<std::string>();
  };
  const json write = CallOf("ann", "Write", {{"k", "x"}, {"v", 1}});
  EXPECT_EQ(code({write, ReturnOf("bob", Found("x", 1))}), "return-without-call");
  EXPECT_EQ(code({write, write}), "repeated-call");
  EXPECT_EQ(code({write, ReturnOf("ann", {{"args", {{"v", 2}}}})}), "operation-contradiction");
  EXPECT_EQ(code({write, ReturnOf("ann", {{"action", "Read"}})}), "operation-contradiction");
}

class ManyNodes : public CliTest {
 protected:
  // Counters of which each event says what it made of them: one order for each, none between them.
  void WriteNodes(std::size_t nodes, std::size_t events, std::size_t counters, int spoiled) {
    Write(
        "Count.tla",
        "---- MODULE Count ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = [k \\in 1..9 |-> 0]\n"
        "Up(k) == x' = [x EXCEPT ![k] = @ + 1]\nNext == \\E k \\in 1..9 : Up(k)\nSpec == Init /\\ [][Next]_x\n====\n");
    Write("Count.cfg", "SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\n");
    std::vector<std::vector<json>> files(nodes);
    std::vector<int> value(counters);
    std::uint64_t seed = 7;
    for (std::size_t i = 0; i < events; ++i) {
      seed = seed * 6364136223846793005ULL + 1442695040888963407ULL;
      const std::size_t node = (seed >> 33U) % nodes;
      const std::size_t counter = (seed >> 40U) % counters;
      const int shown = ++value[counter] + (static_cast<int>(i) == spoiled ? 1000 : 0);
      files[node].push_back({{"node", "n" + std::to_string(node)},
                             {"seq", files[node].size() + 1},
                             {"action", "Up"},
                             {"args", {counter + 1}},
                             {"updates", {{{"path", {"x", counter + 1}}, {"value", shown}}}}});
    }
    for (std::size_t node = 0; node < nodes; ++node)
      Write("run/n" + std::to_string(node) + ".jsonl", Lines(files[node]));
  }
  VerbRun Run(std::vector<std::string> options = {}) {
    options.insert(options.begin(), {Path("run"), "--spec", Path("Count.tla"), "--json"});
    return Check(options);
  }
};

TEST_F(ManyNodes, WithoutAClockConformWhenSomeOrderDoes) {
  for (const std::size_t counters : {9, 1}) {
    WriteNodes(5, 1000, counters, -1);
    const VerbRun run = Run();
    ASSERT_EQ(run.exit, 0) << run.out.substr(0, 2000);
    EXPECT_LT(run.json()["cuts"], 5'000);
  }
}

TEST_F(ManyNodes, AViolationNamesTheCutThatCanBeExplained) {
  WriteNodes(3, 60, 3, 30);
  const VerbRun run = Run();
  ASSERT_EQ(run.exit, 1) << run.out.substr(0, 2000);
  const json result = run.json();
  EXPECT_EQ(result["check"], 4);
  const std::string node = result["event"]["node"];
  EXPECT_EQ(result["cut"][node][1].get<int>() + 1, result["event"]["seq"].get<int>());
}

TEST_F(ManyNodes, LostEventsAreBridgedWithinTheirNumber) {
  Write("Count.tla",
        "---- MODULE Count ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nUp == x' = x + 1\nNext == Up\n"
        "Spec == Init /\\ [][Next]_x\n====\n");
  Write("Count.cfg", "SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\n");
  const auto with = [&](const std::string& lost, int value) {
    Write("run/a.jsonl", "{\"seq\":1,\"action\":\"Up\",\"updates\":{\"x\":1}}\n" + lost +
                             "{\"seq\":9,\"action\":\"Up\",\"updates\":{\"x\":" + std::to_string(value) + "}}\n");
    return Run({"--accept-doubt", "lost-events"});
  };
  const std::string two = "{\"seq\":2,\"kind\":\"lost\",\"lost_count\":2}\n";
  EXPECT_EQ(with(two, 2).exit, 0);
  const VerbRun bridged = with(two, 4);
  EXPECT_EQ(bridged.exit, 0) << bridged.out;
  EXPECT_EQ(bridged.json()["hidden"][0]["action"], "Up");
  EXPECT_EQ(bridged.json()["hidden"][0]["count"], 2);
  EXPECT_EQ(with(two, 5).exit, 1);
  const VerbRun unknown = with("{\"seq\":2,\"kind\":\"lost\"}\n", 9);
  EXPECT_EQ(unknown.exit, 2) << unknown.out;
  EXPECT_EQ(unknown.json()["limit"]["option"], "--max-lost");
}

// Twelve texts that are appended at once have too many orders to try.
class TextHistories : public CliTest {
 protected:
  static constexpr std::string_view kLetters = "abcdefghijkl";

  // Called in the order of the letters, and returned in the opposite one.
  void ExtendAtOnce(const std::string& key) {
    for (const char c : kLetters) events_.push_back(CallOf(key + c, "Extend", {{"k", key}, {"v", std::string(1, c)}}));
    for (auto c = kLetters.rbegin(); c != kLetters.rend(); ++c) events_.push_back(ReturnOf(key + *c));
  }
  void Get(const std::string& key, const std::string& text) {
    events_.push_back(CallOf("get" + std::to_string(events_.size()), "Get", {{"k", key}}));
    events_.push_back(
        ReturnOf(events_.back()["operation"], {{"reads", {{{"path", {"value", key}}, {"value", text}}}}}));
  }
  // `is_hard`: the specification hides from the look-ahead that a text only grows.
  json Run(bool is_hard = true) {
    Write("Hard.cfg", "CONSTANT Key = {} Extend <- Rewrite SPECIFICATION Spec\n");
    const std::string hard = Write("Hard.tla", R"(---- MODULE Hard ----
EXTENDS KeyValue
Rewrite(k, v) == value' = [value EXCEPT ![k] = "" \o @ \o v]
====
)");
    const std::string folder = std::string(kSourceDir) + "/docs/histories";
    const std::string header = R"({"header":{"constants":{"Key":{"#set":["x","y","z"]}}}})";
    const std::string file = Write("run.jsonl", header + "\n" + Lines(std::exchange(events_, {})));
    return Check({file, "--spec", is_hard ? hard : folder + "/KeyValue.tla", "--library", folder, "--max-cuts", "50000",
                  "--json"})
        .json();
  }

 private:
  std::vector<json> events_;
};

TEST_F(TextHistories, EffectsMayFollowTheCallsOrTheReturns) {
  for (const std::string& text : {std::string(kLetters), std::string(kLetters.rbegin(), kLetters.rend())}) {
    ExtendAtOnce("x");
    Get("x", text);
    EXPECT_EQ(Run()["verdict"], "conforms") << text;
  }
}

TEST_F(TextHistories, AKeyThatIsTooHardIsInconclusive) {
  ExtendAtOnce("x");
  Get("x", "none");
  EXPECT_EQ(Run()["limit"]["option"], "--max-cuts");
  ExtendAtOnce("x");
  Get("x", "none");
  EXPECT_EQ(Run(false)["failed_at"], 26);
}

TEST_F(TextHistories, AHardKeyNeitherHidesTheViolationOfAnotherNorHasAThirdBlamed) {
  for (const auto& [hard, wrong] : {std::pair("x", "y"), std::pair("y", "x")}) {
    for (const char* key : {"x", "y"}) Get(key, "");
    ExtendAtOnce("z");
    Get("z", "lkjihgfedcab");
    Get(wrong, "none");
    for (const char* key : {hard, wrong}) ExtendAtOnce(key);
    Get(hard, "none");
    const json result = Run();
    EXPECT_EQ(result["verdict"], "violates") << hard;
    EXPECT_EQ(result["failed_at"], 32) << hard;
  }
}

}  // namespace
}  // namespace kelpie::cli::orders_test
