// Finds the arguments of a specification's steps without the checker's claim logic: it writes a module with a copy of
// Next that records in one more variable which operators it applied and which variables it bound.
//
//   const LabelledModule labelled(model, variables);
//   labelled.AddLabels(Explore(labelled.text()), graph);
//
// The copy is made from tokens and may be wrong for unusual text, so AddLabels compares its steps with the graph's.
#pragma once

#include <string>
#include <vector>

#include "tests/semantics/oracle/graph.h"
#include "tests/semantics/oracle/models/model_text.h"

namespace kelpie::oracle {

class LabelledModule {
 public:
  static constexpr const char* kName = "OracleLabelled";
  static constexpr const char* kBehavior = "INIT OracleInit\nNEXT OracleNext\n";  // for its model file

  LabelledModule(const ModelText& model, const std::vector<std::string>& variables);

  // Each step of the specification is two steps here: the second one clears the record.
  [[nodiscard]] const std::string& text() const { return text_; }

  // Gives the edges of the expanded nodes of `graph` the labels that `explored`, the graph of this module, records.
  // Returns false, and changes nothing, unless both graphs have the same steps from these nodes.
  bool AddLabels(const Graph& explored, Graph& graph) const;

 private:
  // The record is a sequence of pairs: the index of a mark, and a tuple with one value for each of its names.
  struct Mark {
    std::string action;              // empty: the names are bound variables
    std::vector<std::string> names;  // or the action's parameters
    std::set<std::string> possible_names;
  };

  void SplitSpecification(Tokens formula, std::string& init, Tokens& next) const;
  [[nodiscard]] bool Mentions(Tokens text, const std::set<std::string>& words) const;
  [[nodiscard]] bool IsAction(Tokens text) const;
  std::string Record(const std::string& record, Mark mark, const std::string& values);
  std::string RecordPossible(const std::string& record, const std::vector<Tokens>& texts);
  std::string Copy(Tokens text, const std::string& record);
  std::string CopyConjunction(const std::vector<Tokens>& conjuncts, const std::string& record);
  std::string CopyPrefixed(Tokens text, const std::string& record);
  std::string CopyApplication(Tokens text, const std::string& record);
  [[nodiscard]] Label ReadLabel(const Value& record) const;

  const ModelText& model_;
  std::vector<Mark> marks_;
  std::map<std::string, bool> copies_;  // by operator: whether its copy is complete
  std::string text_;
};

}  // namespace kelpie::oracle
