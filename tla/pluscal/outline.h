// Finds the algorithm, its options and its translation in the text of a file.
//
//   if (const std::optional<Outline> outline = FindAlgorithm(text)) ...
#pragma once

#include <optional>
#include <string_view>

namespace kelpie::pluscal {

// Byte offsets; an end is exclusive.
struct Range {
  std::size_t begin = 0;
  std::size_t end = 0;

  [[nodiscard]] std::string_view In(std::string_view text) const { return text.substr(begin, end - begin); }
};

struct Outline {
  Range algorithm;                    // from `--` to the end of its comment
  bool is_evident = false;            // a name and a keyword or `{` follow `--algorithm`, so this is no prose
  Range options;                      // in `PlusCal options (...)`
  std::optional<Range> begin_marker;  // the comment `\* BEGIN TRANSLATION`
  std::optional<Range> end_marker;
  // The whole lines between the markers. Without markers, an empty range behind the algorithm's comment. Nothing if a
  // marker is missing, or if the module has no line behind the algorithm.
  std::optional<Range> translation;
  bool is_translated = false;  // more than comments follows the first marker
};

// Considers the first module of the file and the text around it. O(text).
[[nodiscard]] std::optional<Outline> FindAlgorithm(std::string_view text);

}  // namespace kelpie::pluscal
