#include "checker/diff/spec_names.h"

#include "checker/diff/step.h"

namespace kelpie::diff {

SpecNames::SpecNames(eval::Evaluator& evaluator, const observe::Mapping* mapping) {
  const resolve::ResolvedSpec& spec = *evaluator.program().spec;
  for (std::uint32_t i = 0; i < spec.constants.size(); ++i) {
    const eval::Result<eval::Value> constant = evaluator.ConstantValue({i});
    if (!constant.ok()) continue;  // an operator
    if (!constant.value().is_set()) {
      Fix(constant.value());
      continue;
    }
    for (const eval::Value& element : constant.value().items()) {
      if (!IsName(element)) {
        Fix(element);
        continue;
      }
      std::optional<std::uint64_t>& known = classes_.try_emplace(ScalarHash(element), 0).first->second;
      if (known) known = eval::MixHash(*known + 1, i + 1);
    }
  }
  for (const resolve::Expr& expr : (mapping != nullptr ? *mapping->module()->spec : spec).exprs) {
    if (!expr.text.empty()) Fix(eval::Value::String(expr.text));
    for (const std::string& field : expr.fields) Fix(eval::Value::String(field));
  }
  // The model file may put a model value in the place of a definition, as in `None = None`.
  for (const resolve::Definition& definition : spec.definitions) Fix(eval::Value::ModelValue(definition.name));
}

void SpecNames::Fix(const eval::Value& value) {
  if (IsName(value)) classes_[ScalarHash(value)] = std::nullopt;
  for (std::size_t i = 0; (value.is_set() || value.is_function()) && i < value.size(); ++i) {
    if (value.is_function()) Fix(value.Key(i));
    Fix(value.item(i));
  }
}

std::optional<std::uint64_t> SpecNames::ClassOf(const eval::Value& value) const {
  if (!IsName(value)) return std::nullopt;
  const auto found = classes_.find(ScalarHash(value));
  if (found != classes_.end()) return found->second;
  return DecimalOf(value) ? std::nullopt : std::optional<std::uint64_t>(0);
}

}  // namespace kelpie::diff
