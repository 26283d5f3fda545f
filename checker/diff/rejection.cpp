#include "checker/diff/rejection.h"

#include "checker/report/phrases.h"

namespace kelpie::diff {

std::string Rejection::Text() const {
  return kind + (conjunct.empty() ? "" : " `" + report::Shorten(conjunct, 120) + "`") + " is false" +
         (place.empty() ? "" : " (" + place + ")");
}

Rejection RejectionOf(const report::CheckCase& violation) {
  if (violation.result.explanations.empty()) {
    for (const liveness::PropertyProgress& property : violation.result.liveness) {
      if (property.status == liveness::LivenessStatus::kViolated) return {"the property " + property.name, "", ""};
    }
    return {"the next-state relation", "", ""};
  }
  const refine::Explanation& why = violation.result.explanations.front();
  Rejection rejection;
  switch (why.check) {
    case refine::Check::kGuard: rejection.kind = "the guard"; break;
    case refine::Check::kInvariant: rejection.kind = "the invariant " + why.name; break;
    case refine::Check::kActionProperty: rejection.kind = "the property " + why.name; break;
    case refine::Check::kDisjunct: return {"the claim that Next takes " + why.action, "", ""};
    default: rejection.kind = "the conjunct"; break;
  }
  tla::Span span = why.formula ? why.formula->span : why.clause;
  if (const auto* const first = eval::FirstFalseOf(why.conjuncts)) span = violation.program->expr(first->expr).span;
  if (!span.is_known() && !why.core.empty()) span = violation.program->expr(why.core.front()).span;
  if (span.is_known()) {
    rejection.conjunct = report::OneLine(violation.sources->TextOf(span));
  } else if (why.mismatch) {
    rejection.kind = "the logged value";
    rejection.conjunct = observe::PathText(*violation.program, why.mismatch->path) + " = " + why.mismatch->found;
  }
  rejection.place = report::PlaceText(*violation.sources, span.is_known() ? span : why.span);
  return rejection;
}

}  // namespace kelpie::diff
