// Divides the lines of a log into kinds, by the field that fits the actions and the shapes of the lines best.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "checker/init/actions.h"
#include "checker/init/log_sample.h"

namespace kelpie::init {

struct Kind {
  std::string label;      // the value of the field; of a sentence, its fixed words
  std::string condition;  // selects the lines; empty for lines that lack the field
  std::vector<std::size_t> lines;
  std::vector<Column> columns;  // the possible arguments: the other fields that all complete lines have
};

struct Kinds {
  std::string field;      // its expression; empty if no field distinguishes the lines
  std::vector<Kind> all;  // in the order of their first lines
  bool uses_patterns = false;
};

// `consumed`: fields to leave out, with their parts. `names`: words that are values, besides those with a digit.
// Limit: a field with more than 200 kinds is not chosen, unless its values are sentences.
[[nodiscard]] Kinds FindKinds(const std::vector<Line>& lines, const std::vector<Action>& actions,
                              const std::set<std::string>& consumed, const std::set<std::string>& names);

}  // namespace kelpie::init
