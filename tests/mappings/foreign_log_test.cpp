// `check --map` of logs that were not written for it: their own fields, numbers with fractions, calls and returns.
#include "tests/support/cli_fixture.h"
#include "tests/support/places.h"

namespace kelpie::cli::foreign_log_test {
namespace {

class ForeignLogTest : public CliTest {
 protected:
  VerbRun Run(const std::string& lines, const std::string& rules, std::vector<std::string> options = {}) {
    const std::string spec = std::string(kSourceDir) + "/docs/histories/Register.tla";
    const std::string map =
        Write("Log.tla", "---- MODULE Log ----\nEXTENDS Register\nVARIABLE event\nMapping ==\n" + rules + "\n====\n");
    options.insert(options.begin(), {Write("log.jsonl", lines), "--spec", spec, "--map", map, "--json"});
    return Check(options);
  }
};

constexpr const char* kRules = R"(  \/ event.msg = "put" /\ Write(event.key, event.val)
  \/ event.msg = "got" /\ value[event.key] = event.val /\ event.took # "0.5")";

TEST_F(ForeignLogTest, FieldsOfItsOwnAreArguments) {
  const std::string put = R"({"ts":1700000000.25,"level":"info","msg":"put","key":"x","val":1,"trace":null})";
  const std::string got = R"({"ts":1.8e9,"msg":"got","key":"x","val":1,"took":0.25,"at":{"zone":[1.5,null]}})";
  const VerbRun good = Run(put + "\n" + got + "\n", kRules);
  EXPECT_EQ(good.exit, 0) << good.out;
  EXPECT_EQ(good.json()["events"], 2);
  std::string other = got;
  other.replace(other.find("\"val\":1"), 7, "\"val\":2");
  EXPECT_EQ(Run(put + "\n" + other + "\n", kRules).exit, 1);
  // Exactly as it was written, and no number.
  other = got;
  other.replace(other.find("0.25"), 4, "0.5");
  const VerbRun untaken = Run(put + "\n" + other + "\n", kRules);
  EXPECT_EQ(untaken.exit, 3) << "no rule takes it";
  EXPECT_EQ(untaken.json()["diagnostics"][0]["code"], "other-line") << untaken.out;
  EXPECT_EQ(untaken.json()["diagnostics"][0]["place"]["line"], 2) << untaken.out;
}

TEST_F(ForeignLogTest, WhatCannotBeReadIsNamedWithItsPlace) {
  for (const auto& [line, code] : {std::pair(R"({"msg":"put","val":{"#bigint":1}})", "wrong-type"),
                                   std::pair(R"({"msg":"put","val":1.})", "json-syntax"),
                                   std::pair(R"({"msg":"put","val":01.5})", "json-syntax")}) {
    const VerbRun run = Run(std::string(line) + "\n", kRules);
    EXPECT_EQ(run.exit, 3) << line;
    EXPECT_EQ(run.json()["diagnostics"][0]["code"], code) << run.out;
    EXPECT_EQ(run.json()["diagnostics"][0]["place"]["file"], Path("log.jsonl")) << run.out;
  }
}

constexpr const char* kOperations = R"(  \/ event.action = "put" /\ Write(event.key, event.val)
  \/ event.action = "get" /\ Read(event.key) /\ value[event.key] = event.val)";

std::string CallLine(const std::string& operation, const std::string& action, const std::string& args) {
  return R"({"kind":"call","operation":")" + operation + R"(","action":")" + action + R"(","args":{)" + args + "}}\n";
}
std::string ReturnLine(const std::string& operation, const std::string& args) {
  return R"({"kind":"return","operation":")" + operation + R"(","args":{)" + args + "}}\n";
}

// The rule sees the operation: what its call and its return say.
TEST_F(ForeignLogTest, OperationsOfAnotherVocabulary) {
  const std::string put = CallLine("1", "put", R"("key":"x","val":1)");
  const std::string get = CallLine("2", "get", R"("key":"x")");
  const VerbRun good = Run(put + get + ReturnLine("2", R"("val":0)") + ReturnLine("1", ""), kOperations);
  EXPECT_EQ(good.exit, 0) << good.out;
  EXPECT_EQ(good.json()["vacuity"]["unread_fields"].dump().find("mapping rule"), std::string::npos) << good.out;
  const VerbRun stale = Run(put + ReturnLine("1", "") + get + ReturnLine("2", R"("val":0)"), kOperations);
  EXPECT_EQ(stale.exit, 1) << stale.out;
  EXPECT_EQ(Run(put + ReturnLine("1", "") + get + ReturnLine("2", R"("val":1)"), kOperations).exit, 0);
  // No rule takes it, so the mapping must declare that it is no operation of the specification.
  const std::string pinged = put + ReturnLine("1", "") + CallLine("3", "ping", "") + ReturnLine("3", "");
  EXPECT_EQ(Run(pinged, kOperations).exit, 3);
  EXPECT_EQ(Run(pinged, std::string(kOperations) + "\nIgnoredLines == event.action = \"ping\"").exit, 0);
}

TEST_F(ForeignLogTest, AnOperatorThatNextLacksIsNoStep) {
  const std::string spec = Write("Lock.tla",
                                 "---- MODULE Lock ----\nVARIABLE owner\nInit == owner = \"a\"\n"
                                 "Free(c) == owner = c /\\ owner' = \"none\"\nDrop(c) == owner' = \"none\"\n"
                                 "Next == \\E c \\in {\"a\", \"b\"} : Free(c)\n====\n");
  Write("Lock.cfg", "INIT Init\nNEXT Next\n");
  const auto run = [&](const std::string& rule) {
    const std::string map =
        Write("Drops.tla", "---- MODULE Drops ----\nEXTENDS Lock\nVARIABLE event\nMapping == " + rule + "\n====\n");
    return Check({Write("drop.jsonl", R"({"action":"drop","args":{"who":"b"}})"
                                      "\n"),
                  "--spec", spec, "--map", map, "--json"});
  };
  const VerbRun refused = run(R"(event.action = "drop" /\ Drop(event.who))");
  EXPECT_EQ(refused.exit, 1) << refused.out;
  EXPECT_EQ(refused.json()["check"], 2);
  EXPECT_EQ(run(R"(event.action = "drop" /\ Next /\ Drop(event.who))").exit, 0) << "a formula about the step";
}

}  // namespace
}  // namespace kelpie::cli::foreign_log_test
