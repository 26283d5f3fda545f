// Arrays, numeric keys and whole floats are read as what the specification has in their place.
#include "checker/observe/types/signatures.h"
#include "tests/support/cli_fixture.h"
#include "tla/resolve/builtins.h"

namespace kelpie::cli::conversion_test {

constexpr const char* kSpec = R"(---- MODULE Club ----
EXTENDS Integers, Sequences, FiniteSets
CONSTANTS Nodes, Nil
VARIABLES members, term, queue, acks, wire, label, reply
Choice(test, a, b) == IF test THEN a ELSE b
Init == /\ members = {} /\ term = [n \in Nodes |-> 0] /\ queue = Choice(TRUE, <<>>, Nil)
        /\ acks = [n \in Nodes |-> {}] /\ wire = Choice(TRUE, {}, Nil) /\ label = [k \in {"1"} |-> ""] /\ reply = Nil
Elect(S) == members' = S /\ UNCHANGED <<term, queue, acks, wire, label, reply>>
Bump(n) == term' = [term EXCEPT ![n] = @ + 1] /\ UNCHANGED <<members, queue, acks, wire, label, reply>>
Push(n) == queue' = Append(queue, n) /\ UNCHANGED <<members, term, acks, wire, label, reply>>
Ack(n, m) == acks' = [acks EXCEPT ![n] = @ \cup {m}] /\ UNCHANGED <<members, term, queue, wire, label, reply>>
Send(m) == wire' = wire \cup {m} /\ UNCHANGED <<members, term, queue, acks, label, reply>>
Drop(m) == wire' = wire \ {m} /\ UNCHANGED <<members, term, queue, acks, label, reply>>
Name(v) == label' = [label EXCEPT !["1"] = v] /\ UNCHANGED <<members, term, queue, acks, wire, reply>>
Reply(v) == reply' = v /\ UNCHANGED <<members, term, queue, acks, wire, label>>
Tell(n) == Reply({0, n})
List(n) == Reply(<<0, n>>)
Echo(v) == Reply(v)
Next == \/ \E S \in SUBSET Nodes : Elect(S)
        \/ \E n \in Nodes : Bump(n) \/ Push(n) \/ Tell(n) \/ List(n) \/ \E m \in Nodes : Ack(n, m)
        \/ \E m \in [to : SUBSET Nodes, path : Nodes \X Nodes] : Send(m)
        \/ \E m \in wire : Drop(m)
        \/ \E v \in {"3.0", "4.0"} : Name(v)
        \/ Echo(<<0, 1>>) \/ Echo({1, 2}) \/ Echo(5) \/ Echo("6")
====
)";

class ConversionTest : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    Write("Club.tla", kSpec);
    Write("Club.cfg", "INIT Init NEXT Next CONSTANTS Nodes = {0, 1, 2} Nil = Nil");
  }
  VerbRun ByName(const std::string& lines) { return Check({Write("run.jsonl", lines), "--spec", Path("Club.tla")}); }
  VerbRun Mapped(const std::string& mapping, const std::string& lines, const std::string& more = "") {
    const std::string module =
        "---- MODULE Map ----\nEXTENDS Club\nVARIABLE event\n" + more + "\nMapping ==\n" + mapping + "\n====\n";
    return Check({Write("log.jsonl", lines), "--map", Write("Map.tla", module)});
  }
  static testing::AssertionResult Exits(const VerbRun& run, int exit, const std::string& text = "") {
    if (run.exit == exit && (run.out + run.err).find(text) != std::string::npos) return testing::AssertionSuccess();
    return testing::AssertionFailure() << "exit " << run.exit << "\n" << run.out << run.err;
  }
};

TEST_F(ConversionTest, AnObservedArrayIsASetWhereTheSpecificationHasOne) {
  EXPECT_TRUE(Exits(ByName(R"({"action":"Elect","args":[[2,0]],"updates":{"members":[0,2]}})"), 0));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Elect","args":[[2,0]],"updates":{"members":[0,1]}})"), 1, "{0, 1}"));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Bump","args":[1],"reads":{"members":[],"wire":{},"queue":{}}})"), 0));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Ack","args":[1,2],"updates":{"acks":{"0":[],"1":[2],"2":[]}}})"), 0));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Ack","args":[1,2],"updates":{"acks":{"0":[],"1":[],"2":[1]}}})"), 1));
}

TEST_F(ConversionTest, ASequenceKeepsItsOrder) {
  const std::string first = R"({"action":"Push","args":[1]})"
                            "\n";
  EXPECT_TRUE(Exits(ByName(first + R"({"action":"Push","args":[0],"updates":{"queue":[1,0]}})"), 0));
  EXPECT_TRUE(Exits(ByName(first + R"({"action":"Push","args":[0],"updates":{"queue":[0,1]}})"), 1));
  EXPECT_TRUE(Exits(ByName(first + R"({"action":"Push","args":[0],"updates":{"queue":{"1":1,"2":0}}})"), 0));
}

TEST_F(ConversionTest, NumericKeysAreIntegersInAFunctionOverIntegers) {
  EXPECT_TRUE(Exits(ByName(R"({"action":"Bump","args":{"n":1},"updates":{"term":{"0":0,"1":1,"2":0}}})"), 0));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Bump","args":{"n":1},"updates":{"term":{"0":1,"1":0,"2":0}}})"), 1, "0 :> 1"));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Bump","updates":[{"path":["term","1"],"value":1}]})"), 0));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Bump","updates":{"term":{"0":{"#unknown":true},"1":1,"2":0}}})"), 0));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Bump","updates":{"term":{"0":{"#unknown":true},"1":2,"2":0}}})"), 1));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Name","args":["3.0"],"updates":{"label":{"1":"3.0"}}})"), 0));
}

TEST_F(ConversionTest, PartsOfArgumentsAndElementsAreConverted) {
  const std::string send = R"({"action":"Send","args":{"m":{"to":[2,1],"path":[2,1]}},)"
                           R"("updates":[{"path":["wire"],"op":"add","value":{"to":[1,2],"path":[2,1]}}]})"
                           "\n";
  EXPECT_TRUE(Exits(ByName(send + R"({"action":"Drop","args":{"m":{"to":[1,2],"path":[2,1]}}})"), 0));
  EXPECT_TRUE(Exits(ByName(send + R"({"action":"Drop","args":{"m":{"to":[1,2],"path":[1,2]}}})"), 1, "event 2"));
}

TEST_F(ConversionTest, AConstantOfTheHeaderIsConverted) {
  Write("Club.cfg", "INIT Init NEXT Next CONSTANTS Nil = Nil");
  const std::string header = R"({"header":{"constants":{"Nodes":[7,5]}}})"
                             "\n";
  EXPECT_TRUE(Exits(ByName(header + R"({"action":"Bump","args":[5],"updates":{"term":{"5":1,"7":0}}})"), 0));
  EXPECT_TRUE(Exits(ByName(header + R"({"action":"Bump","args":[1]})"), 1));
}

TEST_F(ConversionTest, AVariableOfBothKindsIsComparedAsWhatItHolds) {
  EXPECT_TRUE(Exits(ByName(R"({"action":"Tell","args":[1],"updates":{"reply":[1,0]}})"), 0));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Tell","args":[1],"updates":{"reply":[1,2]}})"), 1));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Tell","args":[1],"updates":{"reply":[1]}})"), 1));
  EXPECT_TRUE(Exits(ByName(R"({"action":"List","args":[1],"updates":{"reply":[0,1]}})"), 0));
  EXPECT_TRUE(Exits(ByName(R"({"action":"List","args":[1],"updates":{"reply":[1,0]}})"), 1));
  EXPECT_TRUE(Exits(Mapped(R"(Tell(1) /\ reply' = event.v)", R"({"v":[1,0]})"), 0));
  EXPECT_TRUE(Exits(Mapped(R"(List(1) /\ reply' = event.v)", R"({"v":[1,0]})"), 1));
}

TEST_F(ConversionTest, AGuessIsNoViolation) {
  EXPECT_TRUE(Exits(ByName(R"({"action":"Echo","args":[[0,1]]})"), 0));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Echo","args":[[1,2]]})"), 3, "<<1, 2>> or {1, 2}"));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Echo","args":[{"#set":[1,2]}]})"), 0));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Echo","args":[[0,2]]})"), 1));  // neither reading is allowed
  EXPECT_TRUE(Exits(Mapped(R"(Echo(event.v))", R"({"v":[1,2]})"), 3, "<<1, 2>> or {1, 2}"));
  EXPECT_TRUE(Exits(Mapped(R"(Echo(event.v))", R"({"v":5.0})"), 3, R"(event.v may mean "5.0" or 5)"));
}

TEST_F(ConversionTest, AWholeFloatIsAnIntegerWhereItMeetsOne) {
  EXPECT_TRUE(Exits(ByName(R"({"action":"Bump","args":[2.0],"updates":{"term":{"0":0.0,"1":-0.0,"2":10e-1}}})"), 0));
  EXPECT_TRUE(Exits(ByName(R"({"action":"Bump","args":[1.5]})"), 3, "float-value"));
  const std::string rule = R"(event.t > 0 /\ Bump(event.n + 1) /\ term'[2] = event.t)";
  EXPECT_TRUE(Exits(Mapped(rule, R"({"n":1.0,"t":1.00})"), 0));
  EXPECT_TRUE(Exits(Mapped(rule, R"({"n":1e0,"t":2.0})"), 1));
  EXPECT_TRUE(Exits(Mapped(rule, "n=1.0 t=1.0\n"), 0));
  EXPECT_TRUE(Exits(Mapped(rule, "{:n 1.0, :t 1.0M}\n"), 0));
  EXPECT_TRUE(Exits(Mapped(R"(Bump(event.n))", R"({"n":"1.0"})"), 3, "wrong-kind"));
  EXPECT_TRUE(Exits(Mapped(R"(Name(event.v) /\ event.v = "3.0")", R"({"v":3.0})"), 0));
}

TEST_F(ConversionTest, AMappingReadsFieldsAsItsFormulasUseThem) {
  const std::string line = R"({"peers":[2,1],"terms":{"0":0,"1":1,"2":0}})";
  for (const char* rule : {
           R"(Elect(event.peers) /\ members' = event.peers)",
           R"(1 \in event.peers /\ Cardinality(event.peers) = 2 /\ event.peers = {1, 2} /\ Bump(1))",
           R"(\E m \in event.peers : Bump(m) /\ term' = event.terms)",
           R"(Bump(1) /\ \A n \in Nodes : term'[n] = event.terms[n])",
           R"(Bump(1) /\ \A n \in DOMAIN event.terms : term'[n] = event.terms[n])",
           R"(Bump(event.terms["1"]) /\ Len(event.peers) = 2 /\ 2 \in event.peers)",
           R"(Push(event.peers[1]) /\ queue' = <<2>>)",
           R"(Elect(members \cup event.peers) /\ members' = {1, 2})",
           R"(Elect(Peers(event)))",
           R"(\E m : Send(m) /\ m.to = event.peers /\ m.path = <<1, 1>>)",
       })
    EXPECT_TRUE(Exits(Mapped(rule, line, "Peers(e) == e.peers"), 0)) << rule;
  EXPECT_TRUE(Exits(Mapped(R"(\E m \in event.peers : Bump(m) /\ term'[0] = 1)", line), 1));
  EXPECT_TRUE(Exits(Mapped(R"(Bump(2) /\ \A n \in Nodes : term'[n] = event.terms[n])", line), 1));
}

TEST_F(ConversionTest, EachRuleHasItsOwnReadingOfAField) {
  const std::string rules = R"(\/ event.op = "elect" /\ Elect(members \cup Val)
\/ event.op = "push" /\ Push(Head(Val)) /\ queue' = queue \o SubSeq(Val, 1, 1))";
  const std::string lines = R"({"op":"elect","v":[2,1]}
{"op":"push","v":[2,1]}
{"op":"elect","v":[]}
)";
  EXPECT_TRUE(Exits(Mapped(rules, lines, "Val == event.v"), 0));
}

TEST_F(ConversionTest, LogInitAndVariablesOfTheMappingTakePart) {
  const std::string more = "VARIABLE seen\nLogInit == members = event.up /\\ seen = event.up";
  const std::string rule = R"(\E n \in seen : Bump(n) /\ n = event.n /\ members = seen)";
  EXPECT_TRUE(Exits(Mapped(rule, R"({"up":[2,1],"n":2})", more), 0));
  EXPECT_TRUE(Exits(Mapped(rule, R"({"up":[2,1],"n":0})", more), 1));
}

// The inference reads a signature without checking it.
TEST(Signatures, MatchTheArgumentsOfTheirOperators) {
  for (const resolve::BuiltinInfo& info : resolve::AllBuiltins()) {
    const std::string_view signature = observe::SignatureOf(info.builtin);
    if (signature.empty()) continue;
    std::vector<std::string> types;  // the arguments, ":" and the result
    int depth = 0;
    for (const char c : signature) {
      if (depth == 0) types.emplace_back();
      types.back() += c;
      depth += std::string_view("{[<(").find(c) != std::string_view::npos ? 1 : 0;
      depth -= std::string_view("}]>)").find(c) != std::string_view::npos ? 1 : 0;
    }
    ASSERT_EQ(depth, 0) << info.name;
    ASSERT_EQ(types.size(), info.arity + 2) << info.name;
    EXPECT_EQ(types[info.arity], ":") << info.name;
    for (std::size_t i = 0; i < info.arity; ++i)
      EXPECT_EQ(types[i].starts_with('('), resolve::ArgumentArity(info.builtin, i) > 0) << info.name;
  }
}

}  // namespace kelpie::cli::conversion_test
