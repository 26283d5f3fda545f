// `kelpie init`: each test checks the log through the mapping that was written.
#include <gmock/gmock.h>

#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::init_test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kGate = R"(EXTENDS Naturals
CONSTANT Car
VARIABLE inside
Init == inside = {}
Enter(c) == inside = {} /\ inside' = {c}
Leave(c) == c \in inside /\ inside' = {}
Next == \E c \in Car : Enter(c) \/ Leave(c)
)";

constexpr const char* kCell = R"(EXTENDS Integers
VARIABLE cell
Init == cell = 0
Read(seen) == cell = seen /\ UNCHANGED cell
Write(v) == cell' = v
CompareAndSet(old, new) == cell = old /\ cell' = new
Next == \E a, b \in Int : Read(a) \/ Write(a) \/ CompareAndSet(a, b)
)";

constexpr const char* kTank = R"(EXTENDS Naturals
VARIABLE level
Init == level = 0
Fill == level' = level + 2
Drain == level > 0 /\ level' = level - 1
Next == Fill \/ Drain
)";

constexpr const char* kRoles = R"(EXTENDS Naturals
CONSTANT Node
VARIABLES currentTerm, state
Init == currentTerm = [n \in Node |-> 0] /\ state = [n \in Node |-> "follower"]
Timeout(n) == currentTerm' = [currentTerm EXCEPT ![n] = @ + 1] /\ state' = [state EXCEPT ![n] = "candidate"]
Win(n) == state[n] = "candidate" /\ state' = [state EXCEPT ![n] = "leader"] /\ UNCHANGED currentTerm
Next == \E n \in Node : Timeout(n) \/ Win(n)
)";

constexpr const char* kRegisters = R"(EXTENDS Naturals
CONSTANT Key
VARIABLE value
Init == value = [k \in Key |-> 0]
Read(k) == UNCHANGED value
Write(k, v) == value' = [value EXCEPT ![k] = v]
CompareAndSet(k, old, new, done) ==
  done = (value[k] = old) /\ value' = IF done THEN [value EXCEPT ![k] = new] ELSE value
Next == \E k \in Key, a, b \in 0..9, done \in BOOLEAN : Read(k) \/ Write(k, a) \/ CompareAndSet(k, a, b, done)
)";

std::string Replaced(std::string text, const std::string& old, const std::string& replacement) {
  return text.replace(text.find(old), old.size(), replacement);
}

class InitTest : public CliTest {
 protected:
  void Spec(const std::string& body, const std::string& model = "") {
    Write("S.tla", "---- MODULE S ----\n" + body + "====\n");
    if (!model.empty()) Write("S.cfg", "INIT Init\nNEXT Next\n" + model + "\n");
  }
  VerbRun Init(const std::string& log, std::vector<std::string> more = {}) {
    more.insert(more.end(), {Write("log", log), "--spec", Path("S.tla"), "--out", Path("Map.tla")});
    return Call(RunInit, std::move(more));
  }
  VerbRun CheckLog(const std::string& log) {
    return Check({Write("log", log), "--spec", Path("S.tla"), "--map", Path("Map.tla")});
  }
  // The mapping accepts `log` and refuses `edited`.
  void ExpectMappingFor(const std::string& log, const std::string& edited) {
    const VerbRun init = Init(log);
    ASSERT_EQ(init.exit, 0) << init.out << init.err;
    const VerbRun good = CheckLog(log);
    EXPECT_EQ(good.exit, 0) << Text("Map.tla") << good.out << good.err;
    const VerbRun bad = CheckLog(edited);
    EXPECT_EQ(bad.exit, 1) << Text("Map.tla") << bad.out << bad.err;
  }
  [[nodiscard]] std::string Text(const std::string& name) const {
    std::ostringstream text;
    text << std::ifstream(Path(name)).rdbuf();
    return text.str();
  }
  [[nodiscard]] bool Exists(const std::string& name) const { return std::filesystem::exists(Path(name)); }
};

TEST_F(InitTest, PairsByNameAndTakesConstantsFromTheLog) {
  Spec(kGate);
  const std::string first = R"({"level": "info", "ts": 1.5, "data": {"ev": "car_entered", "plate": "B-1"}}
{"level": "warn", "ts": 1.7, "data": {"ev": "heartbeat"}}
)";
  const std::string leaves = R"({"level": "info", "ts": 2.5, "data": {"ev": "leaves", "plate": "B-1"}}
)";
  const std::string second = R"({"level": "info", "ts": 3.5, "data": {"ev": "car_entered", "plate": "K-7"}}
)";
  ExpectMappingFor(first + leaves + second, first + second);
  EXPECT_THAT(Text("Map.cfg"), HasSubstr("Car <- LoggedCar"));
  EXPECT_THAT(Text("Map.tla"), HasSubstr(R"(\* \/ event.data.ev = "heartbeat" /\ ...)"));
  EXPECT_THAT(Text("Map.tla"), HasSubstr(R"(log:2: {"data":{"ev":"heartbeat"})"));
}

TEST_F(InitTest, PairsUnlikeNamesByTheOrderOfTheLines) {
  Spec(kGate, "CONSTANT Car = {a, b}");
  ExpectMappingFor("op=up who=a\nop=ping who=a\nop=down who=a\nop=up who=b\nop=ping who=a\nop=down who=b\n",
                   "op=up who=a\nop=down who=b\n");
  EXPECT_THAT(Text("Map.tla"), HasSubstr("\n  \\/ event.op = \"up\" /\\ Enter(event.who)"));
  EXPECT_THAT(Text("Map.tla"), HasSubstr(R"(\* \/ event.op = "ping")"));
  EXPECT_EQ(CheckLog("op=up who=c\n").exit, 0);
}

TEST_F(InitTest, KeepsAPairingByNameThatTheLogViolates) {
  Spec(kGate, "CONSTANT Car = {a, b}");
  const std::string log = "op=enter car=a\nop=enter car=b\nop=leave car=b\n";
  ASSERT_EQ(Init(log).exit, 0);
  EXPECT_EQ(CheckLog(log).exit, 1);
}

TEST_F(InitTest, LeavesAParameterOpenIfTwoFieldsFitEqually) {
  Spec(kGate, "CONSTANT Car = {a, b}");
  const VerbRun init = Init("op=enter x=a y=b\n", {"--json"});
  EXPECT_EQ(init.json()["kinds"][0]["action"], "\\E c : Enter(c)");
  EXPECT_EQ(init.json()["kinds"][0]["unread_fields"], nlohmann::json({"event.x", "event.y"}));
  EXPECT_EQ(init.json()["unpaired_actions"], nlohmann::json({"Leave"}));
}

TEST_F(InitTest, ReadsNoFieldThatALineOfTheKindLacks) {
  Spec(kGate, "CONSTANT Car = {a, b}");
  ExpectMappingFor("op=enter car=a\nop=leave car=a\nop=enter\n", "op=enter\nop=enter\n");
}

TEST_F(InitTest, ReadsAHistoryAsCallsAndReturns) {
  Spec(kCell);
  const std::string history = R"({:process 0 :type :invoke :f :write :value 3}
{:process 1 :type :invoke :f :read :value nil}
{:process :nemesis :type :info :f :start}
{:process 1 :type :ok :f :read :value 3}
{:process 0 :type :info :f :write :value 3}
{:process 1 :type :invoke :f :cas :value [1 2]}
{:process 1 :type :fail :f :cas :value [1 2]}
{:process 1 :type :invoke :f :cas :value [3 4]}
{:process 1 :type :ok :f :cas :value [3 4]}
{:process 1 :type :invoke :f :read :value nil}
)";
  ExpectMappingFor(history + "{:process 1 :type :ok :f :read :value 4}\n",
                   history + "{:process 1 :type :ok :f :read :value 2}\n");
  EXPECT_THAT(Text("Map.tla"), HasSubstr("CompareAndSet(event.call.value[1], event.call.value[2])"));
}

TEST_F(InitTest, OrdersLinesByTheirVectorClock) {
  Spec(kGate, "CONSTANT Car = {a, b}");
  const std::string enters = R"({"host": "a", "op": "enter", "vc": {"a": 1}})"
                             "\n";
  const std::string leaves = R"({"host": "a", "op": "leave", "vc": {"a": 2}})"
                             "\n";
  const std::string other = R"({"host": "b", "op": "enter", "vc": {"a": 2, "b": 1}})"
                            "\n";
  ExpectMappingFor(other + enters + leaves, enters + R"({"host": "b", "op": "leave", "vc": {"a": 1, "b": 1}})");
}

TEST_F(InitTest, MakesPatternsOfSentences) {
  Spec(kCell);
  ExpectMappingFor("starting (v2)\n09:00:01 writing 7 [ok]\n09:00:02 read 7\n09:00:03 writing 8 [ok]\n",
                   "09:00:01 writing 7 [ok]\n09:00:02 read 6\n");
}

TEST_F(InitTest, NamesAMessageByItsFields) {
  Spec(R"(CONSTANT Node
VARIABLE net
Init == net = {}
Send(s, r) == net' = net \cup {[src |-> s, dst |-> r]}
Receive(m) == m.dst \in Node /\ net' = net \ {m}
Next == (\E s, r \in Node : Send(s, r)) \/ \E m \in net : Receive(m)
)",
       "CONSTANT Node = {n1, n2}");
  ExpectMappingFor("ev=sent from=n1 to=n2\nev=recv from=n1 to=n2\n", "ev=sent from=n1 to=n2\nev=recv from=n2 to=n2\n");
}

TEST_F(InitTest, CopiesTheModelAndRaisesOnlyBoundsNamedMax) {
  Spec(R"(EXTENDS Naturals
CONSTANTS MaxRound, Capacity, Peer
VARIABLE round
Init == round = 0
Vote(p, r, load) == round' = r
Next == \E p \in Peer, r \in 1..MaxRound, load \in 0..Capacity : Vote(p, r, load)
Small == round < 9
)",
       "CONSTANTS MaxRound = 2  \\* small\n  Capacity = 3 Peer = {p1}\nINVARIANT Small");
  ASSERT_EQ(Init("op=vote peer=p1 round=9 load=4\nop=vote peer=p2 round=1 load=1\n").exit, 0);
  EXPECT_EQ(Text("Map.cfg"),
            "\\* The behavior and the constants that are not given here come from the specification's model file.\n"
            "INVARIANT Small\nCONSTANT MaxRound = 9\nCONSTANT Peer <- LoggedPeer\n");
  EXPECT_EQ(CheckLog("op=vote peer=p1 round=8 load=3\nop=vote peer=p2 round=1 load=1\n").exit, 0);
  EXPECT_EQ(CheckLog("op=vote peer=p1 round=9 load=3\n").exit, 1);
  EXPECT_EQ(CheckLog("op=vote peer=p1 round=8 load=4\n").exit, 1);
}

TEST_F(InitTest, OtherConstantsFollowARenamedSet) {
  Spec(R"(CONSTANTS Host, Seeds
VARIABLE up
Init == up = Seeds /\ Seeds \subseteq Host
Join(h) == h \notin up /\ up' = up \cup {h}
Leave(h) == h \in up /\ up' = up \ {h}
Next == \E h \in Host : Join(h) \/ Leave(h)
)",
       "CONSTANTS Host = {h1, h2} Seeds = {h1}");
  ExpectMappingFor("op=join host=west\nop=leave host=east\n", "op=join host=east\n");
}

TEST_F(InitTest, SaysWhatIsLeftToDo) {
  Spec(
      "EXTENDS Naturals\nCONSTANTS Step, None\nVARIABLE x\nInit == x = <<0, None>>\nAdd == x' = <<x[1] + Step, None>>\n"
      "Reset == x' = <<0, None>>\nNext == Add \\/ Reset\n");
  const VerbRun init = Init("op=add\n");
  EXPECT_EQ(init.exit, 2);
  EXPECT_THAT(init.out, Mentions("constant Step", "needs a value"));
  EXPECT_THAT(Text("Map.cfg"), HasSubstr("CONSTANT None = None"));
  Write("Map.cfg", Text("Map.cfg") + "CONSTANT Step = 2\n");
  EXPECT_EQ(CheckLog("op=add\n").exit, 0);
}

TEST_F(InitTest, TextOfTheLogStaysText) {
  Spec(kGate);
  const std::string log = R"json({"a b": "enter", "IF": "(* x", "note": "\n====\n(* \u001b"}
{"a b": "*) \"q\"\n====", "IF": "x"}
{"a b": "leave", "IF": "(* x"}
)json";
  const VerbRun init = Init(log);
  ASSERT_EQ(init.exit, 0) << init.err;
  EXPECT_THAT(init.out + Text("Map.tla"), Not(HasSubstr("\x1b")));
  EXPECT_THAT(Text("Map.tla"), HasSubstr(R"(event["a b"] = "leave" /\ Leave(event["IF"]))"));
  const VerbRun check = CheckLog(log);
  EXPECT_EQ(check.exit, 0) << Text("Map.tla") << check.out << check.err;
}

TEST_F(InitTest, WritesNoValueThatAModelFileCannotHold) {
  Spec(kGate);
  const VerbRun init = Init(R"({"op": "enter", "car": "a\"b"})");
  EXPECT_EQ(init.exit, 2);
  EXPECT_THAT(init.out, Mentions("model file", "no escapes"));
}

TEST_F(InitTest, OverwritesNothingAndWritesNothingForBadInput) {
  Spec(kGate);
  const std::string log = "op=enter car=a\n";
  for (const std::string taken : {"Map.tla", "Map.cfg"}) {
    Write(taken, "mine");
    const VerbRun init = Init(log);
    EXPECT_EQ(init.exit, 3);
    EXPECT_THAT(init.err, HasSubstr(taken + " exists"));
    EXPECT_EQ(Text(taken), "mine");
    std::filesystem::remove(Path(taken));
    EXPECT_FALSE(Exists("Map.tla") || Exists("Map.cfg"));
  }
  std::filesystem::create_symlink(Path("elsewhere"), Path("Map.tla"));
  EXPECT_EQ(Init(log).exit, 3);
  EXPECT_FALSE(Exists("elsewhere"));
  std::filesystem::remove(Path("Map.tla"));

  const VerbRun damaged = Init(log + "{\"op\": \"leave\", car}\n" + log);
  EXPECT_EQ(damaged.exit, 3);
  EXPECT_THAT(damaged.err, HasSubstr("log:2"));
  EXPECT_EQ(Init("").exit, 3);
  EXPECT_FALSE(Exists("Map.tla") || Exists("Map.cfg"));
}

TEST_F(InitTest, SaysThatItReadOnlyAPart) {
  Spec(kGate);
  const VerbRun init = Init("op=enter car=a\nop=leave car=a\nop=enter car=b\n", {"--max-lines", "2"});
  EXPECT_THAT(init.out, HasSubstr("the first 2 lines"));
  EXPECT_THAT(init.out, HasSubstr(R"(Car = {"a"})"));
}

TEST_F(InitTest, ComparesAStateFieldAndCountsTheEditsThatItNotices) {
  Spec(kTank);
  const std::string log = "op=fill level=2 host=x\nop=drain level=1 host=x\nop=fill level=3 host=x\n";
  const VerbRun init = Init(log);
  EXPECT_THAT(init.out, ::testing::EndsWith("The log conforms: 3 lines (0 ignored).\n"
                                            "The mapping notices 3 of 6 seeded edits, and none in event.host.\n"));
  EXPECT_EQ(CheckLog(Replaced(log, "level=1", "level=99")).exit, 1);

  const std::string first = Text("Map.tla");
  std::filesystem::remove(Path("Map.tla"));
  EXPECT_EQ(Init(log).out, init.out);
  EXPECT_EQ(Text("Map.tla"), first);
}

TEST_F(InitTest, FindsTheSideOfTheStepForEachKind) {
  Spec(kTank);
  const std::string log = "op=fill level=2\nop=drain level=2\nop=fill level=3\nop=drain level=3\n";
  ExpectMappingFor(log, Replaced(log, "drain level=3", "drain level=2"));
  EXPECT_THAT(Text("Map.tla"), HasSubstr("Fill\n       /\\ level' = event.level\n"));
  EXPECT_THAT(Text("Map.tla"), HasSubstr("Drain\n       /\\ level = event.level\n"));
}

TEST_F(InitTest, BindsAFieldOfAnotherNameOnlyIfTheReplayConfirmsIt) {
  Spec(kTank);
  const std::string log = "op=fill litres=2 cost=7\nop=drain litres=1 cost=1\nop=fill litres=3 cost=4\n";
  const nlohmann::json init = Init(log, {"--json"}).json();
  EXPECT_EQ(init["kinds"][0]["bindings"], nlohmann::json({"level' = event.litres"}));
  EXPECT_EQ(init["kinds"][0]["unread_fields"], nlohmann::json({"event.cost"}));
  EXPECT_TRUE(init["refuted"].empty());
}

TEST_F(InitTest, ComparesAtTheNodeAndTranslatesNames) {
  Spec(kRoles, "CONSTANT Node = {a, b}");
  const std::string log =
      "ev=timeout node=a term=1 role=StateCandidate\nev=timeout node=b term=1 role=StateCandidate\n"
      "ev=timeout node=b term=2 role=StateCandidate\nev=win node=b term=2 role=StateLeader\n";
  ExpectMappingFor(log, Replaced(log, "term=2", "term=3"));
  EXPECT_EQ(CheckLog(Replaced(log, "StateLeader", "StateCandidate")).exit, 1);
}

TEST_F(InitTest, NamesTheActionOfAKindByItsState) {
  Spec(kTank);
  const std::string log = "op=up level=2\nop=status level=2\nop=down level=1\nop=up level=3\n";
  ExpectMappingFor(log, "op=up level=2\nop=status level=4\n");
  EXPECT_EQ(CheckLog("op=up level=2\nop=up level=1\n").exit, 1);
}

TEST_F(InitTest, ComparesAValueInASentence) {
  Spec(kTank);
  const std::string log =
      "pumped into tank, level now 2\nlet out of tank, level now 1\npumped into tank, level now 3\n";
  ExpectMappingFor(log, Replaced(log, "now 3", "now 0"));
}

TEST_F(InitTest, ShowsABindingThatHoldsAndThenFails) {
  Spec(kTank);
  const std::string log = "op=fill level=2\nop=fill level=4\nop=drain level=3\nop=fill level=6\n";
  const VerbRun init = Init(log);
  EXPECT_THAT(init.out,
              Mentions("possible bug: level' = event.level\n", "3 of 4", "log:4: ", "has 6", "specification 5\n"));
  Write("Map.tla", Replaced(Text("Map.tla"), "\\* /\\ level'", "/\\ level'"));
  EXPECT_THAT(CheckLog(log).out, HasSubstr("violated at event 4"));
}

TEST_F(InitTest, ReadsLinesThatAreStates) {
  Spec(R"(VARIABLES door, light
Init == door = "shut" /\ light = FALSE
Switch == light' = ~light /\ UNCHANGED door
Open == light /\ door = "shut" /\ door' = "opened" /\ UNCHANGED light
Next == Switch \/ Open
)");
  ExpectMappingFor("door=shut light=false\nhello\ndoor=shut light=true\ndoor=opened light=true\ndoor=opened\n",
                   "door=shut light=false\nhello\ndoor=opened light=true\n");
}

TEST_F(InitTest, ComparesListsOfUpdates) {
  Spec(R"(CONSTANT Host
VARIABLES up, phase
Init == up = {} /\ phase = [h \in Host |-> "off"]
Boot(h) == up' = up \cup {h} /\ \E p \in {"warm", "cold"} : phase' = [phase EXCEPT ![h] = p]
Halt(h) == phase[h] = "warm" /\ up' = up \ {h} /\ UNCHANGED phase
Next == \E h \in Host : Boot(h) \/ Halt(h)
)");
  const std::string log =
      R"({"up": [{"op": "Add", "path": [], "args": ["a"]}], "phase": [{"op": "Set", "path": ["a"], "args": ["warm"]}]}
{"up": [{"op": "Add", "path": [], "args": ["b"]}], "phase": [{"op": "Set", "path": ["b"], "args": ["cold"]}]}
{"up": [{"op": "Remove", "path": [], "args": ["a"]}]}
)";
  ExpectMappingFor(log, Replaced(log, "warm", "cold"));
}

TEST_F(InitTest, ComparesAccessesThatNameTheirVariable) {
  Spec(kRoles, "CONSTANT Node = {1, 2}");
  const std::string log =
      R"({"self": "2", "aborted": false, "vc": [[["p", "2"], 1]], "accesses": [{"var": "currentTerm", "op": "write", "value": "1"}, {"var": "state", "op": "write", "value": "Role.candidate"}]}
{"self": "2", "aborted": true, "vc": [[["p", "2"], 2]], "accesses": [{"var": "currentTerm", "op": "write", "value": "7"}]}
{"self": "2", "aborted": false, "vc": [[["p", "2"], 3]], "accesses": [{"var": "currentTerm", "op": "read", "value": "1"}, {"var": "state", "op": "write", "value": "Role.leader"}]}
)";
  ExpectMappingFor(log, Replaced(log, R"("read", "value": "1")", R"("read", "value": "5")"));
  EXPECT_EQ(CheckLog(Replaced(log, "Role.leader", "Role.follower")).exit, 1);
  EXPECT_THAT(Text("Map.tla"), HasSubstr("vclock |-> Counters(event.vc)"));
}

TEST_F(InitTest, PassesTheNodeAndThePartsOfAMessage) {
  Spec(R"(CONSTANT Node
VARIABLE net
Init == net = {}
Send(i, j) == net' = net \cup {[msource |-> i, mdest |-> j]}
Handle(i, m) == m.mdest = i /\ net' = net \ {m}
Next == (\E i, j \in Node : Send(i, j)) \/ \E m \in net : Handle(m.mdest, m)
)",
       "CONSTANT Node = {a, b, c}");
  const std::string sent = R"({"name": "Send", "nid": "a", "msg": {"from": "a", "to": "b"}})"
                           "\n";
  ExpectMappingFor(sent + R"({"name": "Handle", "nid": "b", "msg": {"from": "a", "to": "b"}})",
                   sent + R"({"name": "Handle", "nid": "b", "msg": {"from": "c", "to": "b"}})");
  EXPECT_EQ(CheckLog(sent + R"({"name": "Handle", "nid": "c", "msg": {"from": "a", "to": "b"}})").exit, 1);
}

TEST_F(InitTest, ComparesResultsAndKnowsOutcomesThatTheSampleLacks) {
  Spec(kRegisters, "CONSTANT Key = {x, y}");
  const auto operation = [](const std::string& f, const std::string& in, const std::string& end,
                            const std::string& out) {
    return "{:process 0 :type :invoke :f :" + f + " :value " + in + "}\n{:process 0 :type :" + end + " :f :" + f +
           " :value " + out + "}\n";
  };
  const std::string start = operation("write", "3", "ok", "3") + operation("cas", "[3 4]", "ok", "[3 4]");
  ExpectMappingFor(start + operation("read", "nil", "ok", "4"), start + operation("read", "nil", "ok", "0"));
  EXPECT_EQ(CheckLog(start + operation("cas", "[3 4]", "ok", "[3 4]")).exit, 1);
  EXPECT_EQ(CheckLog(start + operation("write", "5", "fail", "5") + operation("read", "nil", "ok", "5")).exit, 1);
  EXPECT_EQ(CheckLog(start + operation("write", "5", "info", ":lost") + operation("read", "nil", "ok", "5")).exit, 0);
}

TEST_F(InitTest, ReadsAHistoryInTextAndKeepsAResultThatFails) {
  Spec(kRegisters, "CONSTANT Key = {x}");
  const std::string good =
      "starting\nW app - 1 invoke read nil\nW app - 1 ok read nil\nW app - 2 invoke write 3\nW app - 2 ok write 3\n"
      "W app - 1 invoke read nil\nW app - 1 ok read 3\n";
  const std::string bad = good + "W app - 2 invoke read nil\nW app - 2 ok read 8\n";
  const nlohmann::json init = Init(bad, {"--json"}).json();
  EXPECT_EQ(init["refuted"][0]["place"], "log:9");
  EXPECT_EQ(init["replay"]["verdict"], "violates");
  EXPECT_EQ(CheckLog(bad).exit, 1);
  EXPECT_EQ(CheckLog(good).exit, 0);
  EXPECT_EQ(CheckLog(Replaced(good, "ok read 3", "ok read nil")).exit, 1);
}

TEST_F(InitTest, ReadsDigitsAsAnIntegerAndTestsForTheFieldOfTheKind) {
  Spec(kGate, "CONSTANT Car = {1, 2, 3}");
  const std::string enters = R"({"car": "1", "pkt": {"msg": {"type": "Enter"}}}
{"car": "1", "pkt": {"n": 2}}
)";
  ExpectMappingFor(enters + R"({"car": "1", "pkt": {"msg": {"type": "Leave"}}})",
                   enters + R"({"car": "3", "pkt": {"msg": {"type": "Leave"}}})");
  EXPECT_FALSE(Exists("Map.cfg"));
}

TEST_F(InitTest, RepairsTheModelFile) {
  Spec(R"(CONSTANT Job
ASSUME 0 \notin Job
VARIABLE current
None == CHOOSE j : j \notin Job
Init == current = None
Take(job) == current = None /\ current' = job
Drop == current' = None
Next == Drop \/ \E job \in Job : Take(job)
Fine == TRUE
)",
       "CONSTANT Job = {1, 2}\nINVARIANTS Gone Fine");
  const std::string log = "op=take job=ja\nop=drop\nop=take job=jb\n";
  ASSERT_EQ(Init(log).exit, 0);
  EXPECT_EQ(CheckLog(log).exit, 3);  // S.cfg still lists an invariant that nothing defines
  const auto check_by_new_file = [&](const std::string& text) {
    return Check({Write("log", text), "--spec", Path("S.tla"), "--map", Path("Map.tla"), "--config", Path("Map.cfg")});
  };
  EXPECT_EQ(check_by_new_file(log).exit, 0);
  EXPECT_EQ(check_by_new_file("op=take job=ja\nop=take job=jb\n").exit, 1);
  EXPECT_EQ(Text("Map.cfg"), "INIT Init\nNEXT Next\nCONSTANT Job = {ja, jb}\nINVARIANT Fine\nCONSTANT None = None\n");
}

TEST_F(InitTest, HidesAnActionOnlyIfTheLogNeedsItMoreThanOnce) {
  Spec(kGate, "CONSTANT Car = {a, b}");
  const std::string log = "op=enter car=a\nop=enter car=b\n";
  EXPECT_THAT(Init(log).out, Mentions("one step", "Leave", "explain"));
  EXPECT_EQ(CheckLog(log).exit, 1);
  std::filesystem::remove(Path("Map.tla"));
  std::filesystem::remove(Path("Map.cfg"));
  EXPECT_THAT(Init(log + log).out, Mentions("only if", "Leave", "without a line"));
  EXPECT_EQ(CheckLog(log + log).exit, 0);
}

TEST_F(InitTest, SaysWhenItsDraftStopsWithAnError) {
  Spec("VARIABLE x\nASSUME FALSE\nInit == x = 0\nGo == x' = 1\nHalt == x' = 0\nNext == Go \\/ Halt\n");
  const VerbRun init = Init("op=go\n");
  EXPECT_EQ(init.exit, 2);
  EXPECT_THAT(init.out, HasSubstr("stops with an error"));
}

TEST_F(InitTest, AFieldMayShowAnotherVariableInEachKind) {
  Spec(R"(EXTENDS Naturals, Sequences
VARIABLES queue, done, count
Init == queue = <<>> /\ done = 0 /\ count = 10
Put == queue' = Append(queue, count) /\ count' = count + 3 /\ UNCHANGED done
Finish == queue # <<>> /\ done' = 2 * Head(queue) /\ queue' = Tail(queue) /\ UNCHANGED count
Next == Put \/ Finish
)");
  std::string log;
  for (int task = 10; task < 22; task += 3)
    log += "op=put task=" + std::to_string(task) + "\nop=finish task=" + std::to_string(2 * task) + "\n";
  ExpectMappingFor(log, Replaced(log, "task=32", "task=33"));
  EXPECT_EQ(CheckLog(Replaced(log, "task=16", "task=17")).exit, 1);
}

constexpr const char* kPurse = R"(EXTENDS Integers
CONSTANT Start
VARIABLE cash
Init == cash = Start
Pay(amount) == cash >= amount /\ cash' = cash - amount
Next == \E amount \in 1..50 : Pay(amount)
)";
constexpr const char* kPayments = "op=pay amount=7 rest=93\nop=pay amount=3 rest=90\nop=pay amount=40 rest=50\n";

TEST_F(InitTest, AFieldOfAnotherNameGivesTheInitialConstant) {
  for (const std::string start : {"5", "20", "1000"}) {
    std::filesystem::remove(Path("Map.tla"));
    std::filesystem::remove(Path("Map.cfg"));
    Spec(kPurse, "CONSTANT Start = " + start);
    ExpectMappingFor(kPayments, Replaced(kPayments, "rest=90", "rest=91"));
    EXPECT_THAT(Text("Map.cfg"), HasSubstr("Start = 100"));
  }
}

TEST_F(InitTest, AnUnrelatedNumberDoesNotRaiseTheInitialConstant) {
  Spec(kPurse, "CONSTANT Start = 20");
  const std::string log =
      "op=boot port=8080\nop=pay amount=7 took=930\nop=pay amount=3 took=412\nop=pay amount=40 took=77\n";
  ASSERT_EQ(Init(log).exit, 0);
  EXPECT_THAT(CheckLog(log).out, HasSubstr("violated at event 4")) << Text("Map.tla");
}

TEST_F(InitTest, OneLineDoesNotConfirmAnInitialConstant) {
  Spec(kPurse, "CONSTANT Start = 5");
  const std::string log = "op=pay amount=7 took=930\nop=pay amount=3 took=412\nop=pay amount=40 took=77\n";
  ASSERT_EQ(Init(log).exit, 0);
  EXPECT_THAT(CheckLog(log).out, HasSubstr("violated at event 1")) << Text("Map.tla");
}

TEST_F(InitTest, AnActionMovesToTheLineThatReportsIt) {
  Spec(R"(EXTENDS Integers, Sequences
CONSTANTS Buyers, Stock
(* --algorithm Shop {
variables stock = Stock, lock = "free", orders = <<>>;
process (buyer \in Buyers) variable seen = 0; {
  Loop: while (TRUE) {
    Acq: await lock = "free"; lock := self;
    Rd: seen := stock;
    Dec: if (seen > 0) { Wr: stock := seen - 1; orders := Append(orders, self) };
    Rel: lock := "free" } } } *)
)",
       R"(CONSTANTS Buyers = {"a"} Stock = 3)");
  const auto log_of = [](int stock) {
    std::string log = "INFO service started with " + std::to_string(stock) + " items\n";
    for (int round = 1; round <= stock + 4; ++round) {
      const std::string who = "INFO [worker-" + std::to_string(round % 3) + "] ";
      const int left = stock - round;
      log += who + "got the mutex\n";
      log += who + "inventory shows " + std::to_string(std::max(0, left + 1)) + " items\n";
      if (left >= 0) log += who + "placed order " + std::to_string(round) + ", " + std::to_string(left) + " left\n";
      log += who + "mutex given back\n";
    }
    return log;
  };
  ExpectMappingFor(log_of(12), Replaced(log_of(12), "5 left", "6 left"));
  EXPECT_EQ(CheckLog(log_of(40)).exit, 0);
}

}  // namespace
}  // namespace kelpie::cli::init_test
