// Divides the lines of a log into kinds, by the fields that fit the actions and the shapes of the lines best.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/init/log/change_lists.h"
#include "checker/init/log/envelope.h"
#include "checker/init/spec/actions.h"

namespace kelpie::init {

struct Kind {
  std::string label;      // the value of the field; of a sentence, its fixed words; empty for lines that lack the field
  std::string condition;  // selects the lines
  std::vector<std::size_t> lines;
  std::vector<Column> columns;             // the possible arguments: the other fields that all complete lines have
  std::vector<Column> optional = {};       // the fields that only some of them have
  bool is_aborted = false;                 // a field says that these attempts had no effect
  std::vector<Column> selectors = {};      // the fields that the condition reads
  std::set<std::string> state_names = {};  // of the columns that are named like variables
  std::string definition = {};             // of the operator that gives the values in a sentence
  std::string captures = {};               // its application to the line
  std::string captures_inline = {};        // the same without that operator
  std::optional<Column> file = {};         // the name of each line's file, in a folder of several logs
};

struct Kinds {
  std::string field;                         // its expression; empty if no field distinguishes the lines
  std::vector<Kind> all;                     // in the order of their first lines
  std::set<std::string> second_fields = {};  // that divide some kinds further
};

// The division by one field, and perhaps one that a second field refines. The more likely one comes first.
// Limits: a second field has at most 6 values in a kind. A field with more than 200 kinds is not chosen, unless its
// values are sentences.
// `chosen`: the name or the path of the first field; empty: the best one.
[[nodiscard]] std::vector<Kinds> FindKinds(const EnvelopeProposal& envelope, const std::vector<ChangeList>& lists,
                                           const std::vector<Action>& actions, const program::Program& program,
                                           const std::string& chosen);

// The condition for the kind of a value in a field: a pattern for a sentence, and otherwise an equation. Empty if the
// value has parts, or TLA+ cannot write it. `names`: words that vary in a sentence.
[[nodiscard]] std::string KindCondition(const std::string& field, const trace::Value& value,
                                        const std::set<std::string>& names);

}  // namespace kelpie::init
