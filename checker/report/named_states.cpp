#include "checker/report/named_states.h"

#include <algorithm>
#include <set>
#include <vector>

namespace kelpie::report {

namespace {

using Conjunct = eval::ConjunctValue;

bool IsNamedState(const Conjunct::Part& part, const program::Program& program) {
  if (part.variable.empty() || part.is_primed || part.value.is_unset() || part.value.kind() != eval::ValueKind::kString)
    return false;
  return std::ranges::any_of(program.spec->exprs, [&](const resolve::Expr& expr) {
    return expr.kind == resolve::ExprKind::kString && expr.text == part.value.symbol().text();
  });
}

}  // namespace

std::string NamedStatesText(const refine::Explanation& explanation, const CheckCase& c) {
  const auto conjunct = std::ranges::find(explanation.conjuncts, Conjunct::Truth::kFalse, &Conjunct::truth);
  if (conjunct == explanation.conjuncts.end()) return "";
  std::set<std::string> states;
  const auto add = [&](const std::vector<Conjunct::Part>& parts) {
    for (const Conjunct::Part& part : parts) {
      // A key may be an id.
      if (IsNamedState(part, *c.program))
        states.insert(part.variable + (part.path.empty() ? " = " : "[...] = ") + eval::ToString(part.value));
    }
  };
  add(conjunct->parts);
  for (const Conjunct::Cause& cause : conjunct->causes) add(cause.parts);
  std::string text;
  for (const std::string& state : states) text += (text.empty() ? ", with " : " and ") + state;
  return text;
}

}  // namespace kelpie::report
