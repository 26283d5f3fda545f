// Finds the places at which a line of text may hold more than one line. Private to this library.
//
//   const LineSplit split = SplitLine("10:00:01 INFO a=1 10:00:02 INFO a=2", pairs);     // two texts
//
// A split is only a suspicion: inner_lines.h hands it to the rules. Cost: linear.
#pragma once

#include <string_view>
#include <vector>

#include "trace/file/log/inner_lines.h"
#include "trace/file/log/line_pairs.h"

namespace kelpie::trace::file {

struct LineSplit {
  InnerLines::Cause cause = InnerLines::Cause::kLineEnds;
  std::vector<std::string_view> texts;  // empty: the line is one
};

// `pairs` are those of the line.
[[nodiscard]] LineSplit SplitLine(std::string_view line, const LinePairs& pairs);

// The texts between the positions, without outer blanks. Empty if there is no position.
[[nodiscard]] std::vector<std::string_view> CutLineAt(std::string_view line, const std::vector<std::size_t>& cuts);

// The lines that are not blank, without their line ends.
[[nodiscard]] std::vector<std::string_view> SplitAtLineEnds(std::string_view text);

// Whether the second text begins as the first one does: with the same key, or a word that differs only in digits.
[[nodiscard]] bool BeginAlike(std::string_view first, std::string_view second);

}  // namespace kelpie::trace::file
