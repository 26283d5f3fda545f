// What a trace does not say, from sets without an end: arguments, first states; and predicates that no step breaks.
#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::unknown_test {
namespace {

using nlohmann::json;

constexpr const char* kClock = R"(---- MODULE Clock ----
EXTENDS Integers
VARIABLES now, due, last
vars == <<now, due, last>>
Nodes == {"a", "b"}
Init == now = 0 /\ due = [n \in Nodes |-> 0] /\ last = 0
Tick(t) == t > now /\ now' = t /\ UNCHANGED <<due, last>>
Renew(n) == due' = [due EXCEPT ![n] = now + 10] /\ UNCHANGED <<now, last>>
Expire(n) == due[n] < now /\ due' = [due EXCEPT ![n] = 0] /\ UNCHANGED <<now, last>>
Mark(t) == t > 0 /\ last' = t + 1 /\ UNCHANGED <<now, due>>
Next == (\E t \in Nat : Tick(t) \/ Mark(t)) \/ \E n \in Nodes : Renew(n) \/ Expire(n)
Spec == Init /\ [][Next]_vars
TypeOK == now \in Nat /\ due \in [Nodes -> Nat] /\ last \in Nat
Ahead == \A n \in Nodes : due[n] <= now + 10
Soon == \A n \in Nodes : due[n] <= now + 9
Anywhere == Init /\ TRUE
====
)";

class UnknownTest : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    Write("Clock.tla", kClock);
    Write("Clock.cfg", "SPECIFICATION Spec\nINVARIANTS TypeOK Ahead\n");
  }
  VerbRun Run(const std::vector<std::string>& lines, const std::vector<std::string>& more = {}) {
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    std::vector<std::string> args{Write("run.jsonl", text), "--spec", Path("Clock.tla"), "--json"};
    args.insert(args.end(), more.begin(), more.end());
    return Check(args);
  }
  static std::string Event(const std::string& action, const std::string& more = "") {
    return R"({"action":")" + action + "\"" + more + "}";
  }
};

TEST_F(UnknownTest, AnArgumentIsFoundByWhatTheEventShows) {
  for (const char* guards : {"auto", "z3", "both"}) {
    const VerbRun run = Run({Event("Tick", R"(,"updates":{"now":5})"), Event("Mark", R"(,"updates":{"last":7})")},
                            {"--guards", guards});
    EXPECT_EQ(run.exit, 0) << guards << run.out << run.err;
    EXPECT_EQ(Run({Event("Mark", R"(,"updates":{"last":1})")}, {"--guards", guards}).exit, 1) << guards;
  }
}

// Nobody can list the states behind the first event.
TEST_F(UnknownTest, AnArgumentIsFoundByWhatLaterEventsShow) {
  const std::string tick = Event("Tick");
  const std::string seen = R"({"kind":"observe","updates":{"now":5000}})";
  for (const char* guards : {"auto", "z3", "both"}) {
    const VerbRun run =
        Run({tick, seen, Event("Renew", R"(,"updates":[{"path":["due","a"],"value":5010}])")}, {"--guards", guards});
    EXPECT_EQ(run.exit, 0) << guards << run.out << run.err;
    EXPECT_EQ(run.json()["coverage"]["Tick"], 1);
  }
  EXPECT_EQ(Run({tick, tick, tick, Event("Tick", R"(,"updates":{"now":4})")}).exit, 0);
  const VerbRun refused = Run({tick, tick, tick, Event("Tick", R"(,"updates":{"now":3})")});
  EXPECT_EQ(refused.exit, 1) << "four ticks from 0 on end at 4 or later" << refused.out;
  EXPECT_EQ(refused.json()["failed_at"], 4);
  // It stays open to the end, which one behavior settles.
  const VerbRun open = Run({tick, Event("Renew", R"(,"args":{"n":"a"})"), Event("Mark")});
  EXPECT_EQ(open.exit, 0) << open.out;
}

TEST_F(UnknownTest, ABehaviorWithFoundArgumentsIsJudgedAgain) {
  const VerbRun run = Run({Event("Tick"), R"({"kind":"observe","updates":{"now":5000}})", Event("Mark")},
                          {"--witness", Path("witness.jsonl")});
  ASSERT_EQ(run.exit, 0) << run.out << run.err;
  const VerbRun again = Call(RunRecheck, {Path("witness.jsonl")});
  EXPECT_EQ(again.exit, 0) << again.out << again.err;
}

TEST_F(UnknownTest, InvariantsAndGuardsNarrowStatesThatNobodyListed) {
  // The start is any state in which the invariants hold; what events say has to fit one of them.
  const std::string shown = R"(,"updates":[{"path":["due","a"],"value":117}])";
  EXPECT_EQ(Run({Event("Renew", shown), Event("Tick", R"(,"args":{"t":108})")}, {"--start"}).exit, 0);
  const VerbRun run = Run({Event("Renew", shown), Event("Tick", R"(,"args":{"t":107})")}, {"--start"});
  EXPECT_EQ(run.exit, 1) << "now is 107 already" << run.out;
  EXPECT_EQ(run.json()["start"], "assumed");
  EXPECT_EQ(Run({R"({"kind":"observe","updates":{"now":0,"due":{"a":11,"b":0}}})"}, {"--start"}).exit, 1);
}

TEST_F(UnknownTest, AnInitialPredicateMayHaveNoEnd) {
  Write("Clock.cfg", "INIT TypeOK\nNEXT Next\n");
  EXPECT_EQ(Run({Event("Tick", R"(,"reads":{"now":4},"updates":{"now":6})")}).exit, 0);
  EXPECT_EQ(Run({Event("Tick", R"(,"reads":{"now":4},"updates":{"now":4})")}).exit, 1);
}

TEST_F(UnknownTest, TheConcreteSearchAloneSaysWhatItCannotList) {
  const VerbRun run = Run({Event("Tick")}, {"--guards", "concrete"});
  EXPECT_EQ(run.exit, 3);
  EXPECT_NE(run.out.find("an infinite set"), std::string::npos) << run.out;
}

// --- strings, of which there is no end either

constexpr const char* kLocks = R"(---- MODULE Locks ----
EXTENDS Naturals, Sequences, TLC
VARIABLES held, versions
vars == <<held, versions>>
Init == held = [x \in {} |-> 0] /\ versions = [x \in {} |-> 0]
Version(key) == IF key \in DOMAIN versions THEN versions[key] ELSE 0
Take(id, keys) == id \notin DOMAIN held /\ held' = (id :> keys) @@ held /\ UNCHANGED versions
Write(id) ==
  /\ id \in DOMAIN held
  /\ versions' = [key \in held[id] |-> Version(key) + 1] @@ versions
  /\ held' = [x \in DOMAIN held \ {id} |-> held[x]]
Long(id) == Len(id) > 3 /\ UNCHANGED vars
Next == \E id \in STRING : Write(id) \/ Long(id) \/ \E keys \in SUBSET STRING : Take(id, keys)
Spec == Init /\ [][Next]_vars
====
)";

class UnknownNameTest : public UnknownTest {
 protected:
  void SetUp() override {
    UnknownTest::SetUp();
    Write("Clock.tla", kLocks);
    Write("Clock.cfg", "SPECIFICATION Spec\n");
    std::filesystem::rename(Path("Clock.tla"), Path("Locks.tla"));
    std::filesystem::rename(Path("Clock.cfg"), Path("Locks.cfg"));
  }
  VerbRun RunLocks(const std::vector<std::string>& lines, const std::vector<std::string>& more = {}) {
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    std::vector<std::string> args{Write("run.jsonl", text), "--spec", Path("Locks.tla"), "--json"};
    args.insert(args.end(), more.begin(), more.end());
    return Check(args);
  }
  static std::string Take(const std::string& args) { return Event("Take", R"(,"args":{)" + args + "}"); }
  static std::string Written(const std::string& id, const std::string& key, int version) {
    const std::string args = id.empty() ? "" : R"(,"args":{"id":")" + id + R"("})";
    return Event("Write", args + R"(,"updates":[{"path":["versions",")" + key + R"("],"value":)" +
                              std::to_string(version) + "}]");
  }
};

TEST_F(UnknownNameTest, AStringIsWhatLaterEventsMean) {
  const std::string x = R"("keys":{"#set":["x"]})";
  EXPECT_EQ(RunLocks({Take(x), Written("one", "x", 1)}).exit, 0) << RunLocks({Take(x), Written("one", "x", 1)}).out;
  EXPECT_EQ(RunLocks({Take(x), Take(x), Written("", "x", 1), Written("two", "x", 2)}).exit, 0);
  const VerbRun refused = RunLocks({Take(x), Written("one", "x", 1), Written("", "x", 2)});
  EXPECT_EQ(refused.exit, 1) << "nobody holds it a second time" << refused.out;
  EXPECT_EQ(refused.json()["failed_at"], 3);
  EXPECT_EQ(RunLocks({Take(x), Written("one", "y", 1)}).exit, 1) << "another key was taken";
}

TEST_F(UnknownNameTest, ASetOfStringsHasWhatLaterEventsNeed) {
  const std::vector<std::string> lines{Take(R"("id":"one")"), Take(R"("id":"two")"), Written("two", "x", 1),
                                       Written("one", "x", 2)};
  const VerbRun run = RunLocks(lines, {"--witness", Path("witness.jsonl")});
  ASSERT_EQ(run.exit, 0) << run.out << run.err;
  EXPECT_EQ(run.json()["coverage"]["Take"], 2);
  const VerbRun again = Call(RunRecheck, {Path("witness.jsonl")});
  EXPECT_EQ(again.exit, 0) << again.out << again.err;
  // What would have to be in a set without end is not all tried: that is said, and no violation.
  EXPECT_EQ(RunLocks({Take(R"("id":"one")"), Written("one", "x", 2)}).exit, 2);
}

TEST_F(UnknownNameTest, WhoReadsTheTextOfAStringHasToKnowIt) {
  const VerbRun run = RunLocks({Event("Long")});
  EXPECT_EQ(run.exit, 2) << run.out;
  EXPECT_THAT(run.out, Mentions("text", "unknown string")) << run.out;
}

// --- induction

// What a TypeOK says of a queue and of a place that may be empty: the solver asks such sets, and lists none of them.
TEST_F(UnknownTest, TypesMayBeUnionsOfSetsOfFunctions) {
  Write("Clock.tla", R"(---- MODULE Clock ----
EXTENDS Integers, Sequences
CONSTANT None
VARIABLES now, queue, kept
vars == <<now, queue, kept>>
Init == now = 0 /\ queue = <<>> /\ kept = None
Tick(t) == t > now /\ now' = t /\ UNCHANGED <<queue, kept>>
Push(n) == Len(queue) < 4 /\ queue' = Append(queue, n) /\ UNCHANGED <<now, kept>>
Keep == kept' = [i \in 1..10 |-> now % 10] /\ UNCHANGED <<now, queue>>
Next == (\E t \in Nat : Tick(t)) \/ (\E n \in 1..20 : Push(n)) \/ Keep
Spec == Init /\ [][Next]_vars
TypeOK == /\ now \in Nat /\ kept \in [1..10 -> 0..9] \cup {None}
          /\ queue \in UNION {[1..k -> 1..20] : k \in 0..4}
====
)");
  Write("Clock.cfg", "SPECIFICATION Spec\nINVARIANT TypeOK\nCONSTANT None = None\n");
  const std::string tick = Event("Tick");
  const std::string push = Event("Push", R"(,"args":{"n":7},"updates":{"queue":[1,7]})");
  for (const char* guards : {"auto", "both"}) {
    const VerbRun run = Run({tick, Event("Keep"), tick}, {"--guards", guards});
    EXPECT_EQ(run.exit, 0) << guards << run.out << run.err;
    EXPECT_EQ(Run({tick, Event("Keep"), Event("Tick", R"(,"updates":{"now":1})")}, {"--guards", guards}).exit, 1);
  }
  EXPECT_EQ(Run({push, tick, Event("Push")}, {"--start"}).exit, 0);
  const VerbRun refused = Run({push, tick, Event("Push", R"(,"updates":{"queue":[7,1]})")}, {"--start"});
  EXPECT_EQ(refused.exit, 1) << refused.out;
}

// The time that passes is reported by nobody: what the next event shows or asks for says how much it was.
TEST_F(UnknownTest, HiddenStepsMayHaveArgumentsWithoutEnd) {
  const std::vector<std::string> hidden = {"--hidden", "Tick"};
  const std::string seen = R"({"kind":"observe","updates":{"now":5000}})";
  const VerbRun shown = Run({seen}, hidden);
  EXPECT_EQ(shown.exit, 0) << shown.out;
  EXPECT_EQ(shown.json()["hidden"][0]["args"]["t"], 5000) << shown.out;
  const std::string renewed = Event("Renew", R"(,"args":{"n":"a"},"updates":[{"path":["due","a"],"value":17}])");
  EXPECT_EQ(Run({renewed, Event("Expire", R"(,"args":{"n":"a"})")}, hidden).exit, 0) << "at 7, and behind 17";
  EXPECT_EQ(Run({Event("Renew"), Event("Renew")}, hidden).json()["hidden_steps"], 0);
  // No time makes it 4; but others may have been possible than were looked at.
  const VerbRun open = Run({Event("Mark", R"(,"args":{"t":3},"updates":{"last":5})")}, hidden);
  EXPECT_EQ(open.exit, 2) << open.out;
  EXPECT_EQ(open.json()["limit"]["name"], "hidden");
  std::vector<std::string> concrete = hidden;
  concrete.insert(concrete.end(), {"--guards", "concrete"});
  EXPECT_EQ(Run({seen}, concrete).exit, 3);
}

TEST_F(UnknownTest, AnInductivePredicateIsKeptByEachStep) {
  const VerbRun run = Explore({Path("Clock.tla"), "--inductive", "--json"});
  EXPECT_EQ(run.exit, 0) << run.out << run.err;
  EXPECT_EQ(run.json()["result"], "inductive");
  EXPECT_GT(run.json()["queries"], 0);
}

TEST_F(UnknownTest, ACounterexampleToInductionIsAStepOutOfIt) {
  const VerbRun run = Explore({Path("Clock.tla"), "--inductive", "TypeOK,Soon", "--json"});
  ASSERT_EQ(run.exit, 1) << run.out << run.err;
  const json found = run.json();
  EXPECT_EQ(found["result"], "step");
  EXPECT_EQ(found["action"].get<std::string>().rfind("Renew(n = ", 0), 0U) << found;
  ASSERT_EQ(found["states"].size(), 2U);
  const int now = found["states"][0]["now"];
  EXPECT_EQ(found["states"][1]["now"], now);
  EXPECT_NE(found["states"][1]["due"].dump().find(std::to_string(now + 10)), std::string::npos) << found;
  const VerbRun text = Explore({Path("Clock.tla"), "--inductive", "TypeOK,Soon"});
  EXPECT_NE(text.out.find("may not be reachable"), std::string::npos) << text.out;
}

TEST_F(UnknownTest, WhatDoesNotHoldAtFirstOrHasNoShapeIsSaid) {
  Write("Clock.cfg", "INIT TypeOK\nNEXT Next\n");
  const VerbRun initial = Explore({Path("Clock.tla"), "--inductive", "TypeOK,Ahead", "--json"});
  EXPECT_EQ(initial.exit, 1) << initial.out;
  EXPECT_EQ(initial.json()["result"], "initial");
  Write("Clock.cfg", "SPECIFICATION Spec\n");
  const VerbRun open = Explore({Path("Clock.tla"), "--inductive", "Ahead", "--json"});
  EXPECT_EQ(open.exit, 2) << open.out;
  EXPECT_NE(open.json()["reason"].get<std::string>().find("now"), std::string::npos) << open.out;
  EXPECT_EQ(Explore({Path("Clock.tla"), "--inductive"}).exit, 3) << "the model has no invariant";
  EXPECT_EQ(Explore({Path("Clock.tla"), "--inductive", "Next"}).exit, 3) << "no predicate about states";
}

TEST_F(UnknownTest, LimitsOfLookingBackNameTheirOptions) {
  std::vector<std::string> lines(8, Event("Tick"));
  lines.push_back(Event("Tick", R"(,"updates":{"now":8})"));
  EXPECT_EQ(Run(lines).exit, 1);
  for (const char* option : {"--max-queries", "--max-back"}) {
    const VerbRun run = Run(lines, {option, "2"});
    EXPECT_EQ(run.exit, 2) << run.out;
    EXPECT_EQ(run.json()["limit"]["option"], option);
    EXPECT_EQ(run.json()["limit"]["value"], 2);
  }
}

TEST_F(UnknownTest, AMapMayHaveItsKeysInAnyOrderButEachOnce) {
  const auto seen = [](const std::string& entries) {
    return R"({"kind":"observe","updates":{"due":{"#map":[)" + entries + "]}}}";
  };
  const std::string renew = Event("Renew", R"(,"args":{"n":"a"})");
  const std::string backwards = seen(R"(["b",0],["a",10])");
  EXPECT_EQ(Run({renew, backwards, seen(R"(["a",10],["b",0])"), backwards}).exit, 0);
  EXPECT_EQ(Run({renew, backwards, seen(R"(["b",10],["a",0])")}).exit, 1);
  const VerbRun twice = Run({renew, backwards, seen(R"(["b",0],["b",10])")});
  EXPECT_EQ(twice.exit, 3) << twice.out;
  EXPECT_EQ(twice.json()["diagnostics"][0]["code"], "bad-value");
}

// However the variable is read in which they differ.
TEST_F(UnknownTest, CandidatesShareNoValueThatDependsOnWhatNobodySaw) {
  Write("Clock.cfg", "INIT Init\nNEXT Next\n");
  for (const std::string step :
       {"seen' = hidden", "seen' = hidden'", "\\E h \\in {hidden} : seen' = h", "Give(hidden + 0)", "seen' = Down(2)",
        "LET f[i \\in Nat] == hidden + i IN seen' = f[0]",
        "seen' = Cardinality({i \\in 1..3 : ENABLED (hidden >= i)})"}) {
    Write("Clock.tla", R"(---- MODULE Clock ----
EXTENDS Naturals, FiniteSets
VARIABLES hidden, seen
RECURSIVE Down(_)
Down(n) == IF n = 0 THEN hidden ELSE Down(n - 1)
Give(v) == v > 0 /\ seen' = v
Init == hidden \in 1..3 /\ seen = 0
Step == UNCHANGED hidden /\ )" +
                           step + "\nNext == Step\n====\n");
    for (int seen = 1; seen <= 4; ++seen) {
      const VerbRun run = Run({Event("Step"), json{{"kind", "observe"}, {"updates", {{"seen", seen}}}}.dump()});
      EXPECT_EQ(run.exit, seen <= 3 ? 0 : 1) << step << run.out;
    }
  }
}

}  // namespace
}  // namespace kelpie::cli::unknown_test
