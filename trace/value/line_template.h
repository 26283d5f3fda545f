// The kind of a line of text: its constant words and keys, with the values taken out.
//
//   TemplateOf("10:00:01 INFO worker-3 took lock=a") == "* INFO * took lock=*"
//   for (const LineToken& token : TokensOf(text)) ...
//
// A template depends on its line alone, so it is the same in every run and in any order of the lines. Cost: linear.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace kelpie::trace {

struct LineToken {
  enum class Kind : std::uint8_t {
    kWord,
    kKey,   // the word before `=`, or a quoted word before `:`
    kMark,  // a blank, punctuation, or text that is not ASCII
    // The rest are values.
    kTime,      // a date, a time of day, or the name of a month or a day beside one
    kName,      // a word that has a digit, stands in quotes, or is among the caller's names
    kBare,      // the value of a pair, up to the next blank; it may be empty
    kEnclosed,  // the value of a pair, between the quotes or brackets that are the tokens around it
  };
  Kind kind = Kind::kWord;
  std::string_view text;

  [[nodiscard]] bool is_value() const { return kind >= Kind::kTime; }
};

// The tokens add up to the text. `names`: further words that are values, such as the names of a model.
[[nodiscard]] std::vector<LineToken> TokensOf(std::string_view text, const std::set<std::string>& names = {});

inline constexpr std::size_t kTemplateBytesMax = 120;

// A * stands for each run of values, and one blank for each run of blanks. Dots replace what exceeds the limit.
[[nodiscard]] std::string TemplateOf(std::string_view text, const std::set<std::string>& names = {});

// What TemplateOf replaces by dots, from the beginning of the word that they cut. Empty if there is nothing.
[[nodiscard]] std::string EndOfTemplate(std::string_view text);

}  // namespace kelpie::trace
