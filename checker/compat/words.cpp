#include "checker/compat/words.h"

#include <algorithm>

namespace kelpie::pluscal {

namespace {

bool IsLetter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
bool IsNameCharacter(char c) { return IsLetter(c) || (c >= '0' && c <= '9') || c == '_'; }

std::size_t BlockCommentSize(std::string_view text) {
  std::size_t size = 2;
  for (std::size_t depth = 1; depth > 0 && size < text.size();) {
    const std::string_view pair = text.substr(size, 2);
    if (pair == "(*") ++depth;
    if (pair == "*)") --depth;
    size += pair == "(*" || pair == "*)" ? 2 : 1;
  }
  return size;
}

std::size_t WordSize(std::string_view text) {
  std::size_t size = 1;
  if (text[0] == '"') {
    while (size < text.size() && text[size] != '"') size += text[size] == '\\' ? 2 : 1;
    return std::min(size + 1, text.size());
  }
  for (const std::string_view pair : {":=", "||", "<<", ">>", "==", "/\\", "\\/"}) {
    if (text.starts_with(pair)) return 2;
  }
  if (text[0] != '\\' && !IsNameCharacter(text[0])) return 1;
  while (size < text.size() && (text[0] == '\\' ? IsLetter(text[size]) : IsNameCharacter(text[size]))) ++size;
  return size;
}

}  // namespace

std::vector<std::string_view> SplitWords(std::string_view text) {
  std::vector<std::string_view> words;
  while (!text.empty() && !text.starts_with("*)")) {
    std::size_t size = 1;
    if (text.starts_with("\\*")) {
      size = std::min(text.find_first_of("\r\n"), text.size());
    } else if (text.starts_with("(*")) {
      size = BlockCommentSize(text);
    } else if (static_cast<unsigned char>(text[0]) > ' ') {
      size = WordSize(text);
      words.push_back(text.substr(0, size));
    }
    text.remove_prefix(size);
  }
  return words;
}

bool IsAlphanumeric(std::string_view word) { return !word.empty() && IsNameCharacter(word[0]); }

}  // namespace kelpie::pluscal
