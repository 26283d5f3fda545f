// Writes terms as expressions of an edited program, so that they can be evaluated or put into another action.
//
//   TermWriter writer(editor, [&](NameId name) { return editor.Variable(SlotFor(name), {}); });
//   const ExprId guard = writer.Write(*action.term);
//
// The expression is the term's own text, so it has all alternatives, also those that a claim excludes.
#pragma once

#include <functional>
#include <map>
#include <utility>

#include "checker/program/expr_editor.h"
#include "checker/program/term.h"

namespace kelpie::program {

class TermWriter {
 public:
  // Is asked once for each name around a term. It returns a variable, or a local from ExprEditor::AddLocal.
  using WriteName = std::function<ExprId(NameId)>;

  // The editor has a copy of the terms' program, and outlives the object.
  TermWriter(ExprEditor& editor, WriteName write_name) : editor_(editor), write_name_(std::move(write_name)) {}

  [[nodiscard]] ExprId Write(const Term& term);
  // An expression as it is written in that scope.
  [[nodiscard]] ExprId Close(ExprId id, const TermScope* scope);

 private:
  [[nodiscard]] DefinitionId DefineOperator(const TermScope& link);

  ExprEditor& editor_;
  WriteName write_name_;
  std::map<const Term*, ExprId> written_;
};

}  // namespace kelpie::program
