#include "checker/observe/types/captured_groups.h"

#include <map>
#include <set>

#include "checker/observe/types/type_inference.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprKind;

namespace {

bool GivesCaptures(const Program& module, ExprId id) {
  const Expr& e = module.expr(id);
  if (e.kind == ExprKind::kLet) return GivesCaptures(module, e.operands[0]);
  if (e.kind != ExprKind::kApply) return IsBuiltin(e, Builtin::kCaptures);
  return !module.spec->definition(module.Effective(e.definition)).is_recursive &&
         !module.IsReplacedByValue(e.definition) && GivesCaptures(module, module.Body(e.definition));
}

// The groups of the line at hand that the mapping does not convert itself.
std::set<ExprId> FindPlainGroups(const Program& module, UseFinder& uses) {
  std::set<ExprId> groups;
  for (std::uint32_t i = 0; i < module.spec->exprs.size(); ++i) {
    const Expr& e = module.spec->exprs[i];
    if (e.kind == ExprKind::kFunctionApply && GivesCaptures(module, e.operands[0]) && uses.Of({i}).reads_event)
      groups.insert({i});
  }
  for (const Expr& e : module.spec->exprs) {
    if (IsBuiltin(e, Builtin::kAtoi)) groups.erase(e.operands[0]);
  }
  return groups;
}

// Replaces the group by the integer, or else the Boolean, that it spells. Any other text stays as it is.
void ConvertGroup(program::ExprEditor& editor, ExprId id, bool is_integer) {
  const Expr written = editor.expr(id);
  const ExprId group = editor.Add(written);
  const auto matches = [&](const char* text) {
    return editor.Add(Builtin::kMatches, {group, editor.Add({.kind = ExprKind::kString, .text = text})}, {});
  };
  const ExprId test = matches(is_integer ? R"(^[-+]?\d{1,18}$)" : "^(true|True|TRUE|false|False|FALSE)$");
  const ExprId value = is_integer ? editor.Add(Builtin::kAtoi, {group}, {}) : matches("^[tT]");
  editor.Replace(
      id, {.kind = ExprKind::kIf, .level = written.level, .span = written.span, .operands = {test, value, group}});
}

}  // namespace

void ConvertCapturedGroups(program::ExprEditor& editor, UseFinder& uses, const eval::ConstantValues& constants,
                           std::span<const ExprId> formulas) {
  const Program& module = *editor.program();
  const std::set<ExprId> groups = FindPlainGroups(module, uses);
  if (groups.empty()) return;
  // A variable in the place of a group gets the type of what the group meets.
  program::ExprEditor probe(module);
  std::map<ExprId, std::uint32_t> slots;
  for (const ExprId group : groups) {
    slots[group] = probe.AddVariable("(group)", {});
    probe.Replace(group, {.kind = ExprKind::kVariable, .level = resolve::Level::kState, .variable = {slots[group]}});
  }
  TypeInference types(*probe.program(), nullptr, {*module.log_words, constants, true});
  const std::uint32_t event = uses.SlotsOf(UseFinder::Slot::kEvent).front();
  for (const ExprId formula : formulas) types.AddFormula(formula, event);
  for (const auto& [id, slot] : slots) {
    const ValueType* const type = types.OfVariable(slot);
    if (type == nullptr || type->Has(ValueType::kOpen | ValueType::kAnyText)) continue;
    const bool is_integer = type->Has(ValueType::kInteger) && !type->Has(ValueType::kNumberText);
    const bool is_boolean = type->Has(ValueType::kBoolean) && !type->Has(ValueType::kBooleanText);
    if (is_integer || is_boolean) ConvertGroup(editor, id, is_integer);
  }
}

}  // namespace kelpie::observe
