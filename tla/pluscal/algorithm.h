// The syntax tree of a PlusCal algorithm, which is the same for both syntaxes.
//
// Expressions stay lists of tokens: the TLA+ parser reads them in the translation. Tokens point into the module's text.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "tla/source/diagnostic.h"
#include "tla/syntax/token.h"

namespace kelpie::pluscal {

constexpr std::size_t kNestingMax = 200;           // of statements and macro calls
constexpr std::size_t kTokenCountMax = 1'000'000;  // also after the expansion of macros
constexpr std::size_t kNameCountMax = 5'000;       // variables, labels, procedures and processes
constexpr std::size_t kTranslationBytesMax = 8U << 20U;

struct Token;
using Expr = std::vector<Token>;

struct Token : syntax::Token {
  bool is_field = false;                 // a word that names no variable or parameter, such as `f` in `r.f`
  std::shared_ptr<const Expr> argument;  // what stands for this parameter of a macro

  [[nodiscard]] bool is_name() const { return kind == syntax::TokenKind::kIdentifier && !is_field && !argument; }
};

struct Name {
  std::string text;
  tla::Span span;
};

// `x = e` or `x \in e`: a variable, a parameter, a binding of `with`, or the head of a process.
struct Declaration {
  Name name;
  bool is_member = false;
  Expr value;  // empty: defaultInitValue
};

struct Assignment {
  Name variable;
  std::vector<Expr> selectors;  // written one behind the other, they give `[i].f`
  Expr value;
};

struct Statement;
using Block = std::vector<Statement>;

struct Statement {
  enum class Kind {
    kAssign,
    kIf,
    kWhile,
    kEither,
    kWith,
    kAwait,
    kPrint,
    kAssert,
    kSkip,
    kGoto,
    kCall,
    kReturn,
    kMacro
  };

  Kind kind = Kind::kSkip;
  tla::Span span;              // of the first token
  Name label;                  // empty: none
  char fairness = 0;           // '+' or '-' behind the label
  Name target;                 // of goto, call and a macro call
  std::vector<Expr> operands;  // the condition, or the arguments
  std::vector<Assignment> assignments;
  std::vector<Declaration> bindings;
  std::vector<Block> blocks;           // `if` has two, which may be empty
  std::vector<tla::Span> macro_calls;  // through which the statement came here, outermost first

  [[nodiscard]] bool has_label() const { return !label.text.empty(); }
  [[nodiscard]] bool is_jump() const { return kind == Kind::kGoto || kind == Kind::kCall || kind == Kind::kReturn; }
  [[nodiscard]] bool is_endless_loop() const {
    if (kind != Kind::kWhile) return false;
    const Expr& test = operands[0];
    return test.size() == (test[0].text == "(" ? 3U : 1U) && test[test.size() / 2].text == "TRUE";
  }
};

enum class Fairness { kNone, kWeak, kStrong };

// Whatever has a body.
struct Routine {
  enum class Kind { kMacro, kProcedure, kProcess, kProcessSet, kMain };

  Kind kind = Kind::kMain;
  Name name;
  Expr identity;  // of a process, or the set of them
  Fairness fairness = Fairness::kNone;
  std::vector<Declaration> parameters;
  std::vector<Declaration> variables;
  Block body;

  [[nodiscard]] bool is_procedure() const { return kind == Kind::kProcedure; }
  // This decides whether `pc` and Termination exist. As in other translations, extra parentheses around TRUE keep them.
  [[nodiscard]] bool is_one_endless_loop() const {
    return !is_procedure() && body.size() == 1 && body[0].is_endless_loop() && body[0].operands[0].size() == 1;
  }
};

struct Algorithm {
  Name name;
  bool is_fair = false;
  std::vector<Declaration> variables;
  Expr definitions;
  std::vector<Routine> macros;
  std::vector<Routine> routines;  // the procedures, and then the processes or the main body

  [[nodiscard]] bool has_processes() const { return routines.back().kind != Routine::Kind::kMain; }
};

// Calls `visit` for each statement at any depth, in the order of the text.
template <typename Statements, typename Visit>
void ForEachStatement(Statements& block, const Visit& visit) {
  for (auto& statement : block) {
    visit(statement);
    for (auto& inner : statement.blocks) ForEachStatement(inner, visit);
  }
}

// The first error of an algorithm. The stages throw it, and Translate reports it.
struct Rejection {
  tla::DiagnosticKind kind;
  tla::Span span;
  tla::DiagnosticDetail detail;
};

[[noreturn]] inline void Reject(const tla::Span& span, std::string situation, std::string rule) {
  throw Rejection{
      tla::DiagnosticKind::kBadAlgorithm, span, {.found = std::move(situation), .expected = std::move(rule)}};
}

}  // namespace kelpie::pluscal
