// Compares the names in a log with those in a specification.
//
//   Similarity("rm_prepared", "RMPrepare") == kSameName
//   Similarity("unlock", "Release") > Similarity("unlock", "Acquire")
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace kelpie::init {

inline constexpr int kSameName = 100;

// The words of a name in lower case. Punctuation and a change of case separate them.
[[nodiscard]] std::vector<std::string> WordsOf(std::string_view name);

// From 0 to kSameName. Case, punctuation and English endings do not count; abbreviations and synonyms count partly.
[[nodiscard]] int Similarity(std::string_view one, std::string_view other);

// Whether the name, in lower case and without punctuation, is in the list.
[[nodiscard]] bool IsOneOf(std::string_view name, std::initializer_list<std::string_view> list);

// Whether a word of the name is in the list.
[[nodiscard]] bool HasWord(std::string_view name, std::initializer_list<std::string_view> list);

[[nodiscard]] bool IsWordCharacter(char c);

// Whether the name is a usual one for the absence of a value, such as Nil or NoVal.
[[nodiscard]] bool IsNameOfNothing(std::string_view name);

// The same, or PlusCal's value of a variable that nothing has set.
[[nodiscard]] inline bool IsNameOfNoValue(std::string_view name) {
  return IsNameOfNothing(name) || name == "defaultInitValue";
}

}  // namespace kelpie::init
