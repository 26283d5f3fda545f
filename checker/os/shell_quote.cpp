#include "checker/os/shell_quote.h"

#include <string_view>

#include "trace/value/printable.h"

namespace kelpie::os {

namespace {

// A word with control characters or bytes that are not UTF-8, in printable ASCII. Every POSIX shell has printf, while
// dash has no $'..'; that form is needed only for final line feeds, which a command substitution drops.
std::string QuoteWithPrintf(std::string_view word) {
  std::string line_feeds;
  for (; word.ends_with('\n'); word.remove_suffix(1)) line_feeds += "$'\\n'";
  std::string format;
  for (const char c : word) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_special =
        std::string_view("%\\'\"!").find(c) != std::string_view::npos || (c == '-' && format.empty());
    if (byte >= ' ' && byte <= '~' && !is_special) {
      format += c;
      continue;
    }
    format += '\\';
    for (const unsigned shift : {6U, 3U, 0U}) format += static_cast<char>('0' + ((byte >> shift) & 7U));
  }
  return "\"$(printf '" + format + "')\"" + line_feeds;
}

}  // namespace

std::string QuoteForShell(const std::string& word) {
  const bool is_plain =
      !word.empty() && !word.starts_with('=') &&  // zsh expands =name
      word.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./=,:+@%") ==
          std::string::npos;
  if (is_plain) return word;
  if (trace::PrintableLine(word) != word) return QuoteWithPrintf(word);
  std::string quoted = "'";
  for (const char c : word) quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return quoted + "'";
}

std::string QuotePathForShell(const std::string& path) {
  return QuoteForShell(path.starts_with('-') && path != "-" ? "./" + path : path);
}

}  // namespace kelpie::os
