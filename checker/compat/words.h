// Splits PlusCal or TLA+ text into words, for comparing the two.
//
//   SplitWords("x := <<y, 10>>; \\* why")      // x  :=  <<  y  ,  10  >>  ;
//
// Names, numbers, strings, operators such as \in, and := || << >> == are words. Any other character is a word by
// itself.
#pragma once

#include <string_view>
#include <vector>

namespace kelpie::pluscal {

// Views of `text`, without its comments. A `*)` that closes no comment ends the text.
[[nodiscard]] std::vector<std::string_view> SplitWords(std::string_view text);

// A name or a number.
[[nodiscard]] bool IsAlphanumeric(std::string_view word);

}  // namespace kelpie::pluscal
