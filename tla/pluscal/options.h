// The options of a translation.
//
//   Options options;
//   std::string error = ReadOptions("-wf, labelRoot L", options);
#pragma once

#include <string>
#include <string_view>

namespace kelpie::pluscal {

struct Options {
  std::string fairness;  // "wf", "sf", "wfNext", "nof", or empty
  bool adds_labels = false;
  bool has_done_disjunct = true;
  std::string label_root = "Lbl_";
};

// Adds the options that `text` lists; dashes and commas are optional. Returns what is wrong, or an empty string.
[[nodiscard]] std::string ReadOptions(std::string_view text, Options& options);

// What ReadOptions reads as `options`, with a space before each word.
[[nodiscard]] std::string OptionsText(const Options& options);

}  // namespace kelpie::pluscal
