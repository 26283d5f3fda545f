// The phrases of a PlusCal algorithm that reappear in its translation.
//
//   ReadAlgorithm(SplitWords("A variable x = 0; begin L: assert x < 2; end algorithm"))
//   // phrases: x = 0 | L | Assert x < 2
//
// Both syntaxes are read by one scan from keyword to keyword; no tree is built. A phrase has no primes or parentheses,
// and ends where the translator may substitute: at `self` and at a parameter of a macro.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

namespace kelpie::pluscal {

struct Phrase {
  std::vector<std::string_view> words;
  std::string_view source;  // a word of the algorithm at which it stands
  bool is_required = true;  // false: the translator may drop it
};

struct Algorithm {
  std::vector<Phrase> phrases;
  std::set<std::string_view> words;
  std::set<std::string_view> local_variables;                 // of processes and procedures
  std::set<std::string_view> procedure_variables;             // calls and returns assign them
  std::map<std::string_view, std::size_t> assignment_counts;  // by variable
  std::set<std::string_view> macro_words;                     // a macro may assign these any number of times
};

// `words` begin with the algorithm's name. Nothing: the algorithm has no end.
[[nodiscard]] std::optional<Algorithm> ReadAlgorithm(const std::vector<std::string_view>& words);

}  // namespace kelpie::pluscal
