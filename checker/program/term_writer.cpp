#include "checker/program/term_writer.h"

namespace kelpie::program {

ExprId TermWriter::Write(const Term& term) {
  ExprId& written = written_[&term];
  if (!written.is_valid())
    written = term.form == Term::Form::kName ? write_name_(term.names[0]) : Close(term.id, term.scope);
  return written;
}

// Puts the LETs of the scope around the expression, and substitutes its locals. An operator becomes a definition of one
// more LET, because it may have free names.
ExprId TermWriter::Close(ExprId id, const TermScope* scope) {
  const tla::Span span = editor_.expr(id).span;
  const auto wrap = [&](std::vector<DefinitionId> definitions) {
    id = editor_.Add(
        {.kind = resolve::ExprKind::kLet, .span = span, .operands = {id}, .definitions = std::move(definitions)});
  };
  ExprEditor::Scope values;
  values.locals[editor_.AddLocal("").index] = id;  // with an empty scope, a LET would not get definitions of its own
  std::vector<DefinitionId> operators;
  for (const TermScope* link = scope; link != nullptr; link = link->outer) {
    if (link->local == LocalId()) {
      wrap(editor_.expr(link->expr).definitions);
    } else if (link->value != nullptr) {
      values.locals.emplace(link->local.index, Write(*link->value));
    } else {
      operators.push_back(DefineOperator(*link));
      values.locals.emplace(
          link->local.index,
          editor_.Add({.kind = resolve::ExprKind::kOperatorRef, .span = span, .definition = operators.back()}));
    }
  }
  id = editor_.Substitute(id, values);
  if (!operators.empty()) wrap(std::move(operators));
  return id;
}

DefinitionId TermWriter::DefineOperator(const TermScope& link) {
  resolve::Expr op = editor_.expr(link.expr);
  const bool is_lambda = op.kind == resolve::ExprKind::kLambda;
  resolve::Definition definition{.name = "LAMBDA", .is_local = true, .span = op.span, .name_span = op.span};
  for (std::uint32_t i = 0; i < link.arity; ++i) {
    const LocalId local = is_lambda ? op.bounds[0].locals[i] : editor_.AddLocal("argument");
    definition.parameters.push_back({.name = "argument", .local = local});
    if (!is_lambda)
      op.operands.push_back(editor_.Add({.kind = resolve::ExprKind::kLocal, .span = op.span, .local = local}));
  }
  if (op.kind == resolve::ExprKind::kBuiltinRef) op.kind = resolve::ExprKind::kBuiltin;
  if (op.kind == resolve::ExprKind::kOperatorRef)
    op.kind = op.definition.is_valid() ? resolve::ExprKind::kApply : resolve::ExprKind::kApplyLocal;
  definition.body = Close(is_lambda ? op.operands[0] : editor_.Add(op), link.home);
  definition.level = editor_.expr(definition.body).level;
  return editor_.AddDefinition(std::move(definition));
}

}  // namespace kelpie::program
