// Splits the text of an algorithm into tokens.
//
//   std::vector<Token> tokens = Scan(file, text, begin, end);
#pragma once

#include "tla/pluscal/algorithm.h"

namespace kelpie::pluscal {

// The tokens of text[begin, end) without comments, and then one of kind kEnd. The keywords of PlusCal are identifiers.
// What TLA+ has no token for, such as `;`, has the kind kSeparator. Throws a Rejection beyond kTokenCountMax.
[[nodiscard]] std::vector<Token> Scan(tla::FileId file, std::string_view text, std::size_t begin, std::size_t end);

// The offset behind the comment or string that begins at `at`; `at` if none begins there.
[[nodiscard]] std::size_t SkipComment(std::string_view text, std::size_t at);
[[nodiscard]] std::size_t SkipString(std::string_view text, std::size_t at);

// The span of text[begin, end). O(end).
[[nodiscard]] tla::Span SpanOfBytes(tla::FileId file, std::string_view text, std::size_t begin, std::size_t end);

[[nodiscard]] bool IsWordCharacter(char c);

}  // namespace kelpie::pluscal
