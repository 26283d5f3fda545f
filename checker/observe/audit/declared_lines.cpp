#include "checker/observe/audit/declared_lines.h"

#include <algorithm>

#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

DeclaredLines::DeclaredLines(MappedStates& states, ExprId body) : states_(states) {
  Add(body);
  for (Search& search : searches_) search.pattern = std::make_unique<eval::TextPattern>(search.text);
}

void DeclaredLines::Add(ExprId disjunct) {
  constexpr std::size_t kPatternsMax = 64;  // the automaton of more would outgrow its memory
  const Program& module = states_.module();
  const resolve::Expr& e = module.expr(disjunct);
  if (e.kind == resolve::ExprKind::kOr) {
    for (const ExprId operand : e.operands) Add(operand);
    return;
  }
  const bool is_search = IsBuiltin(e, resolve::Builtin::kMatches) && states_.evaluator().uses_caches() &&
                         module.Replaces(e.builtin, e.is_instanced) == nullptr &&
                         module.expr(e.operands[1]).kind == resolve::ExprKind::kString;
  if (!is_search) return others_.push_back(disjunct);
  const std::optional<FieldPath>& field = states_.uses().Of(e.operands[0]).path;
  const std::string& pattern = module.expr(e.operands[1]).text;
  // A quotation that is not closed would go on in the next pattern.
  if (!field || pattern.find(R"(\Q)") != std::string::npos) return others_.push_back(disjunct);
  auto search = std::ranges::find_if(searches_, [&](const Search& one) {
    return one.disjuncts.size() < kPatternsMax && one.field->names.size() == field->names.size() &&
           one.field->Text() == field->Text();
  });
  if (search == searches_.end()) search = searches_.insert(search, {&*field});
  search->text += (search->disjuncts.empty() ? "(?:" : "|(?:") + pattern + ")";
  search->disjuncts.push_back(disjunct);
}

bool DeclaredLines::HoldsAny(const std::vector<ExprId>& disjuncts, const eval::State& frame) {
  return std::ranges::any_of(disjuncts, [&](ExprId one) { return states_.DecideWhole(one, frame).value_or(false); });
}

bool DeclaredLines::Holds(const eval::State& frame) {
  const auto finds = [&](const Search& search) {
    const eval::Value* const value = search.field->In(states_.EventOf(frame));
    if (value == nullptr) return false;
    const bool is_plain = value->is_name() && search.pattern->error().empty();
    return is_plain ? search.pattern->OccursIn(value->symbol().text()) : HoldsAny(search.disjuncts, frame);
  };
  return std::ranges::any_of(searches_, finds) || HoldsAny(others_, frame);
}

}  // namespace kelpie::observe
