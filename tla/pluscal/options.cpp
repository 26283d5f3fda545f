#include "tla/pluscal/options.h"

#include <algorithm>

#include "tla/pluscal/scanner.h"
#include "tla/source/text.h"

namespace kelpie::pluscal {

std::string ReadOptions(std::string_view text, Options& options) {
  const auto next = [&text] {
    text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n,-"), text.size()));
    const std::string_view word = text.substr(0, text.find_first_of(" \t\r\n,"));
    text.remove_prefix(word.size());
    return word;
  };
  std::string_view fairness;
  for (std::string_view word = next(); !word.empty(); word = next()) {
    if (word == "wf" || word == "sf" || word == "wfNext" || word == "nof") {
      if (!fairness.empty() && fairness != word)
        return "the options " + tla::Quoted(fairness) + " and " + tla::Quoted(word) + " exclude each other";
      options.fairness = fairness = word;
    } else if (word == "termination") {
      if (options.fairness.empty()) options.fairness = "wf";
    } else if (word == "label" || word == "reportLabels") {
      options.adds_labels = true;
    } else if (word == "noDoneDisjunct" || word == "noDoneDisj") {
      options.has_done_disjunct = false;
    } else if (word == "labelRoot") {
      options.label_root = next();
      if (options.label_root.empty() || !std::ranges::all_of(options.label_root, IsWordCharacter))
        return "the option `labelRoot` needs a name";
    } else if (word == "lineWidth" || word == "version") {
      const std::string_view number = next();
      if (number.empty() || number.find_first_not_of("0123456789.") != std::string_view::npos)
        return "the option " + tla::Quoted(word) + " needs a number";
    } else if (word != "nocfg" && word != "unixEOL") {
      return tla::Quoted(word) + " is no PlusCal option";
    }
  }
  return "";
}

std::string OptionsText(const Options& options) {
  std::string text;
  if (!options.fairness.empty()) text += " -" + options.fairness;
  if (options.adds_labels) text += " -label";
  if (!options.has_done_disjunct) text += " -noDoneDisjunct";
  if (options.label_root != Options().label_root) text += " -labelRoot " + options.label_root;
  return text;
}

}  // namespace kelpie::pluscal
