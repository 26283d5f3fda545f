#include "checker/observe/mapping/specificity.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

namespace {

bool IsRefinedBy(const Specificity& wide, const Specificity& narrow) {
  const auto is_part = [&](const std::string& literal) {
    return std::ranges::any_of(narrow.literals,
                               [&](const std::string& one) { return one.find(literal) != std::string::npos; });
  };
  return std::ranges::includes(narrow.fields, wide.fields) && std::ranges::all_of(wide.literals, is_part);
}

std::pair<std::size_t, std::size_t> WeightOf(const Specificity& one) {
  std::size_t length = 0;
  for (const std::string& literal : one.literals) length += literal.size();
  return {one.condition_count, length};
}

}  // namespace

void Specificity::Add(const resolve::ResolvedSpec& module, const MappingFormula::Node& condition) {
  using resolve::ExprKind;
  if (!condition.uses->reads_event) return;
  ++condition_count;
  for (const FieldPath& field : condition.uses->fields) fields.insert(field.Text());
  std::set<std::uint32_t> entered;
  for (std::vector<ExprId> open = {condition.expr}; !open.empty();) {
    const resolve::Expr& e = module.expr(open.back());
    open.pop_back();
    if (e.kind == ExprKind::kString) literals.insert(e.text);
    if (e.kind == ExprKind::kInt) literals.insert("(" + std::to_string(e.integer) + ")");  // 0 is no part of 50
    if (e.kind == ExprKind::kApply && entered.insert(e.definition.index).second)
      open.push_back(module.definition(e.definition).body);
    if (e.kind != ExprKind::kSetEnumeration) resolve::ForEachPart(e, [&](ExprId part) { open.push_back(part); });
  }
}

bool Specificity::Outranks(const Specificity& other) const {
  const bool are_related = IsRefinedBy(*this, other) || IsRefinedBy(other, *this);
  if (!are_related && has_action != other.has_action) return has_action;
  return WeightOf(*this) > WeightOf(other);
}

}  // namespace kelpie::observe
