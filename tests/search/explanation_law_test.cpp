// In the report of a generated violation, each value is the one that --eval gives its expression.
#include <gmock/gmock.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/search/search_fixture.h"
#include "tests/support/chance.h"
#include "tests/support/mentions.h"
#include "tests/support/seeds.h"

namespace kelpie::cli::explanation_law_test {
namespace {

using nlohmann::json;
using ::testing::HasSubstr;

// Each name is bound once, and each operator is applied once, so a part of the text has one meaning.
class FormulaWriter {
 public:
  explicit FormulaWriter(std::uint64_t seed) : rng_(seed) {}

  // In a form, %B is a Boolean, %N a number from 1 to 3, and %S a set of them. $ is a new name, which a lower-case
  // letter has in its scope.
  std::string Write(char type, int depth) {
    static const std::map<char, std::vector<std::string>> leaves = {{'B', {"(%N = %N)", "(%N < %N)", "(%N \\in %S)"}},
                                                                    {'N', {"x", "f[k]", "f[x]", "k", "2"}},
                                                                    {'S', {"s", "(1..x)", "{k, 3}"}}};
    static const std::map<char, std::vector<std::string>> forms = {
        {'B',
         {"(~%B)", "(%B /\\ %B)", "(%B \\/ %B)", "(%B => %B)", R"((\A $ \in %S : $ > 0 /\ %b))",
          R"((\E $ \in %S : $ > 0 /\ %b))", "(%N # %N)", "(%S \\in Halves(%S))", "(%B <=> %B)"}},
        {'N', {"f[%N]", "(4 - %N)", "[f EXCEPT ![%N] = %N][%N]"}},
        {'S', {"{$ \\in %S : %b}", "(%S \\cup {%N})", "{%n : $ \\in %S}"}}};
    if (type == 'N' && !scope_.empty() && rng_.Below(3) == 0) return scope_[rng_.Below(scope_.size())];
    if (depth > 0 && rng_.Below(2) == 0) return Wrap(type, depth - 1);
    const std::vector<std::string>& choices = (depth > 0 ? forms : leaves).at(type);
    return Fill(choices[rng_.Below(choices.size())], depth - 1);
  }

  // The text with a LET for each free name. `bound` has the values of the quantifiers' variables.
  [[nodiscard]] std::string Close(std::string text, std::map<std::string, std::string> bound) const {
    for (std::size_t i = meanings_.size(); i-- > 0;) {
      const auto has = [&](const std::string& part) { return text.find(part) != std::string::npos; };
      const auto& [word, meaning] = meanings_[i];
      bound.try_emplace(word, "1");  // a report that does not show the value claims that it makes no difference
      if (has(word) && !has(word + " ==") && !has(word + "  \\in"))
        text.insert(0, "LET " + word + " == " + (meaning.empty() ? bound[word] : meaning) + " IN ");
    }
    return "(LET k == 1 IN " + text + ")";
  }
  [[nodiscard]] const std::string& definitions() const { return definitions_; }

 private:
  std::string NewName(const std::string& meaning) {
    return meanings_.emplace_back("n" + std::to_string(meanings_.size()) + "_", meaning).first;
  }

  std::string WriteWith(const std::string& name, char type, int depth) {
    scope_.push_back(name);
    std::string text = Write(type, depth);
    scope_.pop_back();
    return text;
  }

  std::string Fill(const std::string& form, int depth) {
    const std::string name = form.find('$') != std::string::npos ? NewName("") : "";
    std::string text;
    for (std::size_t i = 0; i < form.size(); ++i) {
      if (form[i] != '%') {
        text += form[i] == '$' ? name + " " : std::string(1, form[i]);
      } else if (const char type = form[++i]; type >= 'a') {
        text += WriteWith(name, static_cast<char>(type - 'a' + 'A'), depth);
      } else {
        text += Write(type, depth);
      }
    }
    return text;
  }

  std::string Wrap(char type, int depth) {
    const std::string own = {'%', type};
    const std::uint64_t choice = rng_.Below(6);
    if (choice == 0) return Fill("(IF %B THEN " + own + " ELSE " + own + ")", depth);
    if (choice == 1) return Fill("(CASE %B -> " + own + " [] OTHER -> " + own + ")", depth);
    const std::string argument = Write(choice == 2 ? type : 'N', depth);
    const std::string name = NewName(argument);
    if (choice < 4)
      return "(LET " + name + " == " + argument + " IN " + (choice == 2 ? name : WriteWith(name, type, depth)) + ")";
    const std::string op = "Op" + std::to_string(meanings_.size());
    std::vector<std::string> outer = std::exchange(scope_, {});
    const std::string body = WriteWith(name, type, depth);
    scope_ = std::move(outer);
    if (rng_.Below(4) == 0) definitions_ += "RECURSIVE " + op + "(_, _)\n";
    definitions_ += op + "(k, " + name + ") == " + body + "\n";
    return op + "(k, " + argument + ")";
  }

  test::Choices rng_;
  std::vector<std::string> scope_;
  std::vector<std::pair<std::string, std::string>> meanings_;  // empty for the variable of a quantifier
  std::string definitions_;
};

std::string TlaText(const json& value) {
  if (value.is_primitive()) return value.is_boolean() ? (value.get<bool>() ? "TRUE" : "FALSE") : value.dump();
  std::string items;
  for (const json& item : value.is_array() ? value : value["#set"])
    items += (items.empty() ? "" : ", ") + TlaText(item);
  return value.is_array() ? "<<" + items + ">>" : "{" + items + "}";
}

class ExplanationLawTest : public SearchTest {
 protected:
  static constexpr const char* kTrace = R"({"action": "Set"}
{"action": "A", "args": {"k": 1}})";

  void SpecWith(const std::string& definitions, const std::string& guard, const std::string& condition = "TRUE") {
    Spec(R"(VARIABLES x, f, s
Init == x = 1 /\ f = <<1, 2, 3>> /\ s = {}
Set == x' = 2 /\ f' = <<3, 1, 2>> /\ s' = {1, 3}
Halves(c) == {t \in SUBSET c : 2 * Cardinality(t) > Cardinality(c)}
)" + definitions +
         "A(k) == " + guard + " /\\ UNCHANGED <<x, f, s>>\nNext == Set \\/ \\E k \\in 1..3 : " + condition +
         " /\\ A(k)");
  }
  std::string ReportOf(const std::string& definitions, const std::string& guard,
                       const std::string& condition = "TRUE") {
    SpecWith(definitions + "\n", guard, condition);
    return Squeezed(Text(kTrace).out);
  }
  static std::string Squeezed(std::string text) {
    text.erase(std::unique(text.begin(), text.end(), [](char a, char b) { return a == ' ' && b == ' '; }), text.end());
    return text;
  }
};

// One equation for each value in the conjuncts and their causes.
std::vector<std::string> ClaimsOf(const json& conjuncts, const FormulaWriter& writer, std::set<std::string>& roles) {
  std::vector<std::string> claims;
  std::map<std::string, std::string> bound;
  const auto add = [&](const json& formula) {
    // A name without a value is one that the formula does not depend on, so the claim must hold for any value.
    for (const auto& [text, value] : formula["bindings"].items()) bound[text] = value.is_null() ? "0" : TlaText(value);
    claims.push_back(writer.Close(formula["text"], bound) + " = " + TlaText(formula["value"]));
    for (const auto& [text, value] : formula["bindings"].items()) {
      if (!value.is_null()) claims.push_back(writer.Close(text, bound) + " = " + TlaText(value));
    }
  };
  for (const json& conjunct : conjuncts) {
    if (conjunct["value"].is_boolean()) add(conjunct);
    json causes = conjunct["causes"];
    causes.insert(causes.end(), conjunct["other_causes"].begin(), conjunct["other_causes"].end());
    for (const json& cause : causes) {
      roles.insert(cause["role"].get<std::string>());
      add(cause);
    }
  }
  return claims;
}

TEST_F(ExplanationLawTest, EachPrintedValueIsThatOfItsExpression) {
  test::Seeds seeds(1, 150);
  std::set<std::string> roles;
  for (const std::uint64_t seed : seeds) {
    FormulaWriter writer(seed);
    std::string formula = writer.Write('B', 3);
    // A condition of Next is explained as the formulas of a mapping are.
    const auto check = [&] {
      SpecWith(writer.definitions(), seed % 3 == 0 ? "TRUE" : formula, seed % 3 == 0 ? formula : "TRUE");
      return Result(kTrace, {"--repairs", "0"});
    };
    json result = check();
    if (result["verdict"] == "conforms") {
      formula.insert(0, "~");
      result = check();
    }
    SCOPED_TRACE(writer.definitions() + formula + "\n" + result["text"].get<std::string>());
    ASSERT_EQ(result["failed_at"], 2);
    const std::vector<std::string> claims = ClaimsOf(result["explanations"][0]["conjuncts"], writer, roles);
    ASSERT_FALSE(claims.empty());
    std::string all = "TRUE";
    for (const std::string& claim : claims) all += ", " + claim;
    const VerbRun truths =
        Text(kTrace, {"--at", "1", "--eval", "LET all == <<" + all + ">> IN {i \\in DOMAIN all : ~all[i]}"});
    ASSERT_THAT(truths.out, HasSubstr("\n  {}\n")) << truths.err << all;
  }
  if (!seeds.are_fixed()) return;
  EXPECT_EQ(roles, (std::set<std::string>{"case", "if", "operand", "premise", "reason"}));
}

TEST_F(ExplanationLawTest, EverySpellingOfAGuardLeadsToTheEventThatSetItsVariable) {
  const std::string operators = R"(At(j) == f[j]
Low(j) == f[j] < 3
High(j) == At(j) > 2
Holds(P(_), j) == P(j)
RECURSIVE Sum(_)
Sum(n) == IF n = 0 THEN 0 ELSE f[n] + Sum(n - 1))";
  for (const std::string guard :
       {"Low(k)", "~High(k)", "At(k) + 1 = 0", "(Low(k) \\/ k > 1)", "~(k = 1 /\\ High(k))", "(High(k) => FALSE)",
        "(LET v == At(k) IN v * v = 0)", "(IF High(k) THEN k = 2 ELSE TRUE)", "(CASE Low(k) -> TRUE [] OTHER -> FALSE)",
        "k = (IF Low(k) THEN 1 ELSE 2)", "Holds(Low, k)", "Holds(LAMBDA j : ~High(j), k)",
        "(\\E j \\in 1..3 : At(j) = 0)", "Cardinality({j \\in 1..3 : Low(j)}) = 3", "Sum(k) = 0",
        "(Low(k) <=> TRUE)"}) {
    EXPECT_THAT(ReportOf(operators, guard), HasSubstr("set by event 1 (t.jsonl:1), Set")) << guard;
    EXPECT_THAT(ReportOf(operators, "TRUE", guard), HasSubstr("set by event 1 (t.jsonl:1), Set")) << guard;
  }
}

TEST_F(ExplanationLawTest, ANameIsShownAgainWhereItHasAnotherValue) {
  const std::string report = ReportOf("Low(k) == f[k] < 2", "Low(f[k])");
  EXPECT_THAT(report, HasSubstr("f[k] = 3"));
  EXPECT_THAT(report, HasSubstr("f[k] = 2"));
}

TEST_F(ExplanationLawTest, ThePageGivesEachCauseItsOwnTruth) {
  SpecWith("High(j) == 3 = f[j]", "~High(k)", "TRUE");
  EXPECT_THAT(Text(kTrace, {"--html", Path("page.html")}).out, HasSubstr("violated"));
  std::ifstream file(Path("page.html"));
  const std::string page(std::istreambuf_iterator<char>(file), {});
  EXPECT_THAT(page, HasSubstr("needs <code>~High(k)</code>"));
  EXPECT_THAT(page, HasSubstr("3 = f[j]</code> is TRUE"));
}

TEST_F(ExplanationLawTest, AParameterUnderAPrimeIsShownWithIt) {
  EXPECT_THAT(ReportOf("Falls(v) == v' < v", "x' = 5 /\\ Falls(x)"),
              testing::AllOf(HasSubstr("v' = 5"), HasSubstr("v = 2")));
}

TEST_F(ExplanationLawTest, AWrongEffectShowsTheConditionThatChoseIt) {
  for (const std::string effect :
       {"IF Full THEN g' = <<1>> ELSE UNCHANGED g", "g' = [g EXCEPT ![1] = IF Full THEN 1 ELSE @]"}) {
    Spec("VARIABLES n, g\nInit == n = 1 /\\ g = <<0>>\nFull == n >= 2\nA == n' = (IF n = 7 THEN 0 ELSE n) /\\ " +
         effect + "\nNext == A");
    for (const std::string shown : {R"({"g": [1]})", R"([{"path": ["g", 1], "value": 1}])"}) {
      const std::string report = Squeezed(Text(R"({"action": "A", "updates": )" + shown + "}").out);
      EXPECT_THAT(report, HasSubstr("IF takes ELSE: Full FALSE S.tla:6\n because n >= 2 FALSE S.tla:5\n n = 1\n"));
      EXPECT_THAT(report, testing::Not(HasSubstr("ELSE: n = 7")));
    }
  }
}

TEST_F(ExplanationLawTest, AClaimOfSeveralActionsBlamesTheOneThatWouldGiveTheState) {
  Spec(R"(VARIABLES a, b
Init == a = 0 /\ b = 0
Load == a' = 1 /\ b' = b
Fire == a = 1 /\ b' = 1 /\ a' = a
Work == Load \/ Fire
Next == Work \/ (a' = 9 /\ b' = 9)
Spec == Init /\ [][Next]_<<a, b>>)");
  for (const char* model : {"INIT Init NEXT Next", "SPECIFICATION Spec"}) {
    Write("S.cfg", model);
    for (const std::string action : {"Next", "Work"}) {
      EXPECT_THAT(Text(R"({"action": ")" + action + R"(", "updates": {"a": 0, "b": 1}})").out,
                  Mentions("would be Fire", "enabled"))
          << model;
    }
  }
}

TEST_F(ExplanationLawTest, AConditionOfNextIsFoundThroughAReplacementOfTheModel) {
  Spec(R"(VARIABLE x
CONSTANT Steps(_)
Init == x = 0
A(k) == x' = k
Guarded(k) == x > k /\ A(k)
Next == \E k \in 1..2 : Steps(k))",
       "CONSTANT Steps <- Guarded");
  EXPECT_THAT(Squeezed(Text(R"({"action": "A", "args": [1]})").out), HasSubstr("> x > k FALSE"));
}

}  // namespace
}  // namespace kelpie::cli::explanation_law_test
