// Expressions with TLC's recorded answers: each value must equal ours, each error must be one.
#include <algorithm>
#include <fstream>
#include <map>
#include <set>

#include "expression_fixture.h"
#include "tests/support/places.h"
#include "tla/resolve/builtins.h"

namespace kelpie::eval::expression_test {
namespace {

struct Row {
  std::string expression;
  std::string result;
  std::string value;
  std::string ours;  // where it is another one on purpose: our value, or `error`
};

std::vector<Row> ReadRows(const std::string& name) {
  std::ifstream in(std::string(kSourceDir) + "/tests/testdata/" + name);
  std::vector<Row> rows;
  std::string line;
  std::getline(in, line);
  while (std::getline(in, line)) {
    std::vector<std::string> cells(4);
    std::size_t begin = 0;
    for (std::string& cell : cells) {
      const std::size_t end = std::min(line.find('\t', begin), line.size());
      cell = line.substr(begin, end - begin);
      begin = std::min(end + 1, line.size());
    }
    rows.push_back({cells[0], cells[1], cells[2], cells[3]});
  }
  return rows;
}

// What a table says that files hold: `\n`, `\r`, `\t`, `\\` and `\xHH` for bytes.
std::string Unescaped(const std::string& text) {
  std::string bytes;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '\\') {
      bytes += text[i];
      continue;
    }
    const char escape = text[++i];
    if (escape == 'x') {
      bytes += static_cast<char>(std::stoi(text.substr(i + 1, 2), nullptr, 16));
      i += 2;
    } else {
      bytes += escape == 'n' ? '\n' : escape == 'r' ? '\r' : escape == 't' ? '\t' : escape;
    }
  }
  return bytes;
}

// A world of files alone.
class Files : public Outside {
 public:
  std::map<std::string, std::string> texts;
  Variables Environment() override { return {}; }
  std::optional<std::string> Read(const std::string& path, Refusal&) override {
    ++read_count[path];
    return texts.contains(path) ? std::optional(texts.at(path)) : std::nullopt;
  }
  void Write(const std::string& path, const std::string& text, bool is_appended, Refusal&) override {
    texts[path] = is_appended ? texts[path] + text : text;
  }
  ProgramResult Run(const std::vector<std::string>&, const Variables&, Refusal&) override { return {}; }
  std::map<std::string, int> read_count;
};

class Expressions : public ExpressionTest {
 protected:
  void Compare(const std::string& table);
  void CompareOurs(const Row& row, const Answer& answer);
  std::shared_ptr<Files> files_ = std::make_shared<Files>();
};

void Expressions::CompareOurs(const Row& row, const Answer& answer) {
  if (row.ours == "error") {
    EXPECT_FALSE(answer.value) << row.expression << "\n  ours: " << ToString(*answer.value);
    return;
  }
  if (row.ours == "kept") {  // what TLA+ has no value for: json_test
    EXPECT_TRUE(answer.value) << row.expression << "\n" << answer.error;
    return;
  }
  const Answer expected = Evaluate(row.ours);
  ASSERT_TRUE(expected.value && answer.value) << row.expression << "\n" << answer.error;
  EXPECT_TRUE(Same(*answer.value, *expected.value)) << row.expression << "\n  ours: " << ToString(*answer.value);
}

void Expressions::Compare(const std::string& table) {
  std::size_t compared = 0;
  for (const Row& row : ReadRows(table)) {
    if (row.result == "lazy") continue;
    if (row.result == "extends") {  // the module of the rows below
      modules_ = ", " + row.expression;
      continue;
    }
    if (row.result == "file") {
      files_->texts[row.expression] = Unescaped(row.value);
      continue;
    }
    const Answer answer = Evaluate(row.expression);
    ++compared;
    if (!row.ours.empty()) {
      CompareOurs(row, answer);
      continue;
    }
    if (row.result == "ok") {
      const Answer expected = Evaluate(row.value);
      ASSERT_TRUE(expected.value) << row.value << " " << expected.error;
      if (!answer.value) {
        ADD_FAILURE() << row.expression << "\n  TLC: " << row.value << "\n  ours: " << answer.error;
      } else {
        EXPECT_TRUE(Same(*answer.value, *expected.value))
            << row.expression << "\n  TLC: " << row.value << "\n  ours: " << ToString(*answer.value);
      }
    } else if (answer.value) {
      ADD_FAILURE() << row.expression << "\n  TLC: error " << row.value << "\n  ours: " << ToString(*answer.value);
    } else {
      EXPECT_EQ(row.value == "parse", answer.error.rfind("parse", 0) == 0) << row.expression << "\n" << answer.error;
    }
  }
  EXPECT_GT(compared, 30U);
}

TEST_F(Expressions, AgreeWithTlc) { Compare("expressions.tsv"); }

// Also what operators of the usual modules say to arguments that are none for them.
TEST_F(Expressions, OfListsThatAreNoSetsAgreeWithTlc) { Compare("expressions_lists.tsv"); }

TEST_F(Expressions, OfBagsAndTlcExtAgreeWithTlc) {
  modules_ = ", Bags, TLCExt";
  Compare("expressions_modules.tsv");
}

// The community modules, with the classes that TLC has for them.
TEST_F(Expressions, OfSetsAndFunctionsAgreeWithTlc) { Compare("expressions_sets.tsv"); }

TEST_F(Expressions, WithInfinitePartsAgreeWithTlc) { Compare("expressions_infinite.tsv"); }

TEST_F(Expressions, OfSequencesExtAgreeWithTlc) { Compare("expressions_sequences.tsv"); }

TEST_F(Expressions, OfNumbersAndRelationsAgreeWithTlc) { Compare("expressions_numbers.tsv"); }

TEST_F(Expressions, OfOrdersAgreeWithTlc) { Compare("expressions_orders.tsv"); }

TEST_F(Expressions, OfGraphsAgreeWithTlc) { Compare("expressions_graphs.tsv"); }

TEST_F(Expressions, OfFilesPicturesAndClocksAgreeWithTlc) {
  class Nothing : public Outside {
    Variables Environment() override { return {{"PATH", "/bin"}}; }
    std::optional<std::string> Read(const std::string&, Refusal&) override { return std::nullopt; }
    void Write(const std::string&, const std::string&, bool, Refusal& refusal) override { refusal.message = "no"; }
    ProgramResult Run(const std::vector<std::string>&, const Variables&, Refusal&) override { return {}; }
  };
  options_.outside = std::make_shared<Nothing>();
  Compare("expressions_io.tsv");
}

TEST_F(Expressions, OfJsonAgreeWithTlc) {
  options_.outside = files_;
  Compare("expressions_json.tsv");
}

// A file is read once, however many expressions ask for it, until it is written.
TEST_F(Expressions, FilesAreReadOnce) {
  modules_ = ", Json";
  options_.outside = files_;
  files_->texts["f"] = "1\n2\n";
  const Answer answer =
      Evaluate("\\A i \\in 1..5 : ndJsonDeserialize(IF i > 0 THEN \"f\" ELSE \"g\")[(i % 2) + 1] > 0");
  ASSERT_TRUE(answer.value) << answer.error;
  EXPECT_EQ(files_->read_count["f"], 1);
  EXPECT_EQ(
      Evaluate("[i \\in 1..3 |-> ndJsonSerialize(\"f\", <<i>>) /\\ ndJsonDeserialize(IF i > 0 THEN \"f\" ELSE \"g\") "
               "= <<i>>] = <<TRUE, TRUE, TRUE>>")
          .value->as_bool(),
      true);
  EXPECT_EQ(files_->read_count["f"], 4);
  files_->texts["g"] = "{\"a\": 1,\n \"b\": 0.5 5}";
  EXPECT_EQ(Evaluate("JsonDeserialize(\"g\")").error.rfind("bad-file: g:2:", 0), 0U);
  EXPECT_EQ(Evaluate("JsonDeserialize(\"h\")").error, "bad-file: JsonDeserialize: there is no file `h`");
}

// The numbers of Reals are no values; its operators work where the result is an integer.
TEST_F(Expressions, OfRealsAreIntegers) {
  modules_ = "";
  const auto evaluate = [this](const std::string& expression) {
    modules_ = ", Reals";
    return Evaluate(expression);
  };
  EXPECT_TRUE(Same(*evaluate("6 / 3").value, Value::Int(2)));
  EXPECT_TRUE(Same(*evaluate("-6 / 3").value, Value::Int(-2)));
  EXPECT_TRUE(Same(*evaluate("{-1, 5} \\subseteq Real").value, Value::Bool(true)));
  EXPECT_EQ(evaluate("5 / 3").error.rfind("arithmetic", 0), 0U);
  EXPECT_EQ(evaluate("5 / 0").error.rfind("arithmetic", 0), 0U);
  EXPECT_EQ(evaluate("Infinity").error.rfind("unsupported", 0), 0U);
  EXPECT_EQ(evaluate("\\E x \\in Real : x > 3").error.rfind("not-enumerable", 0), 0U);
}

// The DOMAIN of a rule over a tuple and a variable has pairs whose first part is the tuple.
TEST_F(Expressions, RecursiveFunctionsOverTuplesHaveADomain) {
  const Answer answer =
      Evaluate("(LET d[<<a, b>> \\in {<<1, 2>>}, c \\in {3}] == a + b + c IN d) = [p \\in {<<<<1, 2>>, 3>>} |-> 6]");
  ASSERT_TRUE(answer.value) << answer.error;
  EXPECT_TRUE(answer.value->as_bool());
}

// More values of one recursive function than are remembered at a time.
TEST_F(Expressions, RecursiveFunctionsForgetValues) {
  const Answer answer =
      Evaluate("LET d[n \\in Nat] == IF n % 1000 = 0 THEN n ELSE d[n - 1] IN Cardinality({d[n] : n \\in 0..249999})");
  ASSERT_TRUE(answer.value) << answer.error;
  EXPECT_TRUE(Same(*answer.value, Value::Int(250)));
}

// RECURSIVE F(_, _, _) with an operator among the parameters, passed on by F itself; TLC's answers.
TEST_F(Expressions, RecursiveOperatorsTakeOperators) {
  const std::string fold =
      "LET RECURSIVE Fold(_, _, _) Fold(Op(_, _), base, q) == IF q = <<>> THEN base ELSE Op(Head(q), Fold(Op, base, "
      "Tail(q))) IN ";
  EXPECT_TRUE(Same(*Evaluate(fold + "Fold(LAMBDA a, b : a + b, 0, <<1, 2, 3>>)").value, Value::Int(6)));
  EXPECT_TRUE(
      Same(*Evaluate(fold + "LET c == 10 IN Fold(LAMBDA a, b : a + b + c, 0, <<1, 2>>) + Fold(-, 0, <<5, 3>>)").value,
           Value::Int(25)));
}

// By their definitions. Real functions are no values, so that no equation is integrated.
TEST_F(Expressions, OfClosuresAndEquations) {
  modules_ = ", TransitiveClosure, DifferentialEquations";
  const Answer closure =
      Evaluate("Warshall({<<1, 2>>, <<2, 3>>, <<4, 4>>}) = {<<1, 2>>, <<1, 3>>, <<2, 3>>, <<4, 4>>}");
  ASSERT_TRUE(closure.value) << closure.error;
  EXPECT_TRUE(closure.value->as_bool());
  EXPECT_FALSE(Evaluate("Warshall({1})").value);
  EXPECT_EQ(Evaluate("Integrate([p \\in {<<0, 0>>} |-> 0], 0, 1, <<0>>)").error.rfind("not-enumerable", 0), 0U);
}

// TLC has integers of 32 bits, so these values follow from the definitions of the operators.
TEST_F(Expressions, AtTheEndsOf64BitsDoNotOverflow) {
  modules_ = ", SequencesExt, NaturalsInduction";
  const std::string let =
      "LET max == 9223372036854775807 min == -max - 1 "
      "Counts(f, a, b) == FiniteNatInductiveDefConclusion(f, 1, LAMBDA v, n : v + 1, a, b) IN ";
  for (const char* truth : {"SeqMod(max - 1, max) = max - 1", "Counts(max :> 1, max, max)",
                            "Counts((max - 1) :> 1 @@ max :> 2, max - 1, max)",
                            "~Counts((max - 1) :> 1 @@ max :> 3, max - 1, max)", "Counts(<<>>, max, min)"}) {
    const Answer answer = Evaluate(let + truth);
    ASSERT_TRUE(answer.value) << truth << "\n" << answer.error;
    EXPECT_TRUE(answer.value->as_bool()) << truth;
  }
  EXPECT_EQ(Evaluate(let + "Counts(<<>>, min, max)").error.rfind("max-set", 0), 0U);
}

TEST_F(Expressions, ModelValueIsNoMemberOfASetOfAnotherType) {
  modules_ = ", TLCExt";
  const std::string let = R"(LET a == TLCModelValue("A_x") b == TLCModelValue("B_y") IN )";
  EXPECT_FALSE(Evaluate(let + "a = b").value);
  const Answer answer = Evaluate(let + R"(\E s \in {{b}} : a \in s)");
  ASSERT_TRUE(answer.value) << answer.error;
  EXPECT_FALSE(answer.value->as_bool());
}

TEST_F(Expressions, AssertErrorComparesTheText) {
  modules_ = ", TLCExt";
  EXPECT_TRUE(Evaluate("AssertError(\"division by zero\", 1 \\div 0)").value->as_bool());
  EXPECT_FALSE(Evaluate("AssertError(\"division by zero\", 1 \\div 1)").value->as_bool());
  EXPECT_FALSE(Evaluate("AssertError(\"overflow\", 1 \\div 0)").value->as_bool());
}

// As specifications have it that are run by TLC, too.
TEST_F(Expressions, AssertErrorKnowsWhatTlcSaysOfAnArgument) {
  modules_ = ", TLCExt, Functions, SequencesExt";
  const auto errs = [this](const std::string& text, const std::string& expression) {
    return Evaluate("AssertError(\"" + text + "\", " + expression + ")").value->as_bool();
  };
  EXPECT_TRUE(errs("The argument of IsInjective should be a function, but instead it is:\\n{1}", "IsInjective({1})"));
  EXPECT_TRUE(
      errs("The second argument of FoldRight should be a sequence, but instead it is:\\n5", "FoldRight(+, 5, 1)"));
  EXPECT_FALSE(
      errs("The second argument of FoldRight should be a sequence, but instead it is:\\n6", "FoldRight(+, 5, 1)"));
  EXPECT_FALSE(errs("The second argument of FoldRight should be a set, but instead it is:\\n5", "FoldRight(+, 5, 1)"));
  EXPECT_TRUE(errs("The first argument of Assert evaluated to FALSE; the second argument was:\\n\\\"no\\\"",
                   "Assert(FALSE, \"no\")"));
}

// --- which operators the tables try

// Does the operator stand in the text as a word of its own?
bool HasOperator(const std::string& text, std::string_view name) {
  const auto is_word = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; };
  for (std::size_t at = text.find(name); at != std::string::npos; at = text.find(name, at + 1)) {
    const std::size_t end = at + name.size();
    const bool goes_on = is_word(name.back()) && end < text.size() && is_word(text[end]);
    if (!goes_on && !(is_word(name.front()) && at > 0 && is_word(text[at - 1]))) return true;
  }
  return false;
}

// What needs more than an expression: the tests that try it, good and bad.
const std::map<std::string_view, const char*> kTriedElsewhere = {
    {"AssertError", "model_checking/engine/expression_test.cpp"},
    {"Infinity", "model_checking/engine/expression_test.cpp"},
    {"Real", "model_checking/engine/expression_test.cpp"},
    {"Trace", "model_checking/running_test.cpp"},
    {"CounterExample", "model_checking/following_test.cpp"},
    {"ToTrace", "model_checking/following_test.cpp"},
    {"PickSuccessor", "model_checking/running_test.cpp"},
    {"TLCEvalDefinition", "model_checking/running_test.cpp"},
    {"JavaTime", "model_checking/running_test.cpp"},
    {"TLCDefer", "model_checking/running_test.cpp"},  // which errs with nothing
    {"TLCCache", "model_checking/running_test.cpp"},
    {"_TETrace", "model_checking/running_test.cpp"},
    {"_TEPosition", "model_checking/running_test.cpp"},
    {"Host", "model_checking/running_test.cpp"},
    {"Clock", "model_checking/running_test.cpp"},
    {"IOSerialize", "model_checking/engine/outside_test.cpp"},
    {"IODeserialize", "model_checking/engine/outside_test.cpp"},
    {"Serialize", "model_checking/engine/outside_test.cpp"},
    {"IOExec", "model_checking/engine/outside_test.cpp"},
    {"IOEnvExec", "model_checking/engine/outside_test.cpp"},
    {"IOExecTemplate", "model_checking/engine/outside_test.cpp"},
    {"IOEnvExecTemplate", "model_checking/engine/outside_test.cpp"},
    {"CSVWriteRecord", "model_checking/engine/outside_test.cpp"},
    {"CSVWrite", "model_checking/engine/outside_test.cpp"},
    {"NodesOfDirectedMultiGraph", "model_checking/engine/outside_test.cpp"},
    {"SVGSerialize", "model_checking/engine/outside_test.cpp"},
    {"Matches", "logs/kelpie_module_test.cpp"},
    {"Captures", "logs/kelpie_module_test.cpp"},
    {"LinePrefix", "logs/kelpie_module_test.cpp"},
    {"LineFile", "logs/kelpie_module_test.cpp"},
    {"LineNumber", "logs/kelpie_module_test.cpp"},
    {"LogLines", "logs/kelpie_module_test.cpp"},
    {"LogNull", "mappings/log_words_test.cpp"},
    {"LogWord", "mappings/log_words_test.cpp"},
    {"LogText", "mappings/log_words_test.cpp"},
    {"Repeat", "logs/kelpie_module_test.cpp"},
};

// They speak of all functions, or of all naturals, and have no value anywhere.
const std::set<std::string_view> kWithoutValue = {
    "NatInductiveDefHypothesis",
    "NatInductiveDefConclusion",
    "FiniteNatInductiveDefHypothesis",
    "WFDefOn",
    "OpDefinesFcn",
    "WFInductiveUnique",
};

TEST(OperatorRows, EachIsTriedWithAGoodAndABadArgument) {
  std::string good;
  std::string bad;
  for (const char* table :
       {"", "_lists", "_modules", "_sets", "_sequences", "_numbers", "_orders", "_graphs", "_io", "_json"}) {
    for (const Row& row : ReadRows("expressions" + std::string(table) + ".tsv")) {
      if (row.value == "parse" || row.result == "extends" || row.result == "file") continue;
      const bool is_error = row.ours.empty() ? row.result == "error" && row.value != "refused" : row.ours == "error";
      (is_error ? bad : good) += row.expression + "\n";
    }
  }
  for (const resolve::BuiltinInfo& info : resolve::AllBuiltins()) {
    if (info.module.empty()) continue;  // the language: naive evaluator, random expressions
    const std::string_view text = info.text == "-." ? "-" : info.text;
    if (const auto elsewhere = kTriedElsewhere.find(info.text); elsewhere != kTriedElsewhere.end()) {
      std::ifstream in(std::string(kSourceDir) + "/tests/" + elsewhere->second);
      const std::string source((std::istreambuf_iterator<char>(in)), std::istreambuf_iterator<char>());
      EXPECT_TRUE(HasOperator(source, info.text)) << info.text << " is not in " << elsewhere->second;
      continue;
    }
    EXPECT_EQ(HasOperator(good, text), !kWithoutValue.contains(text))
        << info.module << "!" << info.text << " has no row with a value";
    if (info.arity > 0) {
      EXPECT_TRUE(HasOperator(bad, text)) << info.module << "!" << info.text << " has no row with an error";
    }
  }
}

}  // namespace
}  // namespace kelpie::eval::expression_test
