// Compares the words of a line with those by which a rule selects lines, whatever their case, order and punctuation.
//
//   const std::vector<Words> wanted = WordsOfPattern("bill (paid|settled) by \\w+");   // {bill paid by}, {bill settled
//   by} HasWords(WordsOf("Bill 7 was PAID by ann"), wanted[0])
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kelpie::observe {

using Words = std::vector<std::string>;

// The runs of letters, in lower case. A capital after a small letter begins a new word.
[[nodiscard]] Words WordsOf(std::string_view text);
// Of a regular expression: the words that each of its first 32 alternatives needs, if it needs any of several letters.
[[nodiscard]] std::vector<Words> WordsOfPattern(std::string_view pattern);

// Equal, or for longer words: one letter is missing or wrong, or two are swapped.
[[nodiscard]] bool AreSimilarWords(std::string_view a, std::string_view b);
// Whether `words` has each wanted word, a similar one, or one with another ending. Of four or more it may lack one.
[[nodiscard]] bool HasWords(const Words& words, const Words& wanted);

}  // namespace kelpie::observe
