// The template of a line of text (trace/value/line_template.h) as a label and a pattern.
//
//   SentenceOf("worker 2 took a lock", {}).label == "worker took lock"
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checker/init/log/log_sample.h"
#include "checker/init/spec/actions.h"

namespace kelpie::init {

struct Sentence {
  struct Capture {
    std::string word;
    std::string before;      // the nearest fixed word; may be empty
    std::string after = {};  // likewise
  };

  std::string label;    // the fixed words; without any, the keys
  std::string pattern;  // with a group for each capture
  std::vector<Capture> captures;
  bool varies = false;  // it has a capture or a time stamp
};

// `names`: further words that are values.
[[nodiscard]] Sentence SentenceOf(std::string_view text, const std::set<std::string>& names);

// Adds the words that replace each other in otherwise equal sentences, unless they look like verbs or like
// different actions.
// Limit: 200 different sentences, and 40 words of each.
[[nodiscard]] std::set<std::string> WithVaryingWords(std::set<std::string> names, const Column& texts,
                                                     const std::vector<Action>& actions);

}  // namespace kelpie::init
