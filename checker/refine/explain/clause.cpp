#include "checker/refine/explain/clause.h"

#include <algorithm>
#include <optional>
#include <tuple>

#include "checker/program/expanded_action.h"
#include "checker/refine/explain/part_values.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::Value;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using Part = eval::ConjunctValue::Part;

namespace {

class ClauseFinder {
 public:
  ClauseFinder(const program::Program& program, const observe::StatePath& path, const std::vector<Part>& parts)
      : program_(program), path_(path), parts_(parts) {}

  tla::Span Find(const program::ExpandedAction& action) const {
    const program::Term& term = *action.term;
    tla::Span found;
    for (std::size_t i = 0; i < action.children.size() && !found.is_known(); ++i) found = Find(action.children[i]);
    if (action.children.empty()) {
      if (Assigns(term)) {
        found = RightSide(*term.expr);
      } else if (term.Is(ExprKind::kUnchanged) && std::ranges::count(action.slots, path_.slot) > 0) {
        found = term.expr->span;
      } else if (action.kind == program::ExpandedAction::Kind::kOther && !term.parts.empty()) {
        found = Find(program::ExpandAction(term[0]));
      }
    }
    if (!found.is_known() || !action.written.is_valid()) return found;
    const Expr* written = &program_.expr(action.written);
    while (written->kind == ExprKind::kLet || written->kind == ExprKind::kLabel)
      written = &program_.expr(written->operands[0]);
    return written == term.expr ? found : written->span;
  }

 private:
  bool Assigns(const program::Term& term) const {
    return term.Is(ExprKind::kBuiltin) && term.parts.size() == 2 && term[0].Is(ExprKind::kPrime) &&
           term[0][0].IsVariable(path_.slot);
  }

  // The last one wins, as in TLA+; one of which a key is not known only where no other will do.
  tla::Span RightSide(const Expr& e) const {
    const Expr& right = program_.expr(e.operands[1]);
    if (right.kind != ExprKind::kExcept || right.updates.size() < 2) return e.span;
    tla::Span possible;
    tla::Span certain;
    for (const auto& update : right.updates) {
      if (update.path.size() > path_.steps.size()) continue;
      bool agrees = true;
      bool is_known = true;
      for (std::size_t i = 0; i < update.path.size() && agrees; ++i) {
        const std::optional<Value> key = ValueAmong(parts_, *program_.spec, update.path[i]);
        is_known = is_known && key;
        agrees = !key || eval::Same(*key, path_.steps[i]);
      }
      if (agrees && is_known) certain = update.span;
      if (agrees && !possible.is_known()) possible = update.span;
    }
    return certain.is_known() ? certain : possible.is_known() ? possible : e.span;
  }

  const program::Program& program_;
  const observe::StatePath& path_;
  const std::vector<Part>& parts_;
};

}  // namespace

bool IsWithin(const tla::Span& inner, const tla::Span& outer) {
  return inner.file == outer.file && std::tie(outer.line, outer.column) <= std::tie(inner.line, inner.column) &&
         std::tie(inner.end_line, inner.end_column) <= std::tie(outer.end_line, outer.end_column);
}

std::vector<eval::ConjunctValue::Cause> CausesOfClause(const tla::Span& clause, const tla::Span& conjunct,
                                                       std::vector<eval::ConjunctValue::Cause> causes) {
  bool is_of_other = false;
  std::erase_if(causes, [&](const eval::ConjunctValue::Cause& cause) {
    if (cause.depth == 0)
      is_of_other = IsWithin(clause, conjunct) && IsWithin(cause.span, conjunct) && !IsWithin(cause.span, clause);
    return is_of_other;
  });
  return causes;
}

Clause FindClause(const program::Program& program, const observe::StatePath& path, ExprId in,
                  const std::vector<Part>& parts) {
  program::TermExpander expander(program);
  Clause clause{ClauseFinder(program, path, parts).Find(program::ExpandAction(expander.Expand(in), in)), {}};
  if (!clause.span.is_known()) return clause;
  bool is_within = false;  // the paths that an operator reads follow its application
  for (const Part& part : parts) {
    is_within = IsWithin(part.span, clause.span) || (is_within && part.is_indirect);
    if (is_within) clause.parts.push_back(part);
  }
  if (clause.parts.empty()) clause.parts = parts;  // they are those of an operator that is applied
  return clause;
}

}  // namespace kelpie::refine
