// The choices that a mapping leaves open about a line, and how another reading of the log makes them.
//
//   LineChoices other{.prefers_narrow_rules = true};
//   mapping.ReadAs(other);
//
// The audit notes which choices were open (OpenChoices), and driver/reading/alternatives.h checks the other reading.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "trace/value/event.h"

namespace kelpie::observe {

using Spelling = std::pair<std::string, std::string>;  // a field of a line, and the text of its value

struct LineChoices {
  bool prefers_narrow_rules = false;  // of the rules that take a line, only the most specific ones may explain it
  std::set<Spelling> respelled = {};  // these are read in their plain spelling
};

struct OpenChoices {
  static constexpr std::size_t kSpellingsMax = 100'000;  // reaching it is the doubt audit-cap
  struct Line {
    std::string file;
    std::uint64_t line = 0;
  };

  bool has_overlap = false;            // a rule has taken a line that a more specific one takes too
  std::map<Spelling, Line> spellings;  // that have a plain one, each with its first line
};

[[nodiscard]] inline bool HasOuterBlank(const std::string& text) {
  return !text.empty() && (text.front() == ' ' || text.back() == ' ');
}
// Whether the value is a number such as 41.0, has a blank at an end, or is a word in a line of text that ends in
// punctuation.
[[nodiscard]] bool HasPlainSpelling(const trace::Value& value, bool is_of_text);
// "ann" for "ann." and for "ann ", and 41 for "41.0". Requires: it is the text of such a value.
[[nodiscard]] trace::Value PlainSpelling(const std::string& text);
// Nothing if the line has none of the spellings.
[[nodiscard]] std::optional<trace::Event> Respell(const trace::Event& line, const std::set<Spelling>& spellings);

}  // namespace kelpie::observe
