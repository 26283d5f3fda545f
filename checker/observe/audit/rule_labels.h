// What the rules of a mapping select lines by, and which rule a line that none takes comes near.
//
//   RuleLabels labels(formula, states, conversion, vocabulary);
//   if (!labels.Resemble(frame, fields).reason.empty()) ...      // it may be a step
//
// A label is a condition that wants certain words in a field, as event.op = "get" and Matches(event.text, "paid") do.
// The main label of a branch is the one that the fewest rules share; a level or a logger is none. A line resembles a
// step if it meets a main label, or nearly so, or has all the values that a branch reads.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/observe/audit/field_reads.h"
#include "checker/observe/audit/line_kind.h"
#include "checker/observe/audit/line_words.h"
#include "checker/observe/types/event_conversion.h"

namespace kelpie::observe {

class RuleLabels {
 public:
  struct Vocabulary {
    std::vector<std::string> actions;  // that are not hidden
    FieldNames order_fields;           // LogFields reads them in every line, so they tell nothing
    FieldNames key_fields;             // of Entities
  };

  // The first three outlive the object.
  RuleLabels(const MappingFormula& formula, MappedStates& states, EventConversion& conversion, Vocabulary vocabulary);

  // In these, `frame` has the line.
  // Adds the fields that conditions read, as they read them.
  void AddTestedFields(const eval::State& frame, LineFields& fields) const;
  // The fields that tell the kind of the line.
  [[nodiscard]] std::vector<std::string> SelectingFields(const eval::State& frame, const LineFields& fields);
  [[nodiscard]] Resemblance Resemble(const eval::State& frame, const LineFields& fields);
  // The words and numbers that the rule reads as values from a line which it takes.
  [[nodiscard]] std::set<std::string> ValuesRead(const LineFields& fields, std::size_t rule) const;
  // For each rule, a condition that keeps the line from it.
  [[nodiscard]] std::vector<Resemblance> Misses(const eval::State& frame);

  // The keys of the pairs whose words a pattern names, as in "op=get".
  [[nodiscard]] const std::set<std::string>& label_keys() const { return label_keys_; }

 private:
  using Index = MappingFormula::Index;
  struct Label {
    const FieldPath* path = nullptr;
    std::string field = {};  // as LineField::expression
    std::string text = {};   // equal for equal labels
    std::vector<Words> alternatives = {};
    bool is_search = false;  // the words are a part of the field
  };
  struct Branch {
    std::size_t rule = 0;
    std::vector<Index> conditions = {};
    std::vector<const FieldPath*> fields = {};  // whose values it reads
    std::vector<LineTest> captures = {};        // with which it reads values from a text
    std::optional<Index> main_label = {};
  };

  [[nodiscard]] std::optional<Label> LabelOf(const MappingFormula::Node& node);
  [[nodiscard]] std::vector<Branch> BranchesOf(Index index);
  [[nodiscard]] Branch BranchOfLeaf(Index index);
  void ChooseMainLabels();
  void KeepTellingValues();
  [[nodiscard]] bool IsTrue(Index condition, const eval::State& frame);
  [[nodiscard]] Resemblance MissOf(const Branch& branch, const eval::State& frame, std::string reason);
  [[nodiscard]] std::string FindNamedAction(const LineFields& fields) const;
  // Both are empty if the line does not come that near.
  [[nodiscard]] static std::string NearnessTo(const Label& label, const LineFields& fields);
  [[nodiscard]] std::string ValuesIn(const Branch& branch, const eval::State& frame, const LineFields& fields) const;

  const MappingFormula& formula_;
  MappedStates& states_;
  EventConversion& conversion_;
  Vocabulary vocabulary_;
  std::map<Index, Label> labels_;
  std::vector<Branch> branches_;
  std::vector<std::string> main_fields_;  // of the main labels
  std::map<std::string, const FieldPath*> tested_fields_;
  std::set<std::string> label_keys_;
  std::vector<std::set<LineTest>> captures_;  // by rule
};

}  // namespace kelpie::observe
