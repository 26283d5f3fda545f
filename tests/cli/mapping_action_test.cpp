// A mapping is an action: what its forms mean, what a refusal says, and the definitions that a module may add.
#include <gmock/gmock.h>

#include "tests/cli/cli_fixture.h"

namespace kelpie::cli::mapping_action_test {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kSpec = R"(---- MODULE Post ----
EXTENDS Naturals, FiniteSets
CONSTANT People
VARIABLES wire, got
vars == <<wire, got>>
Init == wire = {} /\ got = [p \in People |-> 0]
Send(q, n) == wire' = wire \cup {[to |-> q, n |-> n]} /\ UNCHANGED got
Keep(m) == wire' = wire \ {m} /\ got' = [got EXCEPT ![m.to] = @ + m.n]
Take(m) == m.n > 0 /\ Keep(m)
Next == (\E q \in People, n \in 1..3 : Send(q, n)) \/ (\E m \in wire : Take(m))
Small == \A p \in People : got[p] < 10
====
)";
constexpr const char* kModel = "INIT Init\nNEXT Next\nINVARIANT Small\n";

std::string Send(int n) { return R"({"op": "send", "to": "b", "n": )" + std::to_string(n) + "}\n"; }
std::string Recv(int n) { return R"({"op": "recv", "to": "b", "n": )" + std::to_string(n) + "}\n"; }

class MappingActionTest : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    Write("Post.tla", kSpec);
    Write("Post.cfg", std::string(kModel) + R"(CONSTANT People = {"a", "b"})");
  }
  // `recv`: the rule for lines of that kind. `more`: what stands before Mapping, from line 4 on.
  VerbRun Run(const std::string& log, const std::string& recv, const std::string& more = "",
              std::vector<std::string> options = {}) {
    const std::string module = "---- MODULE Map ----\nEXTENDS Post\nVARIABLE event\n" + more +
                               "\nMapping ==\n  \\/ event.op = \"send\" /\\ Send(event.to, event.n)\n"
                               "  \\/ event.op = \"recv\" /\\ " +
                               recv + "\n====\n";
    options.insert(options.begin(), {Write("log.jsonl", log), "--map", Write("Map.tla", module)});
    return Check(options);
  }
  static void Expect(const VerbRun& run, int exit, const std::vector<std::string>& texts = {}) {
    EXPECT_EQ(run.exit, exit) << run.out << run.err;
    for (const std::string& text : texts) EXPECT_THAT(run.out, HasSubstr(text));
  }
};

constexpr const char* kPartly = R"(\E m : Take(m) /\ m.to = event.to /\ m.n = event.n)";

TEST_F(MappingActionTest, APartlyKnownArgumentIsExplainedByTheNearestValue) {
  Expect(Run(Send(1) + Send(2) + Recv(2) + Recv(1), kPartly), 0);
  const VerbRun run = Run(R"({"op": "send", "to": "a", "n": 2})"
                          "\n" +
                              Send(1) + Recv(2),
                          kPartly);
  Expect(run, 1, {"violated at event 3", "claims   Take", "> m.n = event.n", R"([n |-> 1, to |-> "b"])"});
  EXPECT_THAT(run.out, Not(HasSubstr("Send(q")));
  Expect(Run(Recv(2), kPartly), 1, {"violated at event 1", "claims   Take"});
}

TEST_F(MappingActionTest, AChooseThatFindsNothingIsFalse) {
  const std::string rule = R"(Take(CHOOSE m \in wire : m.n = event.n))";
  Expect(Run(Send(1) + Recv(1), rule), 0);
  Expect(Run(Send(1) + Recv(2), rule), 1, {"violated at event 2", "CHOOSE m \\in wire", R"({[n |-> 1, to |-> "b"]})"});
  Expect(Run(Send(1) + Recv(2), "(" + rule + " \\/ UNCHANGED vars)"), 0);
}

TEST_F(MappingActionTest, AFormulaBesideACompositionIsAboutItsEnds) {
  const std::string rule = R"((One \/ One \cdot One) /\ got[event.to]' = got[event.to] + event.n)";
  const std::string one = "One == \\E m : Take(m)";
  const VerbRun run = Run(Send(1) + Send(2) + Recv(3), rule, one, {"--json"});
  Expect(run, 0);
  EXPECT_EQ(run.json()["coverage"], nlohmann::json::parse(R"({"Keep": 2, "Send": 2})"));
  Expect(Run(Send(1) + Send(2) + Recv(4), rule, one), 1, {"violated at event 3", "check 4"});
}

TEST_F(MappingActionTest, AnInvariantHoldsBetweenTheFactors) {
  Write("Post.cfg", R"(INIT Init NEXT Next INVARIANT Lone CONSTANT People = {"b"})");
  const std::string lone = "Lone == Cardinality(wire) < 2";
  const std::string rule = R"(\E n \in {event.n} : Send("b", n) \cdot Take([to |-> "b", n |-> n]))";
  Expect(Run(Recv(2), rule, lone), 0);
  Expect(Run(Send(1) + Recv(2), rule, lone), 1, {"check 6", "Lone"});
}

TEST_F(MappingActionTest, OperatorsMayBeArgumentsOfDefinitions) {
  const std::string more = R"(Some(S, Act(_)) == \E e \in S : Act(e)
Field(name) == event[name])";
  const std::string rule = R"(Some(wire, LAMBDA m : Some({Field("n")}, LAMBDA n : m.n = n /\ Take(m))))";
  Expect(Run(Send(1) + Send(2) + Recv(2), rule, more), 0);
  Expect(Run(Send(1) + Recv(2), rule, more), 1);
}

TEST_F(MappingActionTest, APrimedDefinitionIsExplainedByItsFalseConjunct) {
  const std::string more = "Shown == got[event.to] > 0 /\\ Cardinality(wire) = event.n";
  Expect(Run(Send(1) + Recv(1), "(\\E m : Take(m)) /\\ Shown'", more), 1, {"> Cardinality(wire) = event.n", "wire'"});
}

TEST_F(MappingActionTest, AnAbsentFieldIsNamedUnlessTheLineIsForNoRule) {
  const std::string rule = R"(event.ok /\ \E m : Take(m))";
  Expect(Run("{\"msg\": \"started\"}\n" + Send(1), rule), 0, {"(1 ignored)"});
  Expect(Run(Send(1) + Recv(1), rule), 3, {"the line has no field ok; it has ", "Map.tla:7"});
  Expect(Run(R"({"op": "send", "to": "b"})"
             "\n",
             rule),
         3, {"the line has no field n"});
  Expect(Run(Send(1) + Recv(1), R"(("ok" \in DOMAIN event => event.ok) /\ \E m : Take(m))"), 0, {"(0 ignored)"});
}

TEST_F(MappingActionTest, ManyOptionalFieldsAreOneBranch) {
  std::string rule = "(\\E m : Take(m))";
  for (int i = 0; i < 20; ++i) {
    const std::string field = "f" + std::to_string(i);
    rule.append(" /\\ (IF \"").append(field).append("\" \\in DOMAIN event THEN got'[\"b\"] = event.");
    rule.append(field).append(" ELSE TRUE)");
  }
  Expect(Run(Send(1) + R"({"op": "recv", "f7": 1})"
                       "\n",
             rule),
         0);
  Expect(Run(Send(1) + R"({"op": "recv", "f7": 2})"
                       "\n",
             rule),
         1);
}

TEST_F(MappingActionTest, UnsupportedFormsAreErrorsWithAPlace) {
  const std::string log = Send(1) + Recv(1);
  const std::string twice = R"((Send("a", 1) \cdot Send("a", 2)))";
  Expect(Run(log, twice + R"( /\ Send("a", 1))"), 3, {"a composition is conjoined with an action", "Map.tla:7"});
  Expect(Run(log, "\\A i \\in 1..2 : " + twice), 3, {"evaluated as a whole", "Map.tla:7"});
  Expect(Run(log, R"(\E n : Take([to |-> "b", n |-> n]))"), 3, {"has no values to try", "Map.tla:7"});
  Expect(Run(log, "seen' > 0 /\\ Next", "VARIABLE seen"), 3, {"that the rule gives no value", "Map.tla:7"});
}

TEST_F(MappingActionTest, AVariableOfTheMappingRemembersALine) {
  const std::string rule = R"(IF event.n = 0 THEN Take([to |-> "b", n |-> peeked]) ELSE peeked' = event.n)";
  Expect(Run(Send(2) + Recv(2) + Send(1) + Recv(0), rule, "VARIABLE peeked"), 0);
  Expect(Run(Send(2) + Recv(1) + Recv(0), rule, "VARIABLE peeked"), 1, {"violated at event 3"});
  Expect(Run(Send(2) + Recv(0), rule, "VARIABLE peeked"), 3, {"peeked has no value yet", "LogInit"});
  const VerbRun given = Run(Send(2) + Recv(0), rule, "VARIABLE peeked\nLogInit == peeked = 2", {"--json"});
  Expect(given, 0);
  EXPECT_EQ(given.json()["start"], "init");
}

TEST_F(MappingActionTest, LogInitReplacesTheConjunctsOfInitThatItCovers) {
  const std::string start = "LogInit == wire = {[to |-> event.to, n |-> event.n]}";
  const VerbRun run = Run(Recv(2), std::string(kPartly) + " /\\ got'[\"b\"] = 2", start, {"--json"});
  Expect(run, 0);
  EXPECT_EQ(run.json()["start"], "assumed");
  Expect(Run(Recv(2), kPartly, start), 0, {"LogInit"});
  Expect(Run(Recv(2) + Recv(2), kPartly, start), 1, {"satisfies LogInit", "violated at event 2"});
  Expect(Run(Send(1), kPartly, "LogInit == got = [p \\in People |-> 10]"), 1, {"Small"});
  Expect(Run(Send(1), kPartly, "LogInit == wire \\in {}"), 3, {"no state satisfies LogInit", "Map.tla:4"});
}

TEST_F(MappingActionTest, HiddenStepRestrictsTheHiddenActions) {
  const std::string hidden = "Hidden == [Send |-> 1]\nHiddenStep == \\E n : Send(event.to, n) /\\ n < 3";
  Expect(Run(Recv(2), kPartly, hidden), 0, {"Send(q = \"b\", n = 2)"});
  Expect(Run(Recv(3), kPartly, hidden), 1);
  Expect(Run(Recv(2), kPartly, "HiddenStep == Next"), 3, {"no action may be hidden"});
}

TEST_F(MappingActionTest, AModelFileBesideTheMappingMayNameItsDefinitions) {
  const std::string log = R"({"op": "send", "to": "c", "n": 1})"
                          "\n";
  const std::string listed = R"(Listed == {"c"})";
  const std::string config = Write("Map.cfg", std::string(kModel) + "CONSTANT People <- Listed");
  Expect(Run(log, kPartly, listed), 1, {"Map.cfg was not used"});
  Expect(Run(log, kPartly, listed, {"--config", config}), 0);
  std::filesystem::remove(Path("Post.cfg"));
  Expect(Run(log, kPartly, listed), 0, {"model file: ", "Map.cfg"});
  Expect(Run(Send(1), kPartly, listed), 1);
}

TEST_F(MappingActionTest, IgnoredLinesAreListedByKind) {
  const std::string tick = "{\"op\": \"tick\"}\n";
  const std::string log = Send(1) + tick + "{\"msg\": 1}\n" + tick + Recv(1);
  for (const std::vector<std::string>& options : {std::vector<std::string>(), {"--depth-first"}}) {
    Expect(Run(log, kPartly, "", options), 0,
           {"ignored 2 lines with op = \"tick\", first log.jsonl:2", "ignored 1 line with no op, first log.jsonl:3"});
  }
  const nlohmann::json kinds = Run(log, kPartly, "", {"--json"}).json()["ignored_kinds"];
  ASSERT_EQ(kinds.size(), 2U);
  EXPECT_EQ(kinds[0]["count"], 2);
  EXPECT_EQ(kinds[0]["line"], 2);
}

}  // namespace kelpie::cli::mapping_action_test
