#include "tla/syntax/model_lexer.h"

#include <algorithm>
#include <cctype>

#include "tla/syntax/token.h"
#include "tla/syntax/utf8.h"

namespace kelpie::syntax {

using tla::DiagnosticKind;
using tla::Span;

namespace {

bool IsWordCharacter(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '!'; }

// The longest spelling of an operator that a specification may define, at the beginning of a text; empty: none.
std::string_view SymbolAtBegin(std::string_view text) {
  if (text.starts_with("<-")) return {};
  constexpr std::size_t kSymbolSizeMax = 4;
  std::size_t size = std::min(kSymbolSizeMax, text.size());
  if (text.starts_with('\\')) {
    size = 1;
    while (size < text.size() && std::isalpha(static_cast<unsigned char>(text[size])) != 0) ++size;
  }
  for (; size > 0; --size) {
    const Operator* op = FindOperator(text.substr(0, size));
    if (op != nullptr && op->is_definable) return text.substr(0, size);
  }
  return {};
}

}  // namespace

Lexeme ModelLexer::Next() {
  SkipSpace();
  Lexeme lexeme{.span = at_};
  const std::size_t begin = offset_;
  if (offset_ == text_.size()) return lexeme;
  const char c = text_[offset_];
  const char next = offset_ + 1 < text_.size() ? text_[offset_ + 1] : '\0';
  if (c == '"') {
    lexeme.kind = ModelToken::kString;
    do Advance();
    while (offset_ < text_.size() && text_[offset_] != '"' && text_[offset_] != '\n' && text_[offset_] != '\r');
    if (offset_ < text_.size() && text_[offset_] == '"') {
      Advance();
    } else {
      diagnostics_.Add(DiagnosticKind::kUnterminatedString, lexeme.span);
    }
  } else if (IsWordCharacter(c) || (c == '-' && std::isdigit(static_cast<unsigned char>(next)) != 0)) {
    do Advance();
    while (offset_ < text_.size() && IsWordCharacter(text_[offset_]));
    const std::string_view word = text_.substr(begin, offset_ - begin);
    const bool is_number =
        word.find_first_not_of("0123456789", word.starts_with('-') ? 1 : 0) == std::string_view::npos;
    lexeme.kind = is_number ? ModelToken::kNumber : ModelToken::kWord;
  } else if (const std::string_view word = SymbolAtBegin(text_.substr(offset_)); !word.empty()) {
    while (offset_ < begin + word.size()) Advance();
    lexeme.kind = ModelToken::kWord;
  } else {
    const bool is_arrow = c == '<' && next == '-';
    lexeme.kind = is_arrow || std::string_view("={},[]()").find(c) != std::string_view::npos ? ModelToken::kSymbol
                                                                                             : ModelToken::kStray;
    Advance();
    if (is_arrow) Advance();
  }
  lexeme.text = text_.substr(begin, offset_ - begin);
  if (const Operator* op = FindOperator(lexeme.text); op != nullptr && lexeme.kind == ModelToken::kWord) {
    lexeme.text = op->text;
  }
  lexeme.span.end_line = at_.line;
  lexeme.span.end_column = at_.column;
  return lexeme;
}

void ModelLexer::Advance() {
  const char c = text_[offset_];
  const bool is_lone_cr = c == '\r' && (offset_ + 1 == text_.size() || text_[offset_ + 1] != '\n');
  offset_ += CodePointSize(c);
  if (c == '\n' || is_lone_cr) {
    ++at_.line;
    at_.column = 1;
  } else {
    ++at_.column;
  }
  at_.end_line = at_.line;
  at_.end_column = at_.column;
}

void ModelLexer::SkipSpace() {
  while (offset_ < text_.size()) {
    const std::string_view rest = text_.substr(offset_);
    if (rest.starts_with("\\*")) {
      while (offset_ < text_.size() && text_[offset_] != '\n' && text_[offset_] != '\r') Advance();
    } else if (rest.starts_with("(*")) {
      SkipComment();
    } else if (std::isspace(static_cast<unsigned char>(rest.front())) != 0 || rest.starts_with("\u00A0") ||
               rest.starts_with("\uFEFF")) {
      Advance();
    } else {
      return;
    }
  }
}

void ModelLexer::SkipComment() {
  Span open = at_;
  open.end_column += 2;
  std::size_t depth = 0;
  while (offset_ < text_.size()) {
    const std::string_view rest = text_.substr(offset_);
    const bool opens = rest.starts_with("(*");
    const bool closes = rest.starts_with("*)");
    Advance();
    if (opens || closes) Advance();
    if (opens) ++depth;
    if (closes && --depth == 0) return;
  }
  diagnostics_.Add(DiagnosticKind::kUnterminatedComment, open);
}

}  // namespace kelpie::syntax
