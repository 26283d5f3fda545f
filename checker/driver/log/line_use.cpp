#include "checker/driver/log/line_use.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

namespace kelpie::driver {

namespace {

bool IsEndOfOperation(std::string_view name) { return name == "call" || name == "return"; }

// The expressions whose value is the line, its call or its return.
class LineExpressions {
 public:
  LineExpressions(const resolve::ResolvedSpec& module, const std::vector<resolve::ExprId>& all)
      : module_(module), event_(module.FindVariable("event")) {
    for (std::size_t known = SIZE_MAX; known != lines_.size() + parameters_.size();) {
      known = lines_.size() + parameters_.size();
      for (const resolve::ExprId id : all) Visit(id);
    }
  }

  [[nodiscard]] const std::set<resolve::ExprId>& all() const { return lines_; }
  [[nodiscard]] bool IsSelection(const resolve::Expr& e) const {
    return (e.kind == resolve::ExprKind::kField || e.kind == resolve::ExprKind::kFunctionApply) &&
           lines_.contains(e.operands[0]);
  }
  // Nothing if the name is computed. Requires: IsSelection(e).
  [[nodiscard]] std::optional<std::string> SelectedName(const resolve::Expr& e) const {
    if (e.kind == resolve::ExprKind::kField) return e.text;
    const resolve::Expr& key = module_.expr(e.operands[1]);
    return key.kind == resolve::ExprKind::kString ? std::optional(key.text) : std::nullopt;
  }

 private:
  void Visit(resolve::ExprId id) {
    using resolve::ExprKind;
    const resolve::Expr& e = module_.expr(id);
    for (std::size_t i = 0; e.kind == ExprKind::kApply && i < e.operands.size(); ++i) {
      const auto& parameters = module_.definition(e.definition).parameters;
      if (lines_.contains(e.operands[i]) && i < parameters.size()) parameters_.insert(parameters[i].local);
    }
    if ((e.kind == ExprKind::kVariable && e.variable == event_) ||
        (e.kind == ExprKind::kLocal && parameters_.contains(e.local)) ||
        (e.kind == ExprKind::kApply && lines_.contains(module_.definition(e.definition).body)) ||
        (IsSelection(e) && IsEndOfOperation(SelectedName(e).value_or(""))))
      lines_.insert(id);
  }

  const resolve::ResolvedSpec& module_;
  std::optional<resolve::VariableId> event_;
  std::set<resolve::ExprId> lines_;
  std::set<resolve::LocalId> parameters_;
};

}  // namespace

LineUse::LineUse(const resolve::ResolvedSpec& module, const std::set<resolve::ExprId>* within) {
  using resolve::Builtin;
  using resolve::ExprKind;
  std::vector<resolve::ExprId> all;
  for (std::uint32_t i = 0; i < module.exprs.size(); ++i) {
    if (within != nullptr && !within->contains(resolve::ExprId{i})) continue;
    const resolve::Expr& e = module.expr(all.emplace_back(resolve::ExprId{i}));
    if (e.kind == ExprKind::kField) fields_.insert(e.text);
    if (e.kind == ExprKind::kString) strings_.insert(e.text);
  }
  const LineExpressions lines(module, all);
  const auto is = [](const resolve::Expr& e, Builtin builtin) {
    return e.kind == ExprKind::kBuiltin && e.builtin == builtin;
  };
  std::set<resolve::ExprId> other_uses = lines.all();
  for (const auto& definition : module.definitions) other_uses.erase(definition.body);
  for (const resolve::ExprId id : all) {
    const resolve::Expr& e = module.expr(id);
    if (e.kind == ExprKind::kApply) {
      for (const resolve::ExprId operand : e.operands) other_uses.erase(operand);
    } else if (lines.IsSelection(e)) {
      other_uses.erase(e.operands[0]);
      const std::optional<std::string> name = lines.SelectedName(e);
      if (name) selected_.insert(*name);
      has_computed_name_ = has_computed_name_ || !name;
    } else if ((is(e, Builtin::kIn) || is(e, Builtin::kNotIn)) && is(module.expr(e.operands[1]), Builtin::kDomain)) {
      const resolve::Expr& name = module.expr(e.operands[0]);
      const bool may_be_text = name.kind == ExprKind::kString ? name.text == "text" : strings_.contains("text");
      if (!may_be_text) other_uses.erase(module.expr(e.operands[1]).operands[0]);
    }
  }
  may_notice_text_ = !other_uses.empty();
}

bool LineUse::MayRead(std::string_view field) const {
  if (Selects(field)) return true;
  return (may_notice_text_ && fields_.contains(field)) ||
         ((may_notice_text_ || has_computed_name_) && strings_.contains(field));
}

std::optional<trace::Event> WithoutLineText(const trace::Event& line) {
  using Field = trace::Value::Field;
  if (!line.log || line.log->parts.empty() || line.claims.empty()) return std::nullopt;
  const auto is_text = [](const Field& field) { return field.first == "text"; };
  // A field `text` that a call or a return has itself is among the operation's fields, or the two differ in it.
  const std::vector<Field>& own = line.claims[0].args.named;
  const bool are_both_own = line.log->is_text || std::ranges::count(line.log->differing, "text") > 0;
  const auto is_added_text = [&](const Field& field) {
    return is_text(field) && !are_both_own && !field.second.is_unknown() && std::ranges::count(own, field) == 0;
  };
  trace::LogLine log = *line.log;
  std::size_t removed = std::erase_if(log.parts, is_text);
  for (auto& [name, part] : log.parts) {
    if (!IsEndOfOperation(name)) continue;
    std::vector<Field> fields = part.fields();
    removed += std::erase_if(fields, is_added_text);
    part = trace::Value::Record(std::move(fields));
  }
  if (removed == 0) return std::nullopt;
  trace::Event without = line;
  without.log = std::make_shared<const trace::LogLine>(std::move(log));
  return without;
}

}  // namespace kelpie::driver
