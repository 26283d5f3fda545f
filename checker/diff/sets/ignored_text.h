// Replaces the text of the lines that a mapping ignores by digests, in the measures of a set of runs.
//
//   IgnoredText text;
//   text.Hide(set);   // `* DEBUG token=*` becomes `<text 0c41d2e8a97b>`
//   text.Show(set);
//
// A digest keeps what a comparison asks of a text: whether it is an error, or a name. Keys and numbers stay.
#pragma once

#include <map>
#include <string>

#include "checker/diff/results.h"

namespace kelpie::diff {

class IgnoredText {
 public:
  // What is hidden already stays as it is.
  void Hide(RunSet& set);
  // These bring back the texts that this object has hidden.
  void Show(RunSet& set) const;
  [[nodiscard]] Finding Shown(Finding finding) const;
  [[nodiscard]] std::string Shown(std::string text) const;

 private:
  [[nodiscard]] std::string Hidden(const std::string& text);
  [[nodiscard]] MeasureKey Shown(MeasureKey key) const;

  std::map<std::string, std::string> texts_;  // by what replaces them
};

// Whether the measure or the outcome has text that is hidden.
[[nodiscard]] bool HasHiddenText(const Finding& finding);

}  // namespace kelpie::diff
