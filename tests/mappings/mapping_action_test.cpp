// A mapping is an action: what its forms mean, what a refusal says, and the definitions that a module may add.
#include <gmock/gmock.h>

#include <thread>

#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::mapping_action_test {

using ::testing::AllOf;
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
  // With a witness, which has to hold. Returns its text.
  std::string Witness(const std::string& log, const std::string& recv, const std::string& more = "") {
    Expect(Run(log, recv, more, {"--witness", Path("witness.jsonl")}), 0);
    Expect(Call(RunRecheck, {Path("witness.jsonl")}), 0, {"holds"});
    return Read("witness.jsonl");
  }
  VerbRun Recheck(const std::string& witness) { return Call(RunRecheck, {Write("other.jsonl", witness)}); }
  [[nodiscard]] std::string Read(const std::string& name) const {
    std::ostringstream text;
    text << std::ifstream(Path(name)).rdbuf();
    return text.str();
  }
  static void Expect(const VerbRun& run, int exit, const std::vector<std::string>& texts = {}) {
    EXPECT_EQ(run.exit, exit) << run.out << run.err;
    for (const std::string& text : texts) EXPECT_THAT(run.out, HasSubstr(text));
  }
};

constexpr const char* kPartly = R"(\E m : Take(m) /\ m.to = event.to /\ m.n = event.n)";
constexpr const char* kOpen = R"(OtherLines == "ignored")";

TEST_F(MappingActionTest, APartlyKnownArgumentIsExplainedByTheNearestValue) {
  Expect(Run(Send(1) + Send(2) + Recv(2) + Recv(1), kPartly), 0);
  const VerbRun run = Run(R"({"op": "send", "to": "a", "n": 2})"
                          "\n" +
                              Send(1) + Recv(2),
                          kPartly);
  Expect(run, 1, {"violated at event 3", "claims   Take", "> m.n = event.n", R"([n |-> 1, to |-> "b"])"});
  EXPECT_THAT(run.out, Not(HasSubstr("Send(q")));
  Expect(Run(Recv(2), kPartly), 1, {"violated at event 1", "claims   Take(m = ?)"});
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
  Expect(Run(Send(1) + Send(2) + Recv(4), rule, one), 1,
         {"violated at event 3", "the effect is not what was observed"});
}

TEST_F(MappingActionTest, AnInvariantHoldsBetweenTheFactors) {
  Write("Post.cfg", R"(INIT Init NEXT Next INVARIANT Lone CONSTANT People = {"b"})");
  const std::string lone = "Lone == Cardinality(wire) < 2";
  const std::string rule = R"(\E n \in {event.n} : Send("b", n) \cdot Take([to |-> "b", n |-> n]))";
  Expect(Run(Recv(2), rule, lone), 0);
  Expect(Run(Send(1) + Recv(2), rule, lone), 1, {"an invariant does not hold", "Lone"});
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
  Expect(Run("{\"msg\": \"started\"}\n" + Send(1), rule, R"(IgnoredLines == event.msg = "started")"), 0,
         {"(1 ignored)"});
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
  Expect(Run(log, kPartly, listed), 0, {"model file: ", "Map.cfg"});
  Expect(Run(log, kPartly, listed, {"--config", config}), 0);
  std::filesystem::remove(Path("Post.cfg"));
  Expect(Run(log, kPartly, listed), 0, {"model file: ", "Map.cfg"});
  Expect(Run(Send(1), kPartly, listed), 1);
}

TEST_F(MappingActionTest, IgnoredLinesAreListedByKind) {
  const std::string tick = "{\"op\": \"tick\"}\n";
  const std::string log = Send(1) + tick + "{\"msg\": 1}\n" + tick + Recv(1);
  const std::string all = "IgnoredLines == TRUE";
  Expect(Run(log, kPartly, all), 0, {"ignored 3 lines with no rule, first log.jsonl:2"});
  for (const auto& options : {std::vector<std::string>{"--show-ignored"}, {"--show-ignored", "--depth-first"}}) {
    Expect(Run(log, kPartly, all, options), 0,
           {"ignored 2 lines with op = \"tick\", first log.jsonl:2", "ignored 1 line with no op, first log.jsonl:3"});
  }
  const nlohmann::json kinds = Run(log, kPartly, all, {"--json", "--show-ignored"}).json()["ignored_kinds"];
  ASSERT_EQ(kinds.size(), 2U);
  EXPECT_EQ(kinds[0]["count"], 2);
  EXPECT_EQ(kinds[0]["line"], 2);
  std::string banner;
  for (int i = 0; i < 30; ++i) banner += "{\"op\": " + std::to_string(i) + "}\n";
  Expect(Run(banner + log, kPartly, kOpen, {"--show-ignored"}), 0,
         {"ignored 2 lines with op = \"tick\"", "ignored 12 more lines of 12 other kinds"});
}

TEST_F(MappingActionTest, ALineThatAnInnerConditionExcludesIsRefusedOrDoubted) {
  const std::string log = Send(1) + "{\"op\": \"tick\"}\n" + Recv(7) + Recv(8) + Recv(1);
  const std::string inner = R"(IF event.n < 4 THEN \E m : Take(m) ELSE FALSE)";
  for (const std::vector<std::string>& options : {std::vector<std::string>(), {"--depth-first"}})
    Expect(Run(log, inner, kOpen, options), 2,
           {"warning: ", "log.jsonl:3: ", "`event.n < 4` (Map.tla:7)", "2 such lines", "[excluded-line]"});
  Expect(Run(log, inner), 3, {"Probable steps, 2 lines", "false there: event.n < 4"});
  Expect(Run(log, "FALSE", kOpen), 2, {"`FALSE` (Map.tla:7)"});
  Expect(Run(log, "vars # vars", kOpen), 1, {"violated at event 3"});
  Expect(Run(log, "Little(event.n)", std::string(kOpen) + R"( Little(n) == n < 4 /\ \E m : Take(m))"), 2, {"`n < 4`"});
  const std::string outer = R"(event.n < 4 /\ \E m : Take(m))";
  Expect(Run(log, outer, kOpen), 2, {"(3 ignored)", "[similar-line]"});
  Expect(Run(log, outer, R"(IgnoredLines == event.n >= 4 \/ event.op = "tick")", {"--strict"}), 0, {"(3 ignored)"});
}

TEST_F(MappingActionTest, ARuleWithoutConditionsIgnoresALineWithNoneOfItsFields) {
  Write("Map.tla",
        "---- MODULE Map ----\nEXTENDS Post\nVARIABLE event\nMapping == Send(event.to, event.n)\n"
        "IgnoredLines == event.text = \"starting up\"\n====\n");
  const auto run = [&](const std::string& log) { return Check({Write("log.jsonl", log), "--map", Path("Map.tla")}); };
  Expect(run("starting up\n" + Send(1)), 0, {"ignored 1 line with no rule"});
  Expect(run(Send(1) + "{\"n\": 1}\n"), 3, {"the line has no field to", "the line           {\"n\": 1}"});
}

TEST_F(MappingActionTest, ARefusalShowsTheLineAndTheRuleThatTookIt) {
  const std::string line = R"(12:00 INFO {"op":"recv",  "to":"b", "n":2})";
  const std::string rule =
      "\\/ event.n = 1 /\\ UNCHANGED vars\n" + std::string(26, ' ') + "\\/ event.n = 2 /\\ " + kPartly;
  for (const std::vector<std::string>& options : {std::vector<std::string>(), {"--depth-first"}}) {
    Expect(Run(Send(1) + line + "\n" + Send(3), rule, "", options), 1,
           {"log.jsonl:2", "the line           " + line + "\n",
            "the rule           event.n = 2 /\\ " + std::string(kPartly) + "  Map.tla:8\n"});
  }
  const nlohmann::json json = Run(Send(1) + line + "\n", rule, "", {"--json"}).json();
  EXPECT_EQ(json["line_text"], line);
  EXPECT_EQ(json["explanations"][0]["rule"]["line"], 8);
  Expect(Run(Send(1) + line + "\n", rule, "", {"--html", Path("report.html")}), 1);
  EXPECT_THAT(Read("report.html"), AllOf(HasSubstr("12:00 INFO"), HasSubstr("Map.tla:8"), HasSubstr("m.n is 1")));
}

TEST_F(MappingActionTest, TheNearestCandidatesAreComparedFieldByField) {
  const std::string log = Send(1) + Send(2) + "{\"op\": \"send\", \"to\": \"a\", \"n\": 1}\n" + Recv(3);
  const std::string nearest =
      "[n |-> 2, to |-> \"b\"]\n        m.n is 2, the line says 3\n      [n |-> 1, to |-> \"b\"]";
  for (const std::string rule :
       {kPartly, R"(\E m \in wire : event.n = m.n /\ m.to = event.to /\ Take(m))",
        R"(\E m \in wire : m.to = event.to /\ m.n = event.n)", R"(Take([to |-> event.to, n |-> event.n]))"}) {
    Expect(Run(log, rule), 1, {"3 candidates for ", nearest, R"(m.to is "a", the line says "b")"});
  }
  const nlohmann::json candidates = Run(log, kPartly, "", {"--json"}).json()["explanations"][0]["candidates"];
  EXPECT_EQ(candidates["count"], 3);
  EXPECT_EQ(candidates["nearest"][0]["differences"], nlohmann::json::parse(R"([{"text":"m.n","has":2,"wanted":3}])"));
}

TEST_F(MappingActionTest, AnArgumentOutsideItsSetNamesTheSet) {
  Expect(
      Run("{\"op\": \"send\", \"to\": \"c\", \"n\": 1}\n", kPartly), 1,
      {R"("c" is not in the set from which Next takes q)", R"(= {"a", "b"})", "Post.tla:10", "Post.cfg sets People"});
  Expect(Run(Recv(1), kPartly), 1, {"the set from which Next takes m is empty", "> m \\in wire"});
}

TEST_F(MappingActionTest, ALineThatNamesNoActionIsExplainedByANamedOne) {
  Expect(Run(Recv(1), R"(wire' = {[to |-> "b", n |-> 4]})"), 1, {"claims   a step", "the nearest action is Send(q = "});
}

constexpr const char* kCalls =
    R"(LogFields == [node |-> event.by, kind |-> event.type,
              outcome |-> IF "lost" \in DOMAIN event THEN "unknown" ELSE "ok"])";

std::string Step(const std::string& fields) { return R"({"by": 0, "type": "step", )" + fields + "}\n"; }
std::string Called(const std::string& fields) { return R"({"by": 1, "type": "call", )" + fields + "}\n"; }
std::string Returned(const std::string& fields) { return R"({"by": 1, "type": "return", )" + fields + "}\n"; }

TEST_F(MappingActionTest, AnAbsentResultConstrainsNothing) {
  const std::string sent = Step(R"("op": "send", "to": "b", "n": 2)") + Called(R"("op": "recv", "to": "b")");
  const auto seen = [](int n) { return Step(R"("op": "recv", "sum": )" + std::to_string(n)); };
  for (const std::string take : {kPartly, R"(Take([to |-> event.to, n |-> event.return.n]))",
                                 R"(\E n \in 1..3 : n = event.n /\ Take([to |-> event.to, n |-> n]))",
                                 R"(IF event.n > 0 THEN \E m : Take(m) /\ m.n = event.n ELSE UNCHANGED vars)"}) {
    SCOPED_TRACE(take);
    const std::string rule = R"(IF "sum" \in DOMAIN event THEN got["b"] = event.sum ELSE )" + take;
    Witness(sent + seen(0) + seen(2), rule, kCalls);
    Witness(sent + Returned(R"("lost": true, "n": 1)") + seen(2), rule, kCalls);
    Expect(Run(sent + seen(1), rule, kCalls), 1);
    Expect(Run(sent + seen(2) + seen(0), rule, kCalls), 1);
    Expect(Run(sent + Returned(R"("n": 1)"), rule, kCalls), 1);
    Expect(Run(sent + Returned(R"("count": 2)"), rule, kCalls), 3, {"the line has no field"});
  }
}

TEST_F(MappingActionTest, AnUnknownResultLeavesTheRestOfARuleInForce) {
  const std::string sent = Step(R"("op": "send", "to": "b", "n": 2)");
  const std::string seen = Step(R"("op": "recv", "sum": 2)");
  const std::string rule = R"(IF "sum" \in DOMAIN event THEN got["b"] = event.sum ELSE )";
  Expect(Run(sent + Called(R"("op": "recv", "to": "a")") + seen, rule + kPartly, kCalls), 1);
  // A rule for other lines does not take the call.
  Expect(Run(sent + Called(R"("op": "recv", "to": "a")") + seen,
             "(" + rule + kPartly + ")\n  \\/ event.alarm = 1 /\\ event.by > 2 - event.level /\\ Next", kCalls),
         1);
  Expect(Run(sent + Called(R"("op": "recv")") + seen, rule + R"(\E m : Take(m) /\ m.to = event.call.to)", kCalls), 3,
         {"no field call.to"});
  Expect(Run(sent + Called(R"("op": "recv", "to": "b", "n": 1)") + Returned(R"("n": 2)"), kPartly, kCalls), 3);
}

TEST_F(MappingActionTest, AWitnessIsComparedWithTheMapping) {
  const std::string witness = Witness(Send(1) + Send(2) + Recv(2), kPartly);
  Write("log.jsonl", Send(1) + Send(2) + Recv(1));
  Expect(Recheck(witness), 1, {"event 3 satisfy no branch"});
  Write("log.jsonl", Send(1) + Send(2) + Recv(2) + Recv(1));
  Expect(Recheck(witness), 1, {"event 4 is not explained"});

  const std::string two = Witness(Send(1) + Send(2) + Recv(3), "One \\cdot One", "One == \\E m : Take(m)");
  Expect(Recheck(two.substr(0, two.rfind('\n', two.size() - 2) + 1)), 1, {"satisfy no branch"});
}

TEST_F(MappingActionTest, AWitnessKeepsToLogInitHiddenStepAndOwnVariables) {
  const std::string start = "LogInit == wire = {[to |-> event.to, n |-> event.n]}";
  std::string witness = Witness(Recv(2), "\\E m : Take(m)", start);
  Write("log.jsonl", Recv(1));
  Expect(Recheck(witness), 1, {"LogInit"});

  const std::string hidden = "Hidden == [Send |-> 1]\nHiddenStep == Send(event.to, event.n)";
  witness = Witness(Recv(2), "\\E m : Take(m)", hidden);
  Write("log.jsonl", Recv(1));
  Expect(Recheck(witness), 1, {"HiddenStep"});

  witness = Witness(Send(1) + Recv(2), "seen' = event.n /\\ wire # {}", "VARIABLE seen");
  Write("log.jsonl", Send(1) + Recv(1));
  Expect(Recheck(witness), 1, {"satisfy no branch"});
}

TEST_F(MappingActionTest, AWitnessKeepsTheOrderOfTheFile) {
  const std::string first = R"({"by": 1, "op": "send", "to": "a", "n": 1})"
                            "\n";
  const std::string second = R"({"by": 2, "op": "send", "to": "b", "n": 1})"
                             "\n";
  const std::string witness = Witness(first + second, kPartly, "LogFields == [node |-> event.by]");
  Write("log.jsonl", second + first);
  Expect(Recheck(witness), 1, {"comes after"});
}

TEST_F(MappingActionTest, ASmallerLogKeepsItsLinesAsTheyAreWritten) {
  const std::string rule = R"(Take([to |-> event.to, n |-> event.n]))";
  const std::string sent = "12:00 " + Send(3);
  const std::string round = Send(1) + sent + "tick\n" + Recv(1) + Recv(3);
  const VerbRun run = Run(round + round + round + round + round, rule, R"(IgnoredLines == event.text = "tick")",
                          {"--minimize", Path("small")});
  Expect(run, 1, {"Small"});
  EXPECT_THAT(run.err, Mentions(" of 25 events", "same reason"));
  Expect(Check({Path("small/log.jsonl"), "--map", Path("Map.tla")}), 1, {"Small"});
  const std::string small = Read("small/log.jsonl");
  EXPECT_THAT(small, AllOf(HasSubstr(sent), Not(HasSubstr("tick"))));
  EXPECT_EQ(std::ranges::count(small, '\n'), 8);  // a sum of 10 takes four letters

  Expect(
      Run("[" + Send(1) + "," + Recv(1) + "," + Recv(2) + "," + Send(2) + "]", rule, "", {"--minimize", Path("small")}),
      1);
  EXPECT_EQ(nlohmann::json::parse(Read("small/log.jsonl")), nlohmann::json::parse("[" + Recv(2) + "]"));
}

TEST_F(MappingActionTest, ASmallerHistoryKeepsCallsWithTheirReturns) {
  const std::string taken = Called(R"("op": "recv", "to": "b")") + Returned(R"("n": 2)");
  const std::string sent = Step(R"("op": "send", "to": "b", "n": 2)");
  Expect(Run(sent + taken + taken + sent, kPartly, kCalls, {"--minimize", Path("small")}), 1);
  EXPECT_EQ(Read("small/log.jsonl"), taken);
}

TEST_F(MappingActionTest, ALogThatGrowsIsFollowedToItsViolation) {
  Expect(Run(Send(1), kPartly), 0);
  std::thread writer([this] { std::ofstream(Path("log.jsonl"), std::ios::app) << Recv(1) << Recv(1); });
  const VerbRun run = Check({Path("log.jsonl"), "--map", Path("Map.tla"), "--follow", "--repairs", "0"});
  writer.join();
  Expect(run, 1, {"violated at event 3", "the line           " + Recv(1)});
}

TEST_F(MappingActionTest, ACheckpointKeepsTheStartAndTheExcludedLines) {
  const std::string more = std::string(kOpen) + "\nVARIABLE first\nLogInit == first = event.from";
  const std::string rule = R"(IF event.n < 4 THEN Take([to |-> "b", n |-> first]) ELSE FALSE)";
  std::string log = "{\"from\": 1}\n" + Recv(9);
  for (int i = 0; i < 40; ++i) log += Send(1);  // a checkpoint lags behind the check
  Expect(Run(log, rule, more, {"--checkpoint", Path("saved"), "--checkpoint-every", "0"}), 2);
  Expect(Run(log + Recv(1), rule, more, {"--resume", Path("saved")}), 2, {"log.jsonl:2: ", "`event.n < 4`"});
}

}  // namespace kelpie::cli::mapping_action_test
