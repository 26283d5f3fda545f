// A regular expression for the lines that differ from a given one only in their values.
//
//   PatternOfText("10:00:01 INFO pool: lent 3", {}).whole      // ^\S+ INFO pool: lent \S+$
//
// It is anchored, and a value stands for one word, so a line with a further word is of another kind. The values are
// those of trace/value/line_template.h.
#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace kelpie::observe {

struct TextPatterns {
  std::string whole;
  bool has_values = false;  // false: it matches only the text itself
  // For all lines with its level, and with its level and logger. Empty: the line shows none.
  std::string of_level = {};
  std::string of_logger = {};
  bool is_of_trouble = false;  // see IsLevelOfTrouble
};

// `label_keys`: the keys of pairs whose words are no values, besides those of a level and a message.
[[nodiscard]] TextPatterns PatternOfText(std::string_view text, const std::set<std::string>& label_keys);
// The same for all of the text, also if it is long or ends in a printed record.
[[nodiscard]] std::string PatternOfWholeText(std::string_view text, const std::set<std::string>& names);
// Adds the keys whose words a pattern names, as in "op=get".
void AddLabelKeys(const std::string& pattern, std::set<std::string>& keys);

// All but its times, keys and marks. A value with several parts, such as an address with a port, gives those.
[[nodiscard]] std::vector<std::string> WordsAndValuesOf(std::string_view text);

// A code is a value that may say what happened: a word in a pair or in quotes, or a small number such as a status.
// One for each value of the text; empty for a value that is no code.
[[nodiscard]] std::vector<std::string> CodesOfText(std::string_view text);
enum class KeptCodes : std::uint8_t { kNone, kWords, kAll };
// For texts of one kind, of which there is at least one. `names` are values too, and a code that all have stays.
[[nodiscard]] TextPatterns PatternOfTexts(std::span<const std::string_view> texts,
                                          const std::set<std::string>& label_keys, const std::set<std::string>& names,
                                          KeptCodes kept);

// The message of a line, with a mark for each of its names, numbers and other values.
using MessageForm = std::vector<std::string>;
[[nodiscard]] MessageForm FormOfMessage(std::string_view text, const std::set<std::string>& names);
// Whether the line has a name where the step has one, and begins like the step or differs from it in few words.
[[nodiscard]] bool HasFormOfStep(const MessageForm& line, const MessageForm& step);

// It matches the text wherever that occurs.
[[nodiscard]] std::string QuotedPattern(std::string_view text);

// Common names of fields and levels, in any spelling.
[[nodiscard]] bool IsLevelField(std::string_view name);
[[nodiscard]] bool IsLoggerField(std::string_view name);
[[nodiscard]] bool IsLevelWord(std::string_view word);
// A warning or worse. A fault is likely to show there in new words, so no pattern stands for such a level.
[[nodiscard]] bool IsLevelOfTrouble(std::string_view level);
// 0 for `msg`, and more for less likely names of the field that says what happened. SIZE_MAX for any other name.
[[nodiscard]] std::size_t RankAsMessageField(std::string_view name);

}  // namespace kelpie::observe
