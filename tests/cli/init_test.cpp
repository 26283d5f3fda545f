// `kelpie init`: each test checks the log through the mapping that was written.
#include <gmock/gmock.h>

#include "tests/cli/cli_fixture.h"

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
  EXPECT_THAT(Text("Map.cfg"), HasSubstr(R"(Car = {"B-1", "K-7"})"));
  EXPECT_THAT(Text("Map.tla"), HasSubstr(R"(\* \/ event.data.ev = "heartbeat" /\ ...)"));
  EXPECT_THAT(Text("Map.tla"), HasSubstr(R"(log:2: {"data":{"ev":"heartbeat"})"));
}

TEST_F(InitTest, PairsUnlikeNamesByTheOrderOfTheLines) {
  Spec(kGate, "CONSTANT Car = {a, b}");
  ExpectMappingFor("op=up who=a\nop=ping who=a\nop=down who=a\nop=up who=b\nop=ping who=a\nop=down who=b\n",
                   "op=up who=a\nop=down who=b\n");
  EXPECT_THAT(Text("Map.tla"), HasSubstr("\n  \\/ event.op = \"up\" /\\ Enter(event.who)"));
  EXPECT_THAT(Text("Map.tla"), HasSubstr(R"(\* \/ event.op = "ping")"));
  EXPECT_FALSE(Exists("Map.cfg"));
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
  EXPECT_THAT(Text("Map.tla"), HasSubstr("CompareAndSet(event.value[1], event.value[2])"));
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
            "INIT Init\nNEXT Next\nCONSTANTS MaxRound = 9  \\* small\n  Capacity = 3 Peer = {p1, \"p2\"}\n"
            "INVARIANT Small\n");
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
  EXPECT_THAT(init.out, HasSubstr("constant Step needs a value in"));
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
  EXPECT_THAT(init.out, HasSubstr("a model file has no escapes"));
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
  EXPECT_THAT(Text("Map.cfg"), HasSubstr(R"(Car = {"a"})"));
}

}  // namespace
}  // namespace kelpie::cli::init_test
