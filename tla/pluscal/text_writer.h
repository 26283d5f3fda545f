// Writes TLA+ text, and records which part of the algorithm each piece comes from.
//
//   out.From(statement.span).Put("PrintT(").Put(expr, scope).Put(")");
//
// Invariant: no line of an expression begins left of the column where it is put, and its bulleted lists stay aligned.
#pragma once

#include <set>

#include "tla/pluscal/symbols.h"
#include "tla/source/origins.h"

namespace kelpie::pluscal {

using VariableSet = std::set<const Variable*>;

// What the names in an expression mean.
struct Scope {
  const Routine* routine = nullptr;
  const Routine* callee = nullptr;  // if set, the names are those of this procedure, which `routine` calls
  VariableSet assigned;             // earlier in the step, so they are read with a prime
  bool is_verbatim = false;         // names stay as they are
};

class TextWriter {
 public:
  // An aligned list of conjuncts or disjuncts.
  struct List {
    std::string_view bullet;
    std::uint32_t column = 0;
    bool is_empty = true;
  };

  explicit TextWriter(const Symbols& symbols) : symbols_(symbols) {}

  // Sets the origin of the strings that follow.
  TextWriter& From(const tla::Span& origin);
  // Requires: no line break. Throws a Rejection beyond kTranslationBytesMax.
  TextWriter& Put(std::string_view text);
  TextWriter& Put(const Expr& expr, const Scope& scope);
  // As the right side of `=`: in parentheses if it needs them. An empty expression is defaultInitValue.
  TextWriter& PutOperand(const Expr& expr, const Scope& scope);
  // `x`, `x'` or `x[self]`.
  TextWriter& PutValueOf(const Variable& variable, const Scope& scope);
  // `self`, or the identity of a single process.
  TextWriter& PutSelf(const Routine* routine);
  // With commas, on as many lines as they need.
  TextWriter& PutNames(const VariableSet& variables, bool cites_declarations = false);
  TextWriter& NewLine(std::uint32_t column = 1);

  [[nodiscard]] List BeginList(std::string_view bullet = "/\\ ") const { return {bullet, column_}; }
  TextWriter& Item(List& list);

  [[nodiscard]] std::uint32_t column() const { return column_; }
  [[nodiscard]] const std::string& text() const { return text_; }
  [[nodiscard]] const std::vector<tla::Origins::Link>& links() const { return links_; }

 private:
  void PutToken(const Token& token, const Scope& scope);
  void PadTo(std::int64_t column);

  const Symbols& symbols_;
  std::string text_;
  std::vector<tla::Origins::Link> links_;
  tla::Span origin_;
  bool keeps_origin_ = false;  // tokens do not bring their own
  std::uint32_t line_ = 1;
  std::uint32_t column_ = 1;
};

}  // namespace kelpie::pluscal
