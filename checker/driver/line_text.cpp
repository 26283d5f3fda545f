#include "checker/driver/line_text.h"

#include <algorithm>
#include <utility>

namespace kelpie::driver {

bool AsksForText(const resolve::ResolvedSpec& module, const resolve::Expr& e) {
  using resolve::Builtin;
  using resolve::ExprKind;
  const auto is_name = [&](resolve::ExprId id) {
    return id.is_valid() && module.expr(id).kind == ExprKind::kString && module.expr(id).text == "text";
  };
  const auto is = [](const resolve::Expr& one, Builtin builtin) {
    return one.kind == ExprKind::kBuiltin && one.builtin == builtin;
  };
  const auto is_event = [&](resolve::ExprId id) {
    return id.is_valid() && module.expr(id).kind == ExprKind::kVariable &&
           module.expr(id).variable == module.FindVariable("event");
  };
  const auto is_all_names = [&](resolve::ExprId id) {
    return id.is_valid() && is(module.expr(id), Builtin::kDomain) &&
           std::ranges::any_of(module.expr(id).operands, is_event);
  };
  if (is(e, Builtin::kIn) || is(e, Builtin::kNotIn)) return std::ranges::any_of(e.operands, is_name);
  if (e.kind == ExprKind::kApply && std::ranges::any_of(e.operands, is_name)) return true;
  if ((is(e, Builtin::kEqual) || is(e, Builtin::kNotEqual)) && std::ranges::any_of(e.operands, is_event)) return true;
  return std::ranges::any_of(e.operands, is_all_names) ||
         std::ranges::any_of(e.bounds, is_all_names, &resolve::Bound::set);
}

bool AsksForText(const resolve::ResolvedSpec& module) {
  return std::ranges::any_of(module.exprs, [&](const resolve::Expr& e) { return AsksForText(module, e); });
}

std::shared_ptr<const trace::LogLine> WithoutLineText(std::shared_ptr<const trace::LogLine> log) {
  if (!log || std::ranges::count(log->parts, "text", &trace::Value::Field::first) == 0) return log;
  trace::LogLine without = *log;
  std::erase_if(without.parts, [](const trace::Value::Field& part) { return part.first == "text"; });
  return std::make_shared<const trace::LogLine>(std::move(without));
}

}  // namespace kelpie::driver
