// Puts any text into Markdown as code, where nothing is markup, a link or a mention.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace kelpie::ci {

// More copies of `mark` than `text` has in a row, and at least `count_min`.
[[nodiscard]] inline std::string FenceFor(std::string_view text, char mark, std::size_t count_min) {
  std::size_t run = 0;
  for (const char c : text) {
    run = c == mark ? run + 1 : 0;
    count_min = std::max(count_min, run + 1);
  }
  std::string fence(count_min, mark);
  return fence;
}

// Requires: `line` has no line break.
[[nodiscard]] inline std::string CodeSpan(std::string line) {
  constexpr std::size_t kFenceMax = 32;  // parsers ignore much longer ones
  const std::string long_run(kFenceMax, '`');
  for (std::size_t at = 0; (at = line.find(long_run, at)) != std::string::npos;) line.insert(at + 1, " ");
  const std::string fence = FenceFor(line, '`', 1);
  const bool needs_space = fence.size() > 1 || line.empty() || line.front() == ' ';
  return needs_space ? fence + " " + line + " " + fence : fence + line + fence;
}

// An indented block, which no text can close. Requires: a blank line comes before it, and no list.
[[nodiscard]] inline std::string CodeBlock(std::string_view text) {
  std::string block;
  for (const char c : text) {
    if (c != '\n' && (block.empty() || block.back() == '\n')) block += "    ";
    block += c;
  }
  return block;
}

}  // namespace kelpie::ci
