#include "checker/report/coverage.h"

#include <algorithm>
#include <tuple>
#include <unordered_map>

#include "checker/refine/explain/clause.h"
#include "checker/report/phrases.h"

namespace kelpie::report {
namespace {

using resolve::ExprId;
using resolve::ExprKind;
using tla::Span;

bool IsBefore(const Span& a, const Span& b) {
  return a.file == b.file && std::tie(a.end_line, a.end_column) <= std::tie(b.line, b.column);
}
// Does `condition` follow from `earlier`, which is never true either?
bool FollowsFrom(const UntrueCondition& condition, const UntrueCondition& earlier) {
  return refine::IsWithin(condition.span, earlier.span) ||
         (refine::IsWithin(earlier.span, condition.parent) && IsBefore(earlier.span, condition.span));
}

// A condition that was reached is explained by one in the body of the operator that it applies. One that was not is
// explained by an application of its own operator that was not reached either.
bool IsExplainedBy(const UntrueCondition& condition, const UntrueCondition& other) {
  if (condition.place.is_reached) return refine::IsWithin(other.span, condition.body);
  return !other.place.is_reached && refine::IsWithin(condition.span, other.body);
}

// An invariant that was never asked about more than this looks like one that holds.
std::string InvariantAround(const Span& span, const program::Program& program) {
  for (const program::Invariant& invariant : program.invariants) {
    if (refine::IsWithin(span, program.expr(invariant.expr).span)) return "  (invariant " + invariant.name + ")";
  }
  return "";
}

}  // namespace

std::vector<UntrueCondition> UntrueConditions(const std::vector<eval::TruthCount>& truths,
                                              const program::Program& program) {
  std::unordered_map<std::uint32_t, Span> parents;
  for (const resolve::Expr& e : program.spec->exprs) {
    if (e.kind != ExprKind::kAnd && e.kind != ExprKind::kOr && e.kind != ExprKind::kBuiltin) continue;
    for (const ExprId operand : e.operands) parents.emplace(operand.index, e.span);
  }
  std::vector<UntrueCondition> conditions;
  for (const eval::TruthCount& truth : truths) {
    const resolve::Expr& e = program.expr(truth.expr);
    if (truth.held_count > 0 || !e.span.is_known()) continue;
    const ExprId body = e.kind == ExprKind::kApply ? program.Body(e.definition) : ExprId();
    conditions.push_back({.place = {truth.expr, truth.evaluated_count > 0},
                          .span = e.span,
                          .parent = parents[truth.expr.index],
                          .body = body.is_valid() ? program.expr(body).span : Span()});
  }
  return conditions;
}

std::vector<DeadPlace> DeadPlaces(const std::vector<UntrueCondition>& conditions) {
  std::vector<DeadPlace> places;
  for (auto one = conditions.begin(); one != conditions.end(); ++one) {
    const auto implies = [&](const UntrueCondition& other) { return FollowsFrom(*one, other); };
    const auto explains = [&](const UntrueCondition& other) { return IsExplainedBy(*one, other); };
    if (std::none_of(conditions.begin(), one, implies) && std::none_of(conditions.begin(), conditions.end(), explains))
      places.push_back(one->place);
  }
  return places;
}

std::vector<DeadPlace> DeadPlaces(const std::vector<eval::TruthCount>& truths, const program::Program& program) {
  return DeadPlaces(UntrueConditions(truths, program));
}

bool ComesBefore(const Span& left, const Span& right) {
  return std::tuple(left.file.index, left.line, left.column, right.end_line, right.end_column) <
         std::tuple(right.file.index, right.line, right.column, left.end_line, left.end_column);
}

void SortByText(std::vector<eval::TruthCount>& truths, const program::Program& program) {
  std::sort(truths.begin(), truths.end(), [&](const eval::TruthCount& a, const eval::TruthCount& b) {
    const Span& left = program.expr(a.expr).span;
    const Span& right = program.expr(b.expr).span;
    return left == right ? a.expr.index < b.expr.index : ComesBefore(left, right);
  });
}

void SortByText(std::vector<refine::GuardCount>& guards, const program::Program& program) {
  std::stable_sort(guards.begin(), guards.end(), [&](const refine::GuardCount& a, const refine::GuardCount& b) {
    return ComesBefore(program.expr(a.expr).span, program.expr(b.expr).span);
  });
}

std::string DeadPlacesText(const std::vector<eval::TruthCount>& truths, const program::Program& program,
                           const tla::SourceMap& sources) {
  std::string out;
  for (const DeadPlace& place : DeadPlaces(truths, program)) {
    const Span& span = program.expr(place.expr).span;
    out += std::string(place.is_reached ? "  never true:    " : "  never reached: ") +
           Pad(PlaceText(sources, span), 32) + "  " + Shorten(OneLine(sources.TextOf(span)), 64) +
           InvariantAround(span, program) + "\n";
  }
  const auto held =
      std::count_if(truths.begin(), truths.end(), [](const eval::TruthCount& truth) { return truth.held_count > 0; });
  out += "  " + std::to_string(held) + " of " + std::to_string(truths.size()) +
         " guards, branches and conditions were true at least once\n";
  return out;
}

std::string CoverageText(const explore::ExploreResult& result, const program::Program& program,
                         const tla::SourceMap& sources) {
  std::size_t width = 6;
  for (const explore::ActionCount& action : result.actions) width = std::max(width, action.name.size());
  const auto line = [&](const std::string& name, const std::string& generated, const std::string& distinct) {
    return "  " + Pad(name, width) + " " + PadLeft(generated, 13) + " " + PadLeft(distinct, 13) + "\n";
  };
  std::string out = line("action", "generated", result.behavior_count > 0 ? "taken" : "distinct");
  for (const explore::ActionCount& action : result.actions) {
    out += line(action.name, std::to_string(action.generated_count), std::to_string(action.distinct_count));
  }
  return out + DeadPlacesText(result.truths, program, sources);
}

}  // namespace kelpie::report
