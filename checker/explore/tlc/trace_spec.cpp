#include "checker/explore/tlc/trace_spec.h"

#include <algorithm>
#include <initializer_list>
#include <string_view>

#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::explore {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

namespace {

// Does a formula ask TLCGet of one of these names, itself or by the definitions that it applies?
bool AsksTlcGet(const program::Program& program, ExprId formula, std::initializer_list<std::string_view> names) {
  return std::ranges::any_of(program::MentionedExprs(program, {formula}), [&](ExprId id) {
    if (!resolve::IsBuiltin(program.expr(id), Builtin::kTlcGet)) return false;
    const Expr& key = program.expr(program.expr(id).operands.front());
    return key.kind == ExprKind::kString && std::ranges::count(names, key.text) > 0;
  });
}

}  // namespace

bool ReadsValues(const Expr& e) {
  return IsBuiltin(
      e, {Builtin::kNdJsonDeserialize, Builtin::kJsonDeserialize, Builtin::kIoDeserialize, Builtin::kCsvRead});
}

TraceSpec LookForLog(const program::Program& program) {
  const std::vector<Expr>& all = program.spec->exprs;
  if (std::none_of(all.begin(), all.end(), ReadsValues)) return {};
  TraceSpec found;
  for (const resolve::DefinitionId id : program.model->postconditions)
    found.follows_log = found.follows_log || AsksTlcGet(program, program.Body(id), {"stats", "diameter"});
  for (const program::LivenessProperty& property : program.liveness) {
    if (AsksTlcGet(program, property.expr, {"queue"})) found.accepting.push_back(property.name);
  }
  found.follows_log = found.follows_log || !found.accepting.empty();
  return found;
}

}  // namespace kelpie::explore
