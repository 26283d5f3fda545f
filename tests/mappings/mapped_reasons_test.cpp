// What a report says about a line that a mapping rejects: the compared values, the step that was meant, its writers.
#include "tests/logs/inputs_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::mapped_reasons_test {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

class MappedReasons : public InputsTest {
 protected:
  void Spec(const std::string& body) { UseSpec(body, "Integers, Sequences, FiniteSets, TLC"); }
  VerbRun Run(const std::string& rules, const std::string& lines, std::vector<std::string> more = {}) {
    more.insert(more.end(), {"--map", WriteMapping(rules + "\nLogFields == <<>>")});
    VerbRun run = CheckFile(Write("log", lines), std::move(more));
    EXPECT_EQ(run.exit, 1) << run.out << run.err;
    return run;
  }
  std::string Text(const std::string& rules, const std::string& lines) { return Run(rules, lines).out; }
  nlohmann::json Json(const std::string& rules, const std::string& lines) {
    return Run(rules, lines, {"--json"}).json().at("checks").at(0).at("explanations").at(0);
  }
  std::string Html(const std::string& rules, const std::string& lines) {
    (void)Run(rules, lines, {"--html", Path("page.html")});
    return BytesOf(Path("page.html"));
  }
};

constexpr const char* kStack = R"(VARIABLE stack
Init == stack = <<>>
Top(s) == s[Len(s)]
Push(v) == stack' = Append(stack, v)
Pop == stack # <<>> /\ stack' = Tail(stack)
Next == Pop \/ \E v \in 1..9 : Push(v))";

TEST_F(MappedReasons, BothSidesOfAComparisonAreShown) {
  Spec(kStack);
  const std::string rule = "Push(4) /\\ Top(stack') + 10 = event.top";
  EXPECT_THAT(Text(rule, "top=13\n"), ContainsRegex("Top\\(stack'\\) \\+ 10 += 14\n +event.top += 13\n"));
  EXPECT_EQ(Json(rule, "top=13\n")["conjuncts"][0]["bindings"]["Top(stack') + 10"], 14);
  EXPECT_THAT(Html(rule, "top=13\n"), ContainsRegex("\\+ 10</code> is <code>14</code>"));
  EXPECT_THAT(Text("Push(4) /\\ (Len(stack) + 1 < event.room)'", "room=2\n"),
              ContainsRegex("\\(Len\\(stack\\) \\+ 1\\)' += 2\n"));
  EXPECT_THAT(Text("\\/ event.v = 3 /\\ Push(3)\n\\/ event.v = 4 /\\ Pop /\\ Append(stack, 0)[1] = 9", "v=3\nv=4\n"),
              ContainsRegex("stack += <<3>> +set by event 1"));
}

constexpr const char* kRows = R"(VARIABLES rows, open
Init == rows = [k \in 1..12 |-> 0] /\ open = TRUE
Bump(k) == rows' = [rows EXCEPT ![k] = @ + 1] /\ UNCHANGED open
Close == rows[1] > 0 /\ open' = FALSE /\ UNCHANGED rows
Next == (\E k \in 1..12 : Bump(k)) \/ Close
Holds(row, least) == row >= least)";

TEST_F(MappedReasons, LongValuesAreComparedByPath) {
  Spec(kRows);
  const std::string rule = "Bump(1) /\\ [k \\in 1..12 |-> 100 + rows'[k]] = event.all";
  const std::string line = R"({"all":[101,100,100,100,100,100,100,100,100,100,107,100]})";
  EXPECT_THAT(Text(rule, line), HasSubstr("[11] is 100, but event.all[11] is 107"));
  EXPECT_THAT(Html(rule, line), HasSubstr("[11] is 100, but event.all[11] is 107"));
  EXPECT_EQ(Json(rule, line)["conjuncts"][0]["differences"].dump(), R"([{"expected":100,"found":107,"path":"[11]"}])");
}

TEST_F(MappedReasons, TheElementThatBreaksAForAllIsNamed) {
  Spec(kRows);
  const std::string rule = "Bump(7) /\\ \\A i \\in DOMAIN event.w : i > 0 /\\ rows'[event.w[i].k] = event.w[i].v";
  const std::string line = R"({"w":[{"k":3,"v":0},{"k":7,"v":5}]})";
  EXPECT_THAT(Text(rule, line), AllOf(ContainsRegex("because rows'.*FALSE.*\n +i += 2\n"),
                                      HasSubstr("= 1   that is rows'[7]\n"), ContainsRegex("event.w\\[i\\].v += 5\n"),
                                      HasSubstr("accepted if event.w[2].v were 1 instead of 5")));
  const nlohmann::json bindings = Json(rule, line)["conjuncts"][0]["causes"][0]["bindings"];
  EXPECT_EQ(bindings["i"], 2);
  EXPECT_EQ(bindings["rows'[7]"], 1);
  EXPECT_THAT(Html(rule, line), HasSubstr("that is rows"));
  EXPECT_THAT(Text("Bump(1) /\\ \\A k \\in 1..2 : LET r == rows'[k] IN Holds(r, event.least)", "least=1\n"),
              ContainsRegex(
                  "because Holds.*because row >= least.*\n +r += 0\n +rows'\\[k\\] += 0 .*\n +k += 2\n +least += 1\n"));
  EXPECT_THAT(Text("Bump(4) /\\ ~\\E k \\in 1..12 : rows'[k] > event.most", "most=0\n"), ContainsRegex(" k += 4\n"));
}

TEST_F(MappedReasons, WhatKeepsNextFromApplyingTheActionIsShown) {
  Spec(R"(VARIABLES done, ready
Init == done = 0 /\ ready = 3
Apply(n) == done' = n /\ UNCHANGED ready
Undo(n) == done' = 0 /\ UNCHANGED ready
Skip(n, m) == ready' = m /\ UNCHANGED done
Next == \/ IF done < ready THEN Apply(ready) ELSE Undo(1)
        \/ \E n \in 1..3 : n > 1 /\ \E m \in n..4 : Skip(n, m))");
  EXPECT_THAT(Text("Apply(event.n)", "n=2\n"), AllOf(HasSubstr("the event has n = 2, where Next has n = 3"),
                                                     ContainsRegex("> Apply\\(ready\\).*S.tla:8\n +ready += 3\n")));
  EXPECT_EQ(Json("Apply(event.n)", "n=2\n")["conjuncts"][0]["bindings"]["ready"], 3);
  EXPECT_THAT(Text("Apply(event.n)", "n=3\nn=3\n"), ContainsRegex("> done < ready.*\n +done += 3 +set by event 1"));
  EXPECT_THAT(Text("Undo(event.n)", "n=1\n"), AllOf(HasSubstr("another branch"), ContainsRegex("ready += 3")));
  EXPECT_THAT(Text("Skip(event.n, event.m)", "n=3 m=2\n"), Mentions("2 is not", "Next takes m"));
}

TEST_F(MappedReasons, AFieldThatAFormulaReadsIsRepaired) {
  Spec(kStack);
  const std::string push = "\\/ event.op = \"push\" /\\ Push(1)\n";
  const std::string pop = push + "\\/ event.op = \"pop\" /\\ Pop /\\ stack' = event.left /\\ ";
  const std::string lines = "op=push\n{\"op\":\"pop\",\"v\":7,\"left\":[]}\n";
  EXPECT_THAT(Text(pop + "Head(stack) = event.v", lines), HasSubstr("accepted if event.v were 1 instead of 7"));
  EXPECT_THAT(Text(pop + "Head(stack) = 9 - event.v", lines), HasSubstr("accepted if event.v were 8 instead of 7"));
  EXPECT_THAT(Text(pop + "Head(stack) > event.v", lines), Not(HasSubstr("another value of one place")));
  EXPECT_THAT(Text("Push(1) /\\ stack' = Append(stack, event.v)", "v=0\n"), HasSubstr("event.v were 1 instead of 0"));
  // The argument would change with the field.
  EXPECT_THAT(Text("Push(event.v) /\\ Top(stack') + 1 = event.v", "v=2\n"), Not(HasSubstr("event.v were")));
}

TEST_F(MappedReasons, OnlyAWriterOfTheValueIsNamed) {
  Spec(R"(VARIABLE f
Init == f = [k \in {"a", "b"} |-> [n |-> 0, deep |-> [x |-> 0, y |-> 0]]]
Drop(k) == f' = [j \in DOMAIN f \ {k} |-> f[j]]
Add(k) == f' = k :> [n |-> 5, deep |-> [x |-> 0, y |-> 0]] @@ f
Set(k) == f' = [f EXCEPT ![k].n = 2]
Deep(k) == f' = [f EXCEPT ![k].deep.x = 1]
Zero(k) == f' = [f EXCEPT ![k].n = 0]
Look(k) == UNCHANGED f
Next == \E k \in {"a", "b"} : Drop(k) \/ Add(k) \/ Set(k) \/ Deep(k) \/ Zero(k) \/ Look(k))");
  std::string rules = "\\/ event.op = \"y\" /\\ Look(event.k) /\\ f[event.k].deep.y = 9\n";
  rules += "\\/ event.op = \"n\" /\\ Look(event.k) /\\ f[event.k].n = 9\n";
  rules += "\\/ event.op = \"add9\" /\\ Add(event.k) /\\ f'[event.k].n = 9\n";
  rules += "\\/ event.op = \"zero9\" /\\ Zero(event.k) /\\ f'[event.k].n = 9\n";
  for (const std::string action : {"Drop", "Add", "Set", "Deep"})
    rules.append("\\/ event.op = \"").append(action).append("\" /\\ ").append(action).append("(event.k)\n");
  EXPECT_FALSE(Json(rules, "op=Drop k=b\nop=n k=a\n")["written_by"].contains("f.a.n"));
  EXPECT_FALSE(Json(rules, "op=Set k=a\nop=Drop k=a\nop=add9 k=a\n")["written_by"].contains("f.a.n"));
  EXPECT_FALSE(Json(rules, "op=Set k=a\nop=zero9 k=a\n")["written_by"].contains("f.a.n"));
  EXPECT_EQ(Json(rules, "op=Set k=a\nop=Drop k=a\nop=Add k=a\nop=n k=a\n")["written_by"]["f.a.n"]["index"], 3);
  EXPECT_FALSE(Json(rules, "op=Deep k=a\nop=y k=a\n")["written_by"].contains("f.a.deep.y"));
}

TEST_F(MappedReasons, AFirstStateThatBreaksAnInvariantShowsItsValues) {
  Spec("VARIABLE level\nInit == level = 0\nNext == level' = level + 2\nTyped == level \\in 0..99\nSmall == level < 10");
  Write("spec/S.cfg", "INIT Init\nNEXT Next\nINVARIANT Small\n");
  const auto shows_level = ContainsRegex("does not hold: Small(.*\n)*  > level < 10.*\n +level += 50\n");
  EXPECT_THAT(Text("Next\nLogInit == level = event.before", "before=50\n"), shows_level);
  EXPECT_THAT(CheckText(R"({"reads":{"level":50},"updates":{"level":52}})", {"--start", "Typed"}).out, shows_level);
  EXPECT_THAT(CheckText(R"({"reads":{"level":200},"updates":{"level":52}})", {"--start", "Typed"}).out,
              ContainsRegex("> level \\\\in 0..99.*\n +level += 200\n"));
}

TEST_F(MappedReasons, ALineWithoutAnActionIsTheActionThatChangesWhatItChanged) {
  Spec(kRows);
  const std::string shown = "(open = event.open /\\ \\A k \\in 1..12 : rows[k] = event.rows[k])'";
  const auto line = [](const std::string& open, const std::string& ninth) {
    return "{\"open\":" + open + ",\"rows\":[0,0,0,0,0,0,0,0," + ninth + ",0,0,0]}\n";
  };
  for (const std::string step : {"Next", "((\\E k \\in 1..12 : Bump(k)) \\/ Close)"}) {
    for (const std::string& facts : {shown, std::string("open' = event.open /\\ rows' = event.rows")}) {
      const std::string rule = std::string(step).append(" /\\ ").append(facts);
      EXPECT_THAT(Text(rule, line("false", "0")), HasSubstr("> rows[1] > 0")) << rule;
      EXPECT_EQ(Json(rule, line("true", "-4"))["args"]["k"], 9) << rule;
    }
  }
  Spec(
      "VARIABLES a, b\nInit == a = 0 /\\ b = 0\nA == a' = 1 /\\ b' = b\nB == a > 0 /\\ b' = 1 /\\ a' = a\nNext == A "
      "\\/ B");
  EXPECT_THAT(Text("Next /\\ (a = event.a /\\ b = event.b)'", "a=0 b=7\n"),
              AllOf(Mentions("B is nearest"), HasSubstr("> a > 0")));
}

TEST_F(MappedReasons, ABranchThatNextNeverTakesIsNotBlamed) {
  Spec(R"(VARIABLES served, asked
Init == served = 0 /\ asked = 0
Serve(p) == served' = served + 1 /\ UNCHANGED asked
Ask(p) == asked < 1 /\ asked' = asked + 1 /\ UNCHANGED served
Next == Serve(0) \/ \E p \in {1, 2} : Ask(p))");
  for (const std::string rule :
       {"(Serve(event.p) \\/ Ask(event.p)) /\\ asked + 0 = event.before",
        "Serve(event.p) \\/ (Ask(event.p) /\\ asked + 0 = event.before)", "Serve(event.p) \\/ Ask(event.p)"}) {
    EXPECT_THAT(Text(rule, "p=1 before=0\np=2 before=5\n"), HasSubstr("the event claims   Ask(p = 2)")) << rule;
  }
}

TEST_F(MappedReasons, ALineOfSeveralRecordsIsQuotedByItsRecord) {
  Spec(kStack);
  EXPECT_THAT(Text("Push(event.v)", R"([{"v":1},{"v":0,"s":"}\""},{"v":2}])"), HasSubstr(R"({"v":0,"s":"}\""})"
                                                                                         "\n"));
}

// Records what had been written at each flush.
class FlushLog : public std::stringbuf {
 public:
  std::vector<std::string> flushed;

 protected:
  int sync() override {
    flushed.push_back(str());
    return 0;
  }
};

TEST_F(MappedReasons, TheVerdictPrecedesTheSearchForRepairs) {
  const std::string trace = Write("trace", R"({"action":"IncX","updates":{"x":2}})");
  const std::string spec = Path("spec/S.tla");
  const std::vector<const char*> args = {"check", trace.c_str(), "--spec", spec.c_str()};
  FlushLog log;
  std::ostream out(&log);
  std::ostringstream err;
  ASSERT_EQ(RunCheck(static_cast<int>(args.size()), args.data(), out, err), 1);
  EXPECT_THAT(log.flushed.at(0),
              AllOf(HasSubstr("violated at event 1"), HasSubstr("FALSE"), Not(HasSubstr("accepted"))));
  EXPECT_THAT(log.str(), StartsWith(log.flushed.at(0) + "  accepted if it showed x = 1"));
}

TEST_F(MappedReasons, RepairsEndAlthoughOneStepHasEndlessPaths) {
  Spec(R"(VARIABLE shelf
Sides == {"l", "r"}
Init == shelf = [p \in Sides |-> <<>>]
RECURSIVE Fits(_, _), After(_, _)
Do(s, op) == IF op[1] = "add" THEN [s EXCEPT ![op[2]] = Append(@, op[3])] ELSE s
After(s, ops) == IF Len(ops) = 0 THEN s ELSE After(Do(s, Head(ops)), Tail(ops))
Fits(s, ops) == Len(ops) = 0 \/ ((ops[1][1] = "see" => s[ops[1][2]] = ops[1][3]) /\ Fits(Do(s, ops[1]), Tail(ops)))
Batch(ops) == Fits(shelf, ops) /\ shelf' = After(shelf, ops)
Next == \E ops \in Seq(({"add"} \X Sides \X Nat) \cup ({"see"} \X Sides \X Seq(Nat))) : Batch(ops))");
  EXPECT_TRUE(Exits(CheckText(R"({"action":"Batch","args":{"ops":[["see","l",[1]]]}})"), 1, "asked at most 500 times"));
}

}  // namespace
}  // namespace kelpie::cli::mapped_reasons_test
