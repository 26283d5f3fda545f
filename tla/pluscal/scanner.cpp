#include "tla/pluscal/scanner.h"

#include <algorithm>

#include "tla/source/text.h"

namespace kelpie::pluscal {

namespace {

using syntax::TokenKind;

// Counts lines and columns as the TLA+ lexer does.
struct TextPosition {
  std::size_t offset = 0;
  std::uint32_t line = 1;
  std::uint32_t column = 1;
  std::uint32_t align_column = 1;

  void AdvanceTo(std::string_view text, std::size_t end) {
    for (; offset < end; ++offset) {
      const char c = text[offset];
      if (c == '\n' || (c == '\r' && text.substr(offset, 2) != "\r\n")) {
        ++line;
        column = align_column = 1;
      } else if (!tla::IsContinuation(c)) {
        ++column;
        align_column = c == '\t' ? (align_column + 7) / 8 * 8 + 1 : align_column + 1;
      }
    }
  }
};

std::size_t SkipBlank(std::string_view text, std::size_t at) {
  for (const std::string_view blank : {" ", "\n", "\t", "\r", "\f", "\u00A0", "\uFEFF"}) {
    if (text.substr(at).starts_with(blank)) return at + blank.size();
  }
  return SkipComment(text, at);
}

Token FirstToken(std::string_view text) {
  Token token;
  const auto take = [&](std::size_t size, TokenKind otherwise) {
    token.text = text.substr(0, size);
    const syntax::Spelling* spelling = syntax::FindSpelling(token.text);
    token.kind = spelling != nullptr ? spelling->kind : otherwise;
    token.op = spelling != nullptr ? spelling->op : nullptr;
    return token;
  };
  if (text.front() == '"') return take(SkipString(text, 0), TokenKind::kString);
  std::size_t size = 0;
  while (size < text.size() && IsWordCharacter(text[size])) ++size;
  if (size > 0)
    return take(size, text.find_first_not_of("0123456789") < size ? TokenKind::kIdentifier : TokenKind::kNumber);
  constexpr std::size_t kSymbolBytesMax = 12;
  // In `x=<<>>`, the longest symbol would be `=<`.
  for (size = text.starts_with("=<<") ? 1 : std::min(kSymbolBytesMax, text.size()); size > 1; --size) {
    if (syntax::FindSpelling(text.substr(0, size)) != nullptr) break;
  }
  while (size < text.size() && tla::IsContinuation(text[size])) ++size;
  return take(size, TokenKind::kSeparator);
}

void MarkFields(std::vector<Token>& tokens) {
  std::vector<TokenKind> open;
  for (std::size_t i = 1; i + 1 < tokens.size(); ++i) {
    Token& token = tokens[i];
    if (syntax::IsOpening(token.kind)) open.push_back(token.kind);
    if (syntax::IsClosing(token.kind) && !open.empty()) open.pop_back();
    if (!IsWordCharacter(token.text.front())) continue;
    const std::string_view before = tokens[i - 1].text;
    const bool begins_item = !open.empty() && open.back() == TokenKind::kBracket && (before == "[" || before == ",");
    token.is_field = before == "." || before == "!" ||
                     (begins_item && (tokens[i + 1].kind == TokenKind::kMapsTo || tokens[i + 1].text == ":"));
  }
}

}  // namespace

bool IsWordCharacter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

std::size_t SkipComment(std::string_view text, std::size_t at) {
  if (text.substr(at, 2) == "\\*") return std::min(text.find_first_of("\r\n", at), text.size());
  if (text.substr(at, 2) != "(*") return at;
  for (std::size_t depth = 0; at < text.size();) {
    const std::string_view pair = text.substr(at, 2);
    at += pair == "(*" || pair == "*)" ? 2U : 1U;
    if (pair == "(*") ++depth;
    if (pair == "*)" && --depth == 0) break;
  }
  return at;
}

std::size_t SkipString(std::string_view text, std::size_t at) {
  if (text[at] != '"') return at;
  bool is_escaped = false;
  for (++at; at < text.size() && text[at] != '\n' && text[at] != '\r'; ++at) {
    if (text[at] == '"' && !is_escaped) return at + 1;
    is_escaped = text[at] == '\\' && !is_escaped;
  }
  return at;
}

tla::Span SpanOfBytes(tla::FileId file, std::string_view text, std::size_t begin, std::size_t end) {
  TextPosition first;
  first.AdvanceTo(text, begin);
  TextPosition last = first;
  last.AdvanceTo(text, end);
  return {file, first.line, first.column, last.line, last.column};
}

std::vector<Token> Scan(tla::FileId file, std::string_view text, std::size_t begin, std::size_t end) {
  text = text.substr(0, end);
  std::vector<Token> tokens;
  TextPosition at;
  at.AdvanceTo(text, begin);
  while (at.offset < text.size()) {
    if (const std::size_t next = SkipBlank(text, at.offset); next > at.offset) {
      at.AdvanceTo(text, next);
      continue;
    }
    Token& token = tokens.emplace_back(FirstToken(text.substr(at.offset)));
    const TextPosition first = at;
    at.AdvanceTo(text, at.offset + token.text.size());
    token.align_column = first.align_column;
    token.span = {file, first.line, first.column, at.line, at.column};
    if (tokens.size() > kTokenCountMax)
      Reject(token.span, "the algorithm is too long", "it may have " + std::to_string(kTokenCountMax) + " tokens");
  }
  tokens.emplace_back().span = {file, at.line, at.column, at.line, at.column + 1};
  MarkFields(tokens);
  return tokens;
}

}  // namespace kelpie::pluscal
