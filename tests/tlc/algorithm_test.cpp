// The meaning of PlusCal's statements, and the algorithms that must be rejected.
#include "tests/tlc/tlc_fixture.h"

namespace kelpie::tlc::algorithm_test {
namespace {

class Algorithm : public TlcTest {
 protected:
  // The algorithm begins in line 3.
  VerbRun ExploreAlgorithm(const std::string& algorithm, const std::string& model = "", const std::string& more = "") {
    WriteModule("A", "EXTENDS Integers, Sequences, TLC\n(* --algorithm A " + algorithm + " *)\n" + more);
    Write("A.cfg", "SPECIFICATION Spec " + model);
    return Explore({"A.tla"});
  }

  void ExpectStates(int count, const std::string& algorithm, const std::string& invariant = "TRUE") {
    const VerbRun run = ExploreAlgorithm(algorithm, "INVARIANT Inv", "Inv == " + invariant);
    EXPECT_EQ(run.exit, 0) << algorithm << run.out << run.err;
    EXPECT_THAT(run.out, HasSubstr(" " + std::to_string(count) + " distinct")) << algorithm;
  }

  void ExpectError(const std::string& algorithm, const std::string& message) {
    const VerbRun run = ExploreAlgorithm(algorithm);
    EXPECT_EQ(run.exit, 3) << message;
    EXPECT_THAT(run.err, HasSubstr(message));
    EXPECT_THAT(run.err, testing::StartsWith("A.tla:3:"));
  }
};

TEST_F(Algorithm, AStepReadsItsOwnAssignments) {
  ExpectStates(2, "{ variables x = 1, y = 2, z; { a: x := y || y := x; z := [x |-> x].x = 2; assert z /\\ y = 1 } }");
  ExpectStates(2, "{ variable f=<<1, 2>>; { a: f[1] := f[2] || f[2] := @ + f[1]; assert f = <<2, 3>> } }");
  ExpectStates(2, "{ variable x = 0; define { Old == x } { a: x := 1; assert Old = 0 } }");
}

TEST_F(Algorithm, BothSyntaxesHaveTheSameStates) {
  ExpectStates(9, R"({ variable x = 0; {
    a: while (x < 3) if (x = 0) x := 1; else if (x = 1) x := 2 else { x := 3 };
    b: either with (i \in 1..3, j = 2 * i) x := j or skip or await FALSE } })");
  ExpectStates(9, R"(variable x = 0 begin
    a: while x < 3 do if x = 0 then x := 1 elsif x = 1 then x := 2 else x := 3 end if end while;
    b: either with i \in 1..3; j = 2 * i do x := j end with or skip or when FALSE end either end algorithm)");
}

TEST_F(Algorithm, BulletsStayAlignedWhenNamesGrowOrShrink) {
  ExpectStates(2, R"({ variable r;
    macro Set(a_long_name, e) { r := a_long_name = 1 /\ \/ /\ FALSE
                                                           /\ a_long_name = 1
                                                        \/ e }
    process (P \in {1}) variable v = 0; {
      a: v := 1;
         Set(1, v = v /\ /\ \/ v = 1
                            \/ v = 2
                         /\ v = 3);
         assert ~r } })");
}

TEST_F(Algorithm, MacroArgumentsAreExpressionsOrPlaces) {
  ExpectStates(2, R"({ variable f = [a |-> <<0>>];
    macro Twice(v, e) { v[1] := 2 * e } macro Outer(a, e) { Twice(a.a, e + 1) }
    { a: Outer(f, 1 + 1); assert f.a = <<6>> } })");
}

TEST_F(Algorithm, ProceduresRestoreTheirVariables) {
  ExpectStates(9, R"({ variable sum = 0;
    procedure Add(n = 7) variable twice = 2 * n; { p: if (n > 0) call Add(n - 1); q: sum := sum + twice; return }
    { a: call Add(2); b: assert sum = 6 /\ n = 7 } })");
  ExpectStates(6, R"({ procedure Down(n) { p: if (n > 0) { call Down(n - 1); return } else { call Last(); return } }
    procedure Last() { l: return }
    process (P = "p") { a: call Down(2); goto Done; b: assert FALSE } })",
               "Len(stack.p) <= 1");
}

TEST_F(Algorithm, ATailCallRestoresTheParametersOfAnOuterCall) {
  ExpectStates(7, R"({ procedure Flush() { f: return }
    procedure Walk(depth) { w: if (depth = 1) { call Flush(); return }; x: call Walk(1); y: assert depth = 0; return }
    { a: call Walk(0) } })");
  ExpectStates(8, R"({ procedure Flush() { f: return } procedure Again() { g: call Walk(1); return }
    procedure Walk(depth) { w: if (depth = 1) { call Flush(); return }; x: call Again(); y: assert depth = 0; return }
    { a: call Walk(0) } })");
}

TEST_F(Algorithm, NamesakesAreRenamed) {
  ExpectStates(8, R"({ process (P = 1) variable v = 1; { a: assert v = 1 }
    process (Q \in {2}) variable v \in {self}; { a: assert v = 2 }
    process (R = 3) variable v = 3; { a: assert v = 3 } })",
               R"(v_ = 1 /\ v_Q[2] = 2 /\ v = 3 /\ pc[2] \in {"a_Q", "Done"})");
}

TEST_F(Algorithm, LabelsAreAddedWhereTheyAreNeeded) {
  ExpectStates(3, "{ variable x = 0; { x := 1; with (i = 2) x := i } }", R"(x = 1 <=> pc = "Lbl_2")");
  ExpectStates(2, "{ process (P = 1) { skip } } PlusCal options (label, labelRoot L)", R"(pc[1] \in {"L1", "Done"})");
  ExpectStates(2, "{ variable x = 0; process (P \\in 1..2) { a: while (TRUE) x := 1 - x } }", "vars = <<x>>");
}

TEST_F(Algorithm, FairnessDecidesLiveness) {
  const auto passes = [&](const std::string& fair, const std::string& label, const std::string& options = "") {
    return ExploreAlgorithm("{ variable open = TRUE; fair process (Door = 1) { d: while (TRUE) open := ~open } " +
                                fair + " process (Guest \\in {2}) { " + label + " await open } } " + options,
                            "PROPERTY Passes", "Passes == <>(pc[2] = \"Done\")")
        .exit;
  };
  EXPECT_EQ(passes("fair", "g:"), 1);
  EXPECT_EQ(passes("fair", "g:+"), 0);
  EXPECT_EQ(passes("fair+", "g:"), 0);
  EXPECT_EQ(passes("fair+", "g:-"), 1);
  EXPECT_EQ(passes("", "g:+"), 1);
  EXPECT_EQ(passes("", "g:", "PlusCal options (-sf)"), 0);
  EXPECT_EQ(passes("fair+", "g:", "PlusCal options (nof)"), 1);
  EXPECT_EQ(ExploreAlgorithm("{ { skip } }", "PROPERTY Termination").exit, 1);
  EXPECT_EQ(ExploreAlgorithm("{ { skip } } PlusCal options (termination)", "PROPERTY Termination").exit, 0);
  EXPECT_THAT(ExploreAlgorithm("{ { skip } } PlusCal options (noDoneDisjunct)").out, HasSubstr("deadlock"));
}

TEST_F(Algorithm, AnEndlessProcessLeavesTheNameTerminationFree) {
  const VerbRun run = ExploreAlgorithm("{ process (P = 1) { p: while (TRUE) skip } fair process (Q = 2) { q: skip } }",
                                       "PROPERTY Termination", "Termination == <>(pc[2] = \"Done\")");
  EXPECT_EQ(run.exit, 0) << run.err;
  ExpectStates(2, "{ { a: while (TRUE) goto Done } }");
}

TEST_F(Algorithm, MistakesAreNamed) {
  for (const auto& [body, message] : std::vector<std::pair<std::string, std::string>>{
           {"skip; a: skip", "it is the first of its body"},
           {"a: skip; while (TRUE) skip", "it is a `while`"},
           {"a: goto a; skip", "it follows `call`"},
           {"a: if (TRUE) { b: skip }; skip", "the statement before it holds a label"},
           {"a: if (TRUE) x := 1; x := 2", "already assigned to `x`"},
           {"a: x := 1 || x := 2", "assigns to `x` twice"},
           {"a: with (i = 1) { b: skip }", "a label stands inside `with`"},
           {"a: skip; a: skip", "`a` is already in use"},
           {"a: goto b", "has no label `b`"},
           {"a: return", "outside a procedure"},
           {"a: y := 1", "`y` is no variable"},
           {"a: x := y", "`y` is not defined"},
           {"a: x := 1 = 2 = 3", "[precedence-conflict]"},
           {"a: x := 1 +", "[syntax]"},
           {"a: x = 1", "expected `:=`"},
           {"a: x := 1 b: skip", "found `b`, expected `;`"},
           {"a: x := (1; skip", "`(` is not closed"},
           {"a: call M(x)", "there is no procedure `M`"},
           {"a: M()", "`M` takes 1"},
           {"a: M(x + 1)", "assigns to this argument"},
           {"a: Again()", "calls itself"}}) {
    ExpectError("{ variable x; macro M(v) { v := 0 } macro Again() { Again() } { " + body + " } }", message);
  }
  ExpectError("{ { skip } } PlusCal options (fast)", "`fast` is no PlusCal option");
  ExpectError("begin skip end algorithm PlusCal options (wf, sf)", "exclude each other");
}

TEST_F(Algorithm, HasLimits) {
  ExpectError(std::string(5000, '{'), "deeper than 200");
  std::ostringstream calls;
  std::ostringstream arguments;
  for (int i = 1; i <= 40; ++i) {
    calls << " macro M" << i << "(e) { M" << i - 1 << "(e); M" << i - 1 << "(e) }";
    arguments << " macro M" << i << "(e) { M" << i - 1 << "(e + e) }";
  }
  const std::string first = "{ macro M0(e) { print e }";
  ExpectError(first + calls.str() + " { M40(1) } }", "expand to more than 1000000 tokens");
  ExpectError(first + arguments.str() + " { M40(" + std::string(500, '1') + ") } }", "the translation is too long");
}

}  // namespace
}  // namespace kelpie::tlc::algorithm_test
