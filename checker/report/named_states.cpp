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
  const Conjunct* const conjunct = eval::FirstFalseOf(explanation.conjuncts);
  if (conjunct == nullptr) return "";
  std::set<std::string> states;
  const std::vector<Conjunct::Cause>& causes = conjunct->causes;
  for (std::size_t i = 0; i <= causes.size(); ++i) {
    // Stored titles lack what only the set of a quantifier reads.
    if (i > 0 && causes[i - 1].role == Conjunct::Cause::Role::kBinding) continue;
    const bool has_reason = i < causes.size() && causes[i].role == Conjunct::Cause::Role::kReason &&
                            (i == 0 || causes[i].depth > causes[i - 1].depth ||
                             (causes[i].depth == causes[i - 1].depth && causes[i - 1].role == causes[i].role));
    for (const Conjunct::Part& part : i == 0 ? conjunct->parts : causes[i - 1].parts) {
      // A key may be an id.
      if (!(has_reason && part.is_indirect) && IsNamedState(part, *c.program))
        states.insert(part.variable + (part.path.empty() ? " = " : "[...] = ") + eval::ToString(part.value));
    }
  }
  std::string text;
  for (const std::string& state : states) text += (text.empty() ? ", with " : " and ") + state;
  return text;
}

}  // namespace kelpie::report
