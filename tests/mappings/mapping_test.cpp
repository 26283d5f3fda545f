// `check --map`: a log whose names and shapes are not the specification's, read by a module of TLA+; and mappings that
// are wrong, each told apart from a violation.
#include "tests/support/cli_fixture.h"
#include "tests/support/places.h"

namespace kelpie::cli::mapping_test {
namespace {

using nlohmann::json;

std::string Documented(const std::string& name) { return std::string(kSourceDir) + "/docs/" + name; }

std::string TextOf(const std::string& path) {
  std::ifstream file(path);
  std::stringstream text;
  text << file.rdbuf();
  return text.str();
}

constexpr const char* kSpec = R"(---- MODULE Lock ----
EXTENDS Naturals, Sequences
CONSTANTS Clients, None
VARIABLES owner, queue, grants
vars == <<owner, queue, grants>>
Init == owner = None /\ queue = <<>> /\ grants = [c \in Clients |-> 0]
Ask(c) == c # owner /\ queue' = Append(queue, c) /\ UNCHANGED <<owner, grants>>
Grant == /\ owner = None /\ queue # <<>>
         /\ owner' = Head(queue) /\ queue' = Tail(queue)
         /\ grants' = [grants EXCEPT ![Head(queue)] = @ + 1]
Free(c) == owner = c /\ owner' = None /\ UNCHANGED <<queue, grants>>
Forget == queue' = <<>> /\ UNCHANGED <<owner, grants>>
Next == Grant \/ \E c \in Clients : Ask(c) \/ Free(c)
Spec == Init /\ [][Next]_vars
TypeOK == owner \in Clients \cup {None} /\ queue \in Seq(Clients)
====
)";

class MappingTest : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    Write("Lock.tla", kSpec);
    Write("Lock.cfg",
          "CONSTANTS Clients = {c1, c2}  None = None\nSPECIFICATION Spec\nINVARIANT TypeOK\nCHECK_DEADLOCK FALSE\n");
  }
  // `body`: of the module, behind its variable.
  VerbRun Run(const std::vector<std::string>& lines, const std::string& body, std::vector<std::string> options = {}) {
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    const std::string map =
        Write("LockLog.tla", "---- MODULE LockLog ----\nEXTENDS Lock\nVARIABLE event\n" + body + "\n====\n");
    std::vector<std::string> args = {Write("run.jsonl", text), "--map", map};
    args.insert(args.end(), options.begin(), options.end());
    return Check(args);
  }
  static void ExpectText(const VerbRun& run, int exit, const std::vector<std::string>& texts) {
    EXPECT_EQ(run.exit, exit) << run.out << run.err;
    for (const std::string& text : texts) EXPECT_NE(run.out.find(text), std::string::npos) << text << "\n" << run.out;
  }
};

std::string Line(const std::string& action, const std::string& args) {
  return R"({"action":")" + action + R"(","args":{)" + args + "}}";
}
const std::string kAsk1 = Line("want", R"("who":"c1","waiting":1)");
const std::string kAsk2 = Line("want", R"("who":"c2","waiting":2)");
const std::string kGot1 = Line("got", R"("who":"c1","times":1)");

// Strings are chosen in the order in which the specification has them, also where the mapping says it again.
TEST_F(MappingTest, ChoosesWhatTheSpecificationChooses) {
  Write("Word.tla",
        "---- MODULE Word ----\nVARIABLE x\nFirst == CHOOSE s \\in {\"req\", \"ack\"} : TRUE\nInit == x = "
        "\"none\"\nGo == x' = First\nSpec == Init /\\ [][Go]_x\n====\n");
  Write("Word.cfg", "SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\n");
  const std::string map = Write("WordLog.tla",
                                "---- MODULE WordLog ----\nEXTENDS Word\nVARIABLE event\nMapping == "
                                "event.action = \"go\" /\\ Go /\\ x' = First\n====\n");
  const VerbRun run = Check({Write("go.jsonl", Line("go", "") + "\n"), "--map", map, "--at", "1", "--eval", "First"});
  ExpectText(run, 0, {"after event 1: 1 state\n  \"req\""});
}

// --- the documented example

TEST_F(MappingTest, TheDocumentedExampleConforms) {
  const std::string page = TextOf(Documented("mappings.md"));
  EXPECT_NE(page.find(TextOf(Documented("mapping/BoxOffice.tla"))), std::string::npos)
      << "the page shows another module";
  EXPECT_NE(page.find(TextOf(Documented("mapping/box-office.jsonl"))), std::string::npos)
      << "the page shows another log";
  const std::vector<std::string> args = {Documented("mapping/box-office.jsonl"), "--map",
                                         Documented("mapping/BoxOffice.tla"),    "--spec",
                                         Documented("ten-minutes/Tickets.tla"),  "--json"};
  const json result = Check(args).json();
  EXPECT_EQ(result["verdict"], "conforms") << result.dump(2);
  EXPECT_EQ(result["events"], 6);
  EXPECT_EQ(result["ignored"], 1) << "doors";
  EXPECT_EQ(result["hidden"][0]["action"], "GiveBack");
  EXPECT_EQ(result["vacuity"]["unread_fields"], json::array());
}

TEST_F(MappingTest, TheDocumentedExampleWithAWrongSeatViolates) {
  std::string log = TextOf(Documented("mapping/box-office.jsonl"));
  log.replace(log.find("\"left\": 2"), 9, "\"left\": 1");
  const VerbRun run = Check({Write("log.jsonl", log), "--map", Documented("mapping/BoxOffice.tla"), "--spec",
                             Documented("ten-minutes/Tickets.tla")});
  ExpectText(run, 1,
             {"Tickets violated at event 2", "the event claims   Reserve(b = \"bob\", n = 1)", "the effect is not what was observed",
              "the event says  1", "the spec has    2"});
}

// --- what a rule may say

constexpr const char* kRules = R"(
Is(name) == event.action = name
Wanted == Is("want") /\ Ask(event.who) /\ queue'[event.waiting] = event.who
Mapping ==
  \/ Wanted
  \/ Is("got")  /\ Grant /\ owner' = event.who /\ grants[event.args.who]' = event.times
  \/ Is("done") /\ \E c : Free(c)
  \/ Is("swap") /\ Free(event.from) \cdot (Grant /\ owner' = event.to)
  \/ Is("seen") /\ UNCHANGED vars /\ owner = event.owner
  \/ Is("some") /\ Next /\ owner' = event.owner)";

TEST_F(MappingTest, RulesOfEveryKind) {
  const std::vector<std::string> lines = {kAsk1,
                                          kAsk2,
                                          kGot1,
                                          Line("seen", R"("owner":"c1")"),
                                          Line("swap", R"("from":"c1","to":"c2")"),
                                          Line("done", ""),
                                          Line("want", R"("who":"c1","waiting":1)"),
                                          Line("some", R"("owner":"c1")")};
  const json result = Run(lines, kRules, {"--json"}).json();
  EXPECT_EQ(result["verdict"], "conforms") << result.dump(2);
  EXPECT_EQ(result["events"], 8);
  EXPECT_EQ(result["coverage"], json::parse(R"({"Ask":3,"Free":2,"Grant":3})"));
}

TEST_F(MappingTest, EachKindOfRuleCanRefuse) {
  ExpectText(Run({Line("want", R"("who":"c1","waiting":2)")}, kRules), 1, {"the effect is not what was observed", "queue[2]"});
  ExpectText(Run({kAsk1, Line("got", R"("who":"c2","times":1)")}, kRules), 1, {"the effect is not what was observed", "owner"});
  ExpectText(Run({kAsk1, Line("got", R"("who":"c1","times":2)")}, kRules), 1, {"the effect is not what was observed", "grants[c1]"});
  ExpectText(Run({kAsk1, kGot1, Line("swap", R"("from":"c1","to":"c2")")}, kRules), 1, {"the guard does not hold"});
  ExpectText(Run({Line("seen", R"("owner":"c1")")}, kRules), 1, {"owner"});
  ExpectText(Run({kAsk1, Line("some", R"("owner":"c2")")}, kRules), 1, {"owner"});
  ExpectText(Run({kAsk1, Line("done", "")}, kRules), 1, {"the guard does not hold"});
}

TEST_F(MappingTest, ClaimsForTheSpecByNameStandBesideTheMapping) {
  const std::string named = R"({"spec":"Lock","action":"Grant","updates":{"owner":"c1"}})";
  const std::string wrong = R"({"spec":"Lock","action":"Grant","updates":{"owner":"c2"}})";
  EXPECT_EQ(Run({kAsk1, named}, kRules).exit, 0);
  EXPECT_EQ(Run({kAsk1, wrong}, kRules).exit, 1);
}

TEST_F(MappingTest, HiddenActionsAndTheBoundThatWouldDo) {
  const std::string rules = "Mapping == event.action = \"got\" /\\ Grant /\\ queue' = event.left\n";
  const std::vector<std::string> lines = {Line("got", R"("left":["c2","c2"])")};
  const VerbRun run = Run(lines, rules + "Hidden == [Ask |-> 3]", {"--json"});
  EXPECT_EQ(run.json()["hidden_steps"], 3) << run.out;
  ExpectText(Run(lines, rules + "Hidden == [Ask |-> 1]"), 1,
             {"accepted if there might be unreported, between two events, Ask up to 3 times (now 1)"});
  ExpectText(Run(lines, rules + "Hidden == [Ask |-> 1]", {"--hidden", "Ask:2"}), 1, {"Ask up to 3 times (now 2)"});
  const VerbRun never = Run({Line("got", R"("left":["c3"])")}, rules + "Hidden == [Ask |-> 1]", {"--repairs", "100"});
  ExpectText(never, 1, {});
  EXPECT_EQ(never.out.find("there might be unreported"), std::string::npos) << never.out;
}

// --- what depends on the state: a log that says changes, not values

constexpr const char* kChanges = R"(
Is(name) == event.action = name
More(c, n) == grants'[c] = grants[c] + n
Mapping ==
  \/ Is("want")  /\ Ask(event.who) /\ Len(queue') = Len(queue) + event.more
  \/ Is("got")   /\ queue # <<>> /\ Grant /\ grants[event.who]' = grants[event.who] + event.more
  \/ Is("done")  /\ Free(owner) /\ UNCHANGED queue
  \/ Is("next")  /\ (owner # None /\ Free(owner)) \cdot (Grant /\ owner' = queue[1] /\ More(event.who, 1))
  \/ Is("either") /\ (Ask(event.who) \/ Free(event.who))
  \/ Is("one of") /\ \E c \in {event.who, event.or} : Ask(c)
  \/ Is("total") /\ grants[event.who] + Len(queue) = event.sum)";

const std::string kMore1 = Line("want", R"("who":"c1","more":1)");
const std::string kMore2 = Line("want", R"("who":"c2","more":1)");
const std::string kTook1 = Line("got", R"("who":"c1","more":1)");

TEST_F(MappingTest, ALogThatSaysChanges) {
  const std::vector<std::string> lines = {kMore1,
                                          kMore2,
                                          kTook1,
                                          Line("total", R"("who":"c1","sum":2)"),
                                          Line("next", R"("who":"c2")"),
                                          Line("done", ""),
                                          Line("either", R"("who":"c1")"),
                                          Line("one of", R"("who":"c2","or":"c1")"),
                                          Line("total", R"("who":"c1","sum":3)")};
  for (const char* guards : {"concrete", "both"}) {
    const json result = Run(lines, kChanges, {"--json", "--sensitivity", "--guards", guards}).json();
    EXPECT_EQ(result["verdict"], "conforms") << result.dump(2);
    EXPECT_EQ(result["events"], 9);
    EXPECT_EQ(result["coverage"], json::parse(R"({"Ask":4,"Free":2,"Grant":2})"));
    EXPECT_EQ(result["vacuity"]["unread_fields"], json::array());
  }
}

TEST_F(MappingTest, AWrongChangeIsRefusedWithWhatTheStateHas) {
  ExpectText(Run({kMore1, Line("got", R"("who":"c1","more":2)")}, kChanges), 1,
             {"Lock violated at event 2", "the effect is not what was observed", "grants[c1]", "the event says  2", "the spec has    1"});
  ExpectText(Run({kMore1, Line("want", R"("who":"c2","more":2)")}, kChanges), 1,
             {"Lock violated at event 2", "the effect is not what was observed", "> Len(queue') = Len(queue) + event.more", "FALSE  LockLog.tla:8",
              "event.more", "= 2"});
  ExpectText(Run({kTook1}, kChanges), 1, {"the guard does not hold", "> queue # <<>>", "FALSE  LockLog.tla:9", "= <<>>"});
  ExpectText(Run({kMore1, kTook1, Line("total", R"("who":"c1","sum":2)")}, kChanges), 1,
             {"violated at event 3", "> grants[event.who] + Len(queue) = event.sum", "grants[event.who]",
              "set by event 2 (run.jsonl:2), Grant"});
  // Nobody waits, and the mapping asks who is first: the guard is false, so that needs no value.
  ExpectText(Run({kMore1, kTook1, Line("next", R"("who":"c2")")}, kChanges), 1,
             {"violated at event 3", "the guard does not hold", "because queue # <<>>"});
  ExpectText(Run({Line("done", "")}, kChanges), 1, {"the guard does not hold"});
  ExpectText(Run({Line("either", R"("who":"c3")")}, kChanges), 1, {"the guard does not hold", "Ask(c = \"c3\")"});
  ExpectText(Run({Line("one of", R"("who":"c3","or":"c4")")}, kChanges), 1, {"the guard does not hold", "Ask(c = \"c3\")"});
}

// What is computed from the state is computed anew in each order that is tried.
TEST_F(MappingTest, ChangesInAnotherOrder) {
  const auto line = [](const char* node, const char* who, int at) {
    return std::string(R"({"node":")") + node + R"(","seq":1,"action":"want","args":{"who":")" + who + R"(","at":)" +
           std::to_string(at) + "}}";
  };
  const std::string rule = R"(Mapping == event.action = "want" /\ Ask(event.who) /\ Len(queue) + 1 = event.at)";
  const std::vector<std::string> lines = {line("a", "c1", 2), line("b", "c2", 1)};
  ExpectText(Run(lines, rule), 2, {"[file-order]"});
  const json result = Run(lines, rule, {"--json", "--order", "causal"}).json();
  EXPECT_EQ(result["verdict"], "conforms") << result.dump(2);
  EXPECT_GT(result["cuts"], 0);
  EXPECT_EQ(Run(lines, rule, {"--assume-order"}).exit, 1);
  EXPECT_EQ(Run({line("a", "c1", 2), line("b", "c2", 2)}, rule).exit, 1);
}

// --- wrong mappings

struct WrongMapping {
  const char* name;
  const char* body;
  const char* code;
  const char* place;
  const char* text;
};

class WrongMappingTest : public MappingTest, public ::testing::WithParamInterface<WrongMapping> {};

TEST_P(WrongMappingTest, IsToldApartFromAViolation) {
  const WrongMapping& wrong = GetParam();
  const VerbRun run = Run({kAsk1, kGot1}, wrong.body);
  ExpectText(run, 3, {wrong.code, wrong.place, wrong.text});
  const json result = Run({kAsk1, kGot1}, wrong.body, {"--json"}).json();
  EXPECT_EQ(result["exit"], 3);
  EXPECT_NE(result["verdict"], "violates");
}

INSTANTIATE_TEST_SUITE_P(
    Cases, WrongMappingTest,
    ::testing::Values(
        WrongMapping{"UnknownAction", R"(Mapping == event.action = "want" /\ Request(event.args.who))",
                     "undefined-name", "LockLog.tla:4:37", "Request"},
        WrongMapping{"WrongArity", R"(Mapping == event.action = "want" /\ Ask(event.args.who, 1))", "wrong-arity",
                     "LockLog.tla:4:37", "Ask"},
        WrongMapping{"ConstantObserved", R"(Mapping == event.action = "want" /\ None = event.args.who)", "level",
                     "LockLog.tla:4:37", "None is a constant, which no event shows"},
        WrongMapping{"MissingField", R"(Mapping == event.action = "want" /\ Ask(event.args.client))",
                     "evaluation-outside-domain", "LockLog.tla:4:41", "client"},
        WrongMapping{"NeverUsed", R"(Mapping == event.action = "wants" /\ Ask(event.args.who))", "unused-mapping",
                     "LockLog.tla:4: ", "no rule of the mapping takes any event"},
        WrongMapping{"SaysNothing", R"(Mapping == event.action = "want")", "level", "LockLog.tla:4:12",
                     "this rule says nothing of Lock"},
        WrongMapping{"NoFormula", R"(Mappings == event.action = "want" /\ Ask(event.args.who))", "undefined-name",
                     "LockLog.tla:3:10", "Mapping"},
        WrongMapping{"UnknownHidden",
                     "Mapping == event.action = \"want\" /\\ Ask(event.args.who)\nHidden == [Forget |-> 1]", "level",
                     "LockLog.tla:5:23", "Forget is no disjunct of Next"},
        WrongMapping{"HiddenBound", "Mapping == event.action = \"want\" /\\ Ask(event.args.who)\nHidden == [Ask |-> 0]",
                     "level", "LockLog.tla:5:20", "no number from 1 to 1000"},
        WrongMapping{"OfBehaviors", R"(Mapping == event.action = "want" /\ [](owner = None))", "level",
                     "LockLog.tla:4:37", "a formula about whole behaviors"},
        WrongMapping{"NoSuchPlace", R"(Mapping == event.action = "want" /\ queue' = <<queue[7]>>)",
                     "evaluation-outside-domain", "LockLog.tla:4:", "7"}),
    [](const auto& one) { return std::string(one.param.name); });

TEST_F(MappingTest, ARuleThatNoEventMetIsVacuity) {
  const json result = Run({kAsk1, kGot1}, kRules, {"--json"}).json();
  EXPECT_EQ(result["vacuity"]["unread_fields"].size(), 4U);
  EXPECT_EQ(result["vacuity"]["unread_fields"][0], "mapping rule LockLog.tla:10");
  ExpectText(Run({kAsk1, kGot1}, kRules), 0, {"no event met the mapping's rule LockLog.tla:10"});
  EXPECT_EQ(Run({kAsk1, kGot1}, kRules, {"--strict"}).exit, 2);
}

TEST_F(MappingTest, AMappingOfNoSpec) {
  const std::string map =
      Write("Alone.tla", "---- MODULE Alone ----\nVARIABLE event\nMapping == event.action = \"x\"\n====\n");
  const VerbRun run = Check({Write("run.jsonl", kAsk1 + "\n"), "--map", map});
  ExpectText(run, 3, {"extends none of the specs"});
}

// --- several events that are one action

std::string Grouped(const std::string& fields) { return R"({"spec":"Lock","group":"g1",)" + fields + "}"; }

TEST_F(MappingTest, AGroupIsOneActionAtItsLastEvent) {
  const std::string spec = Path("Lock.tla");
  const std::string begin = Grouped(R"("action":"Ask","args":{"c":"c1"})");
  const std::string other = R"({"spec":"Lock","action":"Ask","args":{"c":"c2"},"updates":{"queue":["c2"]}})";
  const auto run = [&](const std::vector<std::string>& lines) {
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    return Check({Write("group.jsonl", text), "--spec", spec, "--json"});
  };
  const VerbRun good = run({begin, other, Grouped(R"("updates":{"queue":["c2","c1"]})")});
  EXPECT_EQ(good.exit, 0) << good.out;
  EXPECT_EQ(good.json()["events"], 2);
  EXPECT_EQ(good.json()["ignored"], 1);
  const VerbRun wrong = run({begin, other, Grouped(R"("updates":{"queue":["c1","c2"]})")});
  EXPECT_EQ(wrong.exit, 1) << "its place in the order is that of its last event\n" << wrong.out;
  EXPECT_EQ(wrong.json()["failed_at"], 3);
  for (const char* second : {R"("action":"Free")", R"("args":{"c":"c2"})", R"("kind":"observe","updates":{"queue":[]})",
                             R"("steps":[{"action":"Grant"}])"}) {
    const VerbRun refused = run({begin, Grouped(second)});
    EXPECT_EQ(refused.exit, 3) << refused.out;
    EXPECT_EQ(refused.json()["diagnostics"][0]["code"], "group") << refused.out;
  }
}

TEST_F(MappingTest, AMappingSeesAGroupAsOneEvent) {
  const std::vector<std::string> lines = {R"({"group":"t1","action":"begin","args":{"who":"c1"}})",
                                          R"({"group":"t1","action":"begin","args":{"waiting":1}})"};
  const std::string rule =
      R"(Mapping == event.action = "begin" /\ Ask(event.who) /\ queue'[event.waiting] = event.who)";
  EXPECT_EQ(Run(lines, rule).exit, 0);
  EXPECT_EQ(Run({lines[0], R"({"group":"t1","action":"begin","args":{"waiting":2}})"}, rule).exit, 1);
}

// --- a trace that begins in the middle of a run

constexpr const char* kFree1 =
    R"({"action":"Free","args":{"c":"c1"},"reads":{"owner":"c1","queue":[],"grants":{"c1":5,"c2":2}}})";
constexpr const char* kAskAgain = R"({"action":"Ask","args":{"c":"c1"},"updates":{"queue":["c1"]}})";

TEST_F(MappingTest, AnUnknownStartIsAssumed) {
  const std::string run = Write("late.jsonl", std::string(kFree1) + "\n" + kAskAgain + "\n");
  const std::string spec = Path("Lock.tla");
  EXPECT_EQ(Check({run, "--spec", spec}).exit, 1) << "no client has the lock at first";
  const json result = Check({run, "--spec", spec, "--json", "--start"}).json();
  EXPECT_EQ(result["verdict"], "conforms") << result.dump(2);
  EXPECT_EQ(result["start"], "assumed");
  EXPECT_EQ(result["start_predicate"], "all invariants");
  const VerbRun named = Check({run, "--spec", spec, "--start", "TypeOK", "--json"});
  EXPECT_EQ(named.json()["start_predicate"], "TypeOK");
  const std::string wrong = Write("wrong.jsonl", std::string(kFree1) + "\n" + kFree1 + "\n");
  ExpectText(Check({wrong, "--spec", spec, "--start"}), 1,
             {"if the run was in a state that satisfies all invariants when the trace begins", "violated at event 2"});
}

TEST_F(MappingTest, AStartThatCannotBeListedNamesTheVariable) {
  const std::string spec = Path("Lock.tla");
  const std::string open =
      Write("open.jsonl", R"({"action":"Free","args":{"c":"c1"},"reads":{"owner":"c1","grants":{"c1":5,"c2":2}}})"
                          "\n");
  const VerbRun run = Check({open, "--spec", spec, "--start", "--guards", "concrete"});
  ExpectText(run, 2, {"not all first states could be tried", "queue"});
  ExpectText(Check({open, "--spec", spec, "--start"}), 2, {"queue"});  // nor held: its length is not known
  ExpectText(Check({open, "--spec", spec, "--start", "Grant"}), 3, {"Grant is no predicate about states"});
  ExpectText(Check({open, "--spec", spec, "--start", "Nowhere"}), 3, {"does not define Nowhere"});
}

}  // namespace
}  // namespace kelpie::cli::mapping_test
