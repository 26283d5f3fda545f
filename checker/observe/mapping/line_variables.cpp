#include "checker/observe/mapping/line_variables.h"

#include <algorithm>
#include <string>

#include "tla/resolve/builtins.h"

namespace kelpie::observe {

namespace {

constexpr std::array kLineOperators = {resolve::Builtin::kLinePrefix, resolve::Builtin::kLineFile,
                                       resolve::Builtin::kLineNumber};

constexpr std::string_view kTimeModule = "KelpieTime";
constexpr const char* kStampVariable = "Kelpie!LineTime";

// No module can declare such a name.
std::string LineVariableName(resolve::Builtin builtin) {
  return "Kelpie!" + std::string(resolve::InfoOf(builtin).text);
}

bool IsLineOperator(const resolve::Expr& e) {
  return e.kind == resolve::ExprKind::kBuiltin && std::ranges::count(kLineOperators, e.builtin) > 0;
}

}  // namespace

bool ReadsLineTime(const resolve::ResolvedSpec& module) {
  return std::ranges::any_of(module.exprs, [&](const resolve::Expr& e) {
    return e.definition.is_valid() && module.definition(e.definition).module == kTimeModule &&
           e.span.file != module.definition(e.definition).span.file;
  });
}

std::shared_ptr<const resolve::ResolvedSpec> WithLineVariables(std::shared_ptr<const resolve::ResolvedSpec> module) {
  const bool reads_time = ReadsLineTime(*module);
  if (!reads_time && std::ranges::none_of(module->exprs, IsLineOperator)) return module;
  auto edited = std::make_shared<resolve::ResolvedSpec>(*module);
  for (resolve::Expr& e : edited->exprs) {
    if (!IsLineOperator(e)) continue;
    const std::string name = LineVariableName(e.builtin);
    const resolve::VariableId added{static_cast<std::uint32_t>(edited->variables.size())};
    e.kind = resolve::ExprKind::kVariable;
    e.variable = edited->FindVariable(name).value_or(added);
    if (e.variable == added) edited->variables.push_back({name, e.span});
  }
  if (!reads_time) return edited;
  const resolve::VariableId stamp{static_cast<std::uint32_t>(edited->variables.size())};
  edited->variables.push_back({kStampVariable, {}});
  for (const resolve::Definition& definition : edited->definitions) {
    if (definition.module != kTimeModule || !definition.name.ends_with("Stamp")) continue;
    edited->exprs[definition.body.index] = {.kind = resolve::ExprKind::kVariable,
                                            .level = resolve::Level::kState,
                                            .span = definition.span,
                                            .variable = stamp};
  }
  return edited;
}

LineVariables::LineVariables(const resolve::ResolvedSpec& module) {
  std::ranges::transform(kLineOperators, variables_.begin(),
                         [&](resolve::Builtin builtin) { return module.FindVariable(LineVariableName(builtin)); });
}

bool LineVariables::Contains(resolve::VariableId variable) const {
  return std::ranges::count(variables_, std::optional(variable)) > 0;
}

void LineVariables::Set(const trace::Event& event, LinePlace place, eval::State& frame) const {
  const auto& [prefix, file, number] = variables_;
  if (prefix) frame[prefix->index] = eval::Value::String(event.log ? std::string_view(event.log->prefix) : "");
  if (file) frame[file->index] = eval::Value::String(place.path.substr(place.path.rfind('/') + 1));
  if (number) frame[number->index] = eval::Value::Int(static_cast<std::int64_t>(place.line));
}

LineStamp::LineStamp(const resolve::ResolvedSpec& module) : variable_(module.FindVariable(kStampVariable)) {}

void LineStamp::Set(const trace::Event& event, eval::State& frame) const {
  if (!variable_) return;
  constexpr std::int64_t kNsPerMs = 1'000'000;
  // In a log, `hybrid_ns` may be a time of LogFields in any unit.
  const std::optional<std::int64_t> time_ns = event.wall_ns || event.log ? event.wall_ns : event.hybrid_ns;
  frame[variable_->index] = eval::Value::Int(time_ns >= 0 ? time_ns.value_or(0) / kNsPerMs : -1);
}

}  // namespace kelpie::observe
