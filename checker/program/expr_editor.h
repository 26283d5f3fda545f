// Adds expressions, definitions and variables to a copy of a program.
//
//   ExprEditor editor(program);
//   ExprId body = editor.Inline(application);      // the definition's body, with the arguments in place
//
// Existing ids stay valid and keep their meaning; references into the program do not survive an addition.
// Every expression that is substituted for a name has no free name itself, so no name is captured.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "checker/program/program.h"

namespace kelpie::program {

class ExprEditor {
 public:
  struct Scope {
    std::map<std::uint32_t, ExprId> locals;             // by LocalId
    std::map<std::uint32_t, DefinitionId> definitions;  // by DefinitionId: the copy that replaces a LET definition
  };

  explicit ExprEditor(const Program& original);

  [[nodiscard]] const std::shared_ptr<Program>& program() const { return program_; }
  [[nodiscard]] const resolve::Expr& expr(ExprId id) const { return spec_->expr(id); }

  // Raises the level to that of the parts.
  ExprId Add(resolve::Expr e);
  ExprId Add(resolve::ExprKind kind, std::vector<ExprId> operands, const tla::Span& span);
  ExprId Add(resolve::Builtin builtin, std::vector<ExprId> operands, const tla::Span& span);
  ExprId Variable(std::uint32_t slot, const tla::Span& span);
  // Returns its slot.
  std::uint32_t AddVariable(std::string name, const tla::Span& span);
  LocalId AddLocal(std::string name);
  // Its body may follow by SetBody, so that it can apply the definition itself.
  DefinitionId AddDefinition(resolve::Definition definition);
  void SetBody(DefinitionId definition, ExprId body) { spec_->definitions[definition.index].body = body; }
  // The one exception to the rule above: every use of `id` then means `e`.
  void Replace(ExprId id, resolve::Expr e) { spec_->exprs[id.index] = std::move(e); }

  // A variable without a span takes that of each name that it replaces.
  ExprId Substitute(ExprId id, const Scope& scope);
  // Requires: `application` is a kApply without free names.
  ExprId Inline(ExprId application);
  // The body of a LET without free names; its definitions become top-level ones.
  ExprId OpenLet(ExprId let);

 private:
  std::vector<DefinitionId> CopyDefinitions(const std::vector<DefinitionId>& originals, Scope& scope);
  void ApplyOperator(ExprId op, resolve::Expr& e) const;
  ExprId NameLambda(ExprId lambda);

  std::shared_ptr<resolve::ResolvedSpec> spec_;
  std::shared_ptr<Program> program_;
};

}  // namespace kelpie::program
