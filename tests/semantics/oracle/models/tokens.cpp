#include "tests/semantics/oracle/models/tokens.h"

#include <algorithm>
#include <cctype>
#include <set>
#include <string_view>

namespace kelpie::oracle {

namespace {

bool IsWordCharacter(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }

std::size_t CommentLength(std::string_view rest) {
  if (rest.starts_with("\\*")) return std::min(rest.find('\n'), rest.size());
  if (!rest.starts_with("(*")) return 0;
  std::size_t length = 2;
  for (int depth = 1; depth > 0 && length < rest.size();) {
    const std::string_view pair = rest.substr(length, 2);
    const int change = pair == "(*" ? 1 : (pair == "*)" ? -1 : 0);
    depth += change;
    length += change == 0 ? 1 : 2;
  }
  return length;
}

std::size_t TokenLength(std::string_view rest) {
  std::size_t length = 1;
  if (rest[0] == '"') {
    while (length < rest.size() && rest[length] != '"') length += rest[length] == '\\' ? 2 : 1;
    return std::min(length + 1, rest.size());
  }
  if (rest.starts_with("----") || rest.starts_with("===="))
    return std::min(rest.find_first_not_of(rest[0]), rest.size());
  if (rest.starts_with("WF_") || rest.starts_with("SF_")) return 3;
  if (rest[0] != '_' && (IsWordCharacter(rest[0]) || rest[0] == '\\')) {
    while (length < rest.size() && IsWordCharacter(rest[length])) ++length;
    if (length > 1) return length;
  }
  for (const std::string_view symbol :
       {"<=>", "/\\", "\\/", "==", "=>", "<<", ">>", "<-", "[]", "<>", "~>", ":>", "::", "..", "|->"}) {
    if (rest.starts_with(symbol)) return symbol.size();
  }
  return 1;
}

}  // namespace

std::vector<Token> Tokenize(const std::string& text) {
  static const std::set<std::string> opening = {"(", "[", "{", "<<"};
  static const std::set<std::string> closing = {")", "]", "}", ">>"};
  std::vector<Token> tokens;
  Token next;
  for (std::string_view rest = text; !rest.empty();) {
    std::size_t length = std::isspace(static_cast<unsigned char>(rest[0])) != 0 ? 1 : CommentLength(rest);
    if (length == 0) {
      length = TokenLength(rest);
      next.text = rest.substr(0, length);
      if (closing.contains(next.text)) --next.depth;
      tokens.push_back(next);
      if (opening.contains(next.text)) ++next.depth;
    }
    for (const char c : rest.substr(0, length)) {
      if (c == '\n') ++next.line;
      next.column = c == '\n' ? 0 : (c == '\t' ? next.column / 8 * 8 + 8 : next.column + 1);
    }
    rest.remove_prefix(length);
  }
  return tokens;
}

std::string Verbatim(Tokens tokens) {
  std::string text;
  std::size_t column = 0;
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    if (i == 0 || tokens[i].line != tokens[i - 1].line) {
      text += '\n';
      column = 0;
    }
    text.append(tokens[i].column - column, ' ').append(tokens[i].text);
    column = tokens[i].column + tokens[i].text.size();
  }
  return text + "\n";
}

bool IsWord(const Token& token) { return IsWordCharacter(token.text.front()) && token.text != "_"; }

}  // namespace kelpie::oracle
