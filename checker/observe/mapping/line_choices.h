// The choices that a mapping leaves open about a line, and how another reading of the log makes them.
//
//   LineChoices other{.preferred_rival = 0};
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
#include <vector>

#include "tla/source/source.h"
#include "trace/value/event.h"

namespace kelpie::observe {

using Spelling = std::pair<std::string, std::string>;  // a field of a line, and the text of its value

struct LineChoices {
  // Of the rules that take a line by different conditions, only the one with this position may explain it.
  std::optional<std::size_t> preferred_rival = {};
  std::set<Spelling> respelled = {};  // these are read in their plain spelling
};

struct OpenChoices {
  static constexpr std::size_t kSpellingsMax = 100'000;  // reaching it is the doubt audit-cap
  struct Line {
    std::string file;
    std::uint64_t line = 0;
  };

  // The rules that have taken one line by different conditions: their nodes in the formula, and their places.
  std::map<std::vector<std::uint32_t>, std::vector<tla::Span>> rivals;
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
