#include "tla/pluscal/text_writer.h"

#include <algorithm>

#include "tla/pluscal/macros.h"
#include "tla/source/text.h"

namespace kelpie::pluscal {

namespace {

bool BindsTighterThanEquality(const Expr& expr) {
  using enum syntax::TokenKind;
  const int equality = syntax::FindOperator("=")->high;
  std::size_t depth = 0;
  for (const Token& token : expr) {
    if (syntax::IsOpening(token.kind)) ++depth;
    const bool is_tight =
        token.op != nullptr ? token.op->low > equality : token.kind == kDot || syntax::EndsOperand(token.kind);
    if (depth == 0 && !is_tight) return false;
    if (syntax::IsClosing(token.kind)) --depth;
  }
  return true;
}

}  // namespace

TextWriter& TextWriter::From(const tla::Span& origin) {
  origin_ = origin;
  return *this;
}

TextWriter& TextWriter::Put(std::string_view text) {
  if (text.empty()) return *this;
  if (text_.size() > kTranslationBytesMax)
    Reject(origin_, "the translation is too long", "it may have " + std::to_string(kTranslationBytesMax) + " bytes");
  const std::uint32_t begin = column_;
  text_ += text;
  for (const char c : text) column_ += tla::IsContinuation(c) ? 0U : 1U;
  links_.push_back({{origin_.file, line_, begin, line_, column_}, origin_});
  return *this;
}

// A token moves right by what was added before it. A new line moves as far as the innermost bullet that it belongs to.
TextWriter& TextWriter::Put(const Expr& expr, const Scope& scope) {
  struct Anchor {
    std::int64_t column;
    std::int64_t shift;
  };
  std::int64_t leftmost = expr.front().align_column;
  for (const Token& token : expr) leftmost = std::min<std::int64_t>(leftmost, token.align_column);
  std::int64_t shift = column_ - leftmost;
  std::vector<Anchor> anchors = {{leftmost, shift}};
  std::uint32_t line = expr.front().span.line;
  for (const Token& token : expr) {
    const std::int64_t column = token.align_column;
    if (std::exchange(line, token.span.line) != token.span.line) {
      while (anchors.back().column > column) anchors.pop_back();
      shift = anchors.back().shift;
      NewLine();
    }
    PadTo(column + shift);
    if (token.symbol() == "/\\" || token.symbol() == "\\/") anchors.push_back({column, shift});
    PutToken(token, scope);
    const std::int64_t needed = column_ - (column + token.span.end_column - token.span.column);
    shift = line == expr.back().span.line ? needed : std::max(shift, needed);
  }
  return *this;
}

void TextWriter::PutToken(const Token& token, const Scope& scope) {
  const tla::Span outer = origin_;
  if (!keeps_origin_) origin_ = token.span;
  const Variable* variable =
      token.is_name() && !scope.is_verbatim
          ? symbols_.FindVariable(token.text, scope.callee != nullptr ? scope.callee : scope.routine)
          : nullptr;
  if (token.argument) {
    const bool is_bare = token.argument->size() == 1 || IsPath(*token.argument);
    Put(is_bare ? "" : "(").Put(*token.argument, scope).Put(is_bare ? "" : ")");
  } else if (variable != nullptr && variable->owner == nullptr) {  // `pc` and `stack` get no subscript
    Put(variable->name).Put(scope.assigned.contains(variable) ? "'" : "");
  } else if (variable != nullptr && scope.routine != nullptr) {
    PutValueOf(*variable, scope);
  } else {
    Put(token.text);
  }
  origin_ = outer;
}

TextWriter& TextWriter::PutOperand(const Expr& expr, const Scope& scope) {
  if (expr.empty()) return Put("defaultInitValue");
  return BindsTighterThanEquality(expr) ? Put(expr, scope) : Put("(").Put(expr, scope).Put(")");
}

TextWriter& TextWriter::PutValueOf(const Variable& variable, const Scope& scope) {
  Put(variable.name).Put(scope.assigned.contains(&variable) ? "'" : "");
  return variable.is_per_process ? Put("[").PutSelf(scope.routine).Put("]") : *this;
}

TextWriter& TextWriter::PutSelf(const Routine* routine) {
  if (routine == nullptr || routine->kind != Routine::Kind::kProcess) return Put("self");
  keeps_origin_ = true;
  Put(routine->identity, {.is_verbatim = true});
  keeps_origin_ = false;
  return *this;
}

TextWriter& TextWriter::PutNames(const VariableSet& variables, bool cites_declarations) {
  const std::uint32_t begin = column_;
  const std::uint32_t margin = std::max(78U, begin + 30);
  for (const Variable* variable : variables) {
    if (variable != *variables.begin()) column_ + variable->name.size() > margin ? Put(",").NewLine(begin) : Put(", ");
    if (cites_declarations && variable->declaration != nullptr) From(variable->declaration->name.span);
    Put(variable->name);
  }
  return *this;
}

TextWriter& TextWriter::NewLine(std::uint32_t column) {
  text_ += '\n';
  ++line_;
  column_ = 1;
  PadTo(column);
  return *this;
}

void TextWriter::PadTo(std::int64_t column) {
  for (; column_ < column; ++column_) text_ += ' ';
}

TextWriter& TextWriter::Item(List& list) {
  if (!std::exchange(list.is_empty, false)) NewLine(list.column);
  return Put(list.bullet);
}

}  // namespace kelpie::pluscal
