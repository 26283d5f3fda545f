// Finds ignored lines that look like lines which a rule takes (docs/coverage.md, "Warnings about a mapping").
//
//   similar.NoteTaken(shape, place);                       // a rule took a line, and read data from it
//   similar.NoteIgnored(line);
//   for (const SimilarLines::Line& one : similar.Found()) ...
//
// A label is a condition that compares a field with words, as event.op = "get" does. A line that has all outer labels
// of some rule is of a kind that the mapping knows. It is reported only if it has the template of a checked line, in
// the fields that conditions read: then only a value has kept it from the rule, and that value may be the fault.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "checker/observe/mapping/line_variables.h"
#include "checker/observe/mapping/mapped_states.h"

namespace kelpie::observe {

class SimilarLines {
 public:
  static constexpr std::size_t kEntriesMax = 1'000;        // of the tables of shapes and of kinds
  static constexpr std::uint64_t kLinesOfRuleMax = 1'000;  // the later lines of a rule give no templates

  struct Line {
    std::string file;
    std::uint64_t line = 0;
    std::string kind = {};    // as IgnoredLines::kind
    std::string reason = {};  // "a rule takes op = "lock""
  };
  struct Tables {
    std::map<std::uint64_t, Line> taken;     // by shape
    std::map<std::uint64_t, Line> ignored;   // by shape
    std::map<std::string, Line> misspelled;  // by kind
    std::map<std::string, Line> taken_templates;
    std::map<std::string, Line> ignored_templates;
  };
  struct Ignored {
    const eval::Value& event;
    const trace::Claim& claim;
    const std::string& kind;
    LinePlace place;
  };

  // `actions`: the names of those that are not hidden. `names`: of the model; in a sentence they are values.
  SimilarLines(const MappingFormula& formula, MappedStates& states, const std::vector<std::string>& actions,
               const std::vector<std::string>& names);

  void NoteTaken(std::uint64_t shape, LinePlace place) {
    if (tables_.taken.size() < kEntriesMax && !tables_.taken.contains(shape))
      tables_.taken.emplace(shape, Line{std::string(place.path), place.line});
  }
  // Of a line that a rule takes.
  void NoteTemplate(const eval::Value& event, LinePlace place);
  void NoteIgnored(const Ignored& ignored);
  // One for each kind, by file and line.
  [[nodiscard]] std::vector<Line> Found() const;
  [[nodiscard]] Tables& tables() { return tables_; }

 private:
  struct Label {
    const FieldPath* field = nullptr;
    std::vector<std::string> words;
  };
  struct LabelField {
    const FieldPath* field = nullptr;
    std::map<std::string, std::string> words;  // each with its PlainName
  };

  [[nodiscard]] std::string TemplateOfLine(const eval::Value& event) const;
  [[nodiscard]] bool IsOfKnownKind(const eval::Value& event) const;
  [[nodiscard]] bool LacksInnerLabels(const eval::Value& event) const;
  // Empty: nothing in the line resembles a label.
  [[nodiscard]] std::string FindMisspelling(const Ignored& ignored) const;
  [[nodiscard]] std::string FindSimilarWord(const std::string& name, const LabelField& label,
                                            const std::string& word) const;

  std::vector<std::vector<Label>> outer_labels_;           // of each rule that has some
  std::map<std::string, LabelField> fields_;               // by name
  std::map<std::string, std::string> actions_;             // by PlainName
  std::map<std::string, const FieldPath*> tested_fields_;  // of all conditions, by name
  bool has_tests_ = false;   // a condition is no label; otherwise lines of one template meet the same rules
  bool tests_keys_ = false;  // a condition reads the whole line
  std::set<std::string> names_;
  Tables tables_;
};

}  // namespace kelpie::observe
