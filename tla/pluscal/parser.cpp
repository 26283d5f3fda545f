#include "tla/pluscal/parser.h"

#include <algorithm>
#include <set>

#include "tla/source/text.h"

namespace kelpie::pluscal {

namespace {

bool IsReserved(const Token& token) {
  static const std::set<std::string_view> kWords = {
      "assert", "await", "begin",    "call",      "define", "do",    "either",    "else",    "elsif",
      "end",    "goto",  "if",       "macro",     "or",     "print", "procedure", "process", "return",
      "skip",   "then",  "variable", "variables", "when",   "while", "with"};
  return !token.is_field && kWords.contains(token.text);
}

// Reads words, names and expressions.
class TokenReader {
 public:
  explicit TokenReader(const std::vector<Token>& tokens) : tokens_(tokens) {}

  [[nodiscard]] const Token& Peek(std::size_t ahead = 0) const {
    return tokens_[std::min(at_ + ahead, tokens_.size() - 1)];
  }
  [[nodiscard]] bool At(std::string_view symbol) const { return Peek().symbol() == symbol; }
  // Elsewhere `fair` is a name.
  [[nodiscard]] bool AtFair(std::string_view next) const {
    return At("fair") && Peek(Peek(1).text == "+" ? 2 : 1).text == next;
  }
  [[nodiscard]] bool AtProcess() const { return At("process") || AtFair("process"); }
  [[nodiscard]] bool AtName() const {
    return Peek().is_name() && !IsReserved(Peek()) && !AtProcess() && !AtFair("{") && !AtFair("begin");
  }

  bool Accept(std::string_view symbol) {
    if (!At(symbol)) return false;
    ++at_;
    return true;
  }

  void Expect(std::string_view symbol) {
    if (!Accept(symbol)) Fail(tla::Quoted(symbol));
  }

  [[noreturn]] void Fail(std::string expected) const {
    const std::string found = Peek().text.empty() ? "the end of the algorithm's comment" : tla::Quoted(Peek().text);
    throw Rejection{tla::DiagnosticKind::kSyntax, Peek().span, {.found = found, .expected = std::move(expected)}};
  }

  Name ReadName(const char* expected = "a name") {
    if (!AtName()) Fail(expected);
    const Token& token = tokens_[at_++];
    return {std::string(token.text), token.span};
  }

  Expr ReadExpr() {
    Expr expr;
    std::size_t open_quantifiers = 0;  // a comma before their colon ends nothing
    std::size_t open_lets = 0;         // in them, a definition follows an operand
    while (!AtEndOfExpr() && (open_quantifiers > 0 || !At(","))) {
      if (open_lets == 0 && !expr.empty() && (AtName() || At("{")) && syntax::EndsOperand(expr.back().kind) &&
          !expr.back().text.ends_with('_'))
        break;
      if (Peek().kind == syntax::TokenKind::kForAll || Peek().kind == syntax::TokenKind::kExists || At("CHOOSE"))
        ++open_quantifiers;
      if (At(":") && open_quantifiers > 0) --open_quantifiers;
      if (At("LET")) ++open_lets;
      if (At("IN") && open_lets > 0) --open_lets;
      ReadBalanced(expr);
    }
    if (expr.empty()) Fail("an expression");
    return expr;
  }

  Expr ReadSelectors() {
    Expr expr;
    while (At("[") || At(".") || Peek().is_field) ReadBalanced(expr);
    return expr;
  }

  Expr ReadDefinitions() {
    Expr expr;
    while (!At("") && !At(";") && !syntax::IsClosing(Peek().kind) && !(At("end") && Peek(1).text == "define"))
      ReadBalanced(expr);
    return expr;
  }

 private:
  [[nodiscard]] bool AtEndOfExpr() const {
    return At("") || At(";") || At("||") || At(":=") || syntax::IsClosing(Peek().kind) || IsReserved(Peek()) ||
           AtProcess();
  }

  // One token, or a pair of brackets with its content.
  void ReadBalanced(Expr& expr) {
    const Token& first = Peek();
    std::size_t depth = 0;
    do {
      if (At("") || At(";"))
        throw Rejection{tla::DiagnosticKind::kUnclosed,
                        first.span,
                        {.found = tla::Quoted(first.text), .expected = "its closing bracket"}};
      if (syntax::IsOpening(Peek().kind)) ++depth;
      if (syntax::IsClosing(Peek().kind)) --depth;
      expr.push_back(tokens_[at_++]);
    } while (depth > 0);
  }

  const std::vector<Token>& tokens_;
  std::size_t at_ = 0;
};

class AlgorithmParser {
 public:
  explicit AlgorithmParser(const std::vector<Token>& tokens) : in_(tokens) {}

  Algorithm Parse() {
    Algorithm algorithm;
    in_.Expect("--");
    algorithm.is_fair = in_.Accept("fair");
    in_.Expect("algorithm");
    algorithm.name = in_.ReadName("the name of the algorithm");
    has_braces_ = in_.Accept("{");
    algorithm.variables = ReadVariables();
    if (in_.Accept("define")) {
      if (has_braces_) in_.Expect("{");
      algorithm.definitions = in_.ReadDefinitions();
      ExpectEnd("define");
      in_.Accept(";");
    }
    while (in_.At("macro") || in_.At("procedure")) {
      const bool is_macro = in_.At("macro");
      (is_macro ? algorithm.macros : algorithm.routines).push_back(ReadCallable(is_macro));
    }
    if (in_.AtProcess()) {
      while (in_.AtProcess()) algorithm.routines.push_back(ReadProcess());
      ExpectEnd("algorithm");
    } else {
      if (in_.Accept("fair")) {
        algorithm.is_fair = true;
        in_.Accept("+");
      }
      algorithm.routines.push_back({.name = algorithm.name, .body = ReadBody("algorithm")});
      if (has_braces_) in_.Expect("}");
    }
    return algorithm;
  }

 private:
  using Kind = Statement::Kind;

  void ExpectEnd(std::string_view keyword) {
    if (has_braces_) return in_.Expect("}");
    if (!in_.Accept("end") || !in_.Accept(keyword)) in_.Fail("`end " + std::string(keyword) + "`");
  }

  Declaration ReadDeclaration(bool needs_value) {
    Declaration declaration{.name = in_.ReadName()};
    declaration.is_member = in_.Accept("\\in");
    if (declaration.is_member || in_.Accept("=")) {
      declaration.value = in_.ReadExpr();
    } else if (needs_value || in_.At(":=")) {
      in_.Fail("`=` or `\\in`");
    }
    return declaration;
  }

  std::vector<Declaration> ReadDeclarations(bool needs_value) {
    std::vector<Declaration> list;
    do {
      list.push_back(ReadDeclaration(needs_value));
      if (!in_.Accept(",")) in_.Accept(";");
    } while (in_.AtName());
    return list;
  }

  std::vector<Declaration> ReadVariables() {
    if (!in_.Accept("variable") && !in_.Accept("variables")) return {};
    return ReadDeclarations(false);
  }

  Routine ReadCallable(bool is_macro) {
    const std::string_view keyword = is_macro ? "macro" : "procedure";
    in_.Expect(keyword);
    Routine routine{.kind = is_macro ? Routine::Kind::kMacro : Routine::Kind::kProcedure, .name = in_.ReadName()};
    in_.Expect("(");
    while (!in_.Accept(")")) {
      if (!routine.parameters.empty() && !in_.Accept(",")) in_.Fail("`,` or `)`");
      routine.parameters.push_back(is_macro ? Declaration{.name = in_.ReadName()} : ReadDeclaration(false));
    }
    if (!is_macro) routine.variables = ReadVariables();
    routine.body = ReadBody(keyword);
    return routine;
  }

  Routine ReadProcess() {
    Routine process;
    if (in_.Accept("fair")) process.fairness = in_.Accept("+") ? Fairness::kStrong : Fairness::kWeak;
    in_.Expect("process");
    const bool is_enclosed = in_.Accept("(");
    Declaration head = ReadDeclaration(true);
    if (is_enclosed) in_.Expect(")");
    process.kind = head.is_member ? Routine::Kind::kProcessSet : Routine::Kind::kProcess;
    process.name = std::move(head.name);
    process.identity = std::move(head.value);
    process.variables = ReadVariables();
    process.body = ReadBody("process");
    return process;
  }

  Block ReadBody(std::string_view keyword) {
    in_.Expect(has_braces_ ? "{" : "begin");
    Block body = ReadSequence();
    ExpectEnd(keyword);
    in_.Accept(";");
    return body;
  }

  [[nodiscard]] bool AtEndOfSequence() const {
    return in_.At("") || in_.At("}") || in_.At("end") || in_.At("else") || in_.At("elsif") || in_.At("or");
  }

  Block ReadSequence() {
    Block block;
    do {
      ReadLabelled(block);
    } while (!AtEndOfSequence());
    return block;
  }

  Block ReadBranch() {
    if (!has_braces_) return ReadSequence();
    Block block;
    ReadLabelled(block);
    return block;
  }

  void Descend() {
    if (++depth_ > kNestingMax)
      throw Rejection{tla::DiagnosticKind::kNestingTooDeep, in_.Peek().span, {.expected = std::to_string(kNestingMax)}};
  }

  // Appends one statement, or those in a pair of braces, and reads the semicolon behind them.
  void ReadLabelled(Block& block) {
    Descend();
    Name label;
    char fairness = 0;
    if (in_.Peek(1).text == ":") {
      label = in_.ReadName("a label that is no keyword");
      in_.Expect(":");
      fairness = in_.Accept("+") ? '+' : in_.Accept("-") ? '-' : '\0';
    }
    const std::size_t first = block.size();
    const bool is_compound = has_braces_ && in_.Accept("{");
    if (is_compound) {
      for (Statement& statement : ReadSequence()) block.push_back(std::move(statement));
      in_.Expect("}");
    } else {
      block.push_back(ReadStatement());
    }
    const bool is_ended = is_compound || (has_braces_ && !block.back().blocks.empty());
    if (!in_.Accept(";") && !is_ended && !AtEndOfSequence()) in_.Fail("`;`");
    if (!label.text.empty()) {
      if (block[first].has_label()) Reject(label.span, "the statement has two labels", "remove one");
      block[first].label = std::move(label);
      block[first].fairness = fairness;
    }
    --depth_;
  }

  Statement ReadStatement() {
    Statement statement{.span = in_.Peek().span};
    const auto is = [&](std::string_view keyword, Kind kind) {
      statement.kind = kind;
      return in_.Accept(keyword);
    };
    if (is("skip", Kind::kSkip) || is("return", Kind::kReturn)) return statement;
    if (is("if", Kind::kIf)) {
      ReadIf(statement);
    } else if (is("while", Kind::kWhile)) {
      statement.operands.push_back(ReadCondition("do"));
      statement.blocks.push_back(ReadBranch());
      if (!has_braces_) ExpectEnd("while");
    } else if (is("either", Kind::kEither)) {
      do {
        statement.blocks.push_back(ReadBranch());
      } while (in_.Accept("or"));
      if (statement.blocks.size() == 1) in_.Fail("`or`");
      if (!has_braces_) ExpectEnd("either");
    } else if (is("with", Kind::kWith)) {
      ReadWith(statement);
    } else if (is("await", Kind::kAwait) || is("when", Kind::kAwait) || is("print", Kind::kPrint) ||
               is("assert", Kind::kAssert)) {
      statement.operands.push_back(in_.ReadExpr());
    } else if (is("goto", Kind::kGoto)) {
      statement.target = in_.Accept("\"Done\"") ? Name{"Done", statement.span} : in_.ReadName("a label");
    } else if (is("call", Kind::kCall)) {
      ReadCall(statement);
    } else if (in_.AtName() && in_.Peek(1).text == "(") {
      statement.kind = Kind::kMacro;
      ReadCall(statement);
    } else {
      statement.kind = Kind::kAssign;
      ReadAssignments(statement);
    }
    return statement;
  }

  Expr ReadCondition(std::string_view keyword) {
    if (has_braces_) in_.Expect("(");
    Expr condition = in_.ReadExpr();
    in_.Expect(has_braces_ ? ")" : keyword);
    return condition;
  }

  void ReadIf(Statement& statement) {
    statement.operands.push_back(ReadCondition("then"));
    const auto read_branch = [this] { return !has_braces_ && AtEndOfSequence() ? Block() : ReadBranch(); };
    statement.blocks.push_back(read_branch());
    Block& otherwise = statement.blocks.emplace_back();
    const tla::Span next = in_.Peek().span;
    if (!has_braces_ && in_.Accept("elsif")) {
      Descend();
      ReadIf(otherwise.emplace_back(Statement{.kind = Kind::kIf, .span = next}));
      --depth_;
      return;
    }
    if (in_.Accept("else")) otherwise = read_branch();
    if (!has_braces_) ExpectEnd("if");
  }

  void ReadWith(Statement& statement) {
    const bool is_enclosed = in_.Accept("(");
    if (has_braces_ && !is_enclosed) in_.Fail("`(`");
    statement.bindings = ReadDeclarations(true);
    if (is_enclosed) in_.Expect(")");
    if (!has_braces_) in_.Expect("do");
    statement.blocks.push_back(ReadBranch());
    if (!has_braces_) ExpectEnd("with");
  }

  void ReadCall(Statement& statement) {
    statement.target = in_.ReadName();
    in_.Expect("(");
    while (!in_.Accept(")")) {
      if (!statement.operands.empty() && !in_.Accept(",")) in_.Fail("`,` or `)`");
      statement.operands.push_back(in_.ReadExpr());
    }
  }

  void ReadAssignments(Statement& statement) {
    do {
      Assignment assignment{.variable = in_.ReadName("a statement")};
      if (Expr selectors = in_.ReadSelectors(); !selectors.empty())
        assignment.selectors.push_back(std::move(selectors));
      in_.Expect(":=");
      assignment.value = in_.ReadExpr();
      statement.assignments.push_back(std::move(assignment));
    } while (in_.Accept("||"));
  }

  TokenReader in_;
  bool has_braces_ = false;
  std::size_t depth_ = 0;
};

}  // namespace

Algorithm ParseAlgorithm(const std::vector<Token>& tokens) { return AlgorithmParser(tokens).Parse(); }

}  // namespace kelpie::pluscal
