#include "checker/diff/step.h"

#include <functional>

#include "checker/report/phrases.h"
#include "trace/value/event_names.h"
#include "trace/value/text.h"

namespace kelpie::diff {

std::string FieldName(const Field& field) {
  switch (field.kind) {
    case Field::Kind::kArgument: return field.name;
    case Field::Kind::kLine: return "event." + field.name;
    case Field::Kind::kRead: return observe::PathText(field.name, field.path);
    case Field::Kind::kUpdate: break;
  }
  const std::string place = observe::PathText(field.name, field.path);
  return field.op == trace::UpdateOp::kSet ? place + "'" : place + " (" + std::string(trace::NameOf(field.op)) + ")";
}

std::string FieldValueText(const Field& field) {
  return field.is_text ? field.value.symbol().text() : eval::ToString(field.value);
}

std::string ScalarText(const eval::Value& value) {
  if (value.is_bool()) return value.as_bool() ? "true" : "false";
  return value.is_int() ? std::to_string(value.as_int()) : value.symbol().text();
}

std::string StepText(const Step& step, std::size_t length_max) {
  std::string arguments;
  std::string facts;
  for (const Field& field : step.fields) {
    std::string& text = field.kind == Field::Kind::kArgument ? arguments : facts;
    if (text.size() > length_max) continue;
    text.append(text.empty() ? "" : ", ").append(FieldName(field)).append(" = ");
    text += field.is_text ? field.value.symbol().text() : eval::ShortText(field.value);
  }
  return report::Shorten(
      step.action + (arguments.empty() ? "" : "(" + arguments + ")") + (facts.empty() ? "" : " with " + facts),
      length_max);
}

std::string PlaceText(const refine::EventReference& where) {
  return where.line > 0 ? where.file + ":" + std::to_string(where.line) : where.file;
}

std::uint64_t TextHash(std::string_view text) { return std::hash<std::string_view>()(text); }

std::uint64_t ScalarHash(const eval::Value& value) {
  const bool is_number = value.is_int() || value.is_bool();
  return eval::MixHash(static_cast<std::uint64_t>(value.kind()) + 1,
                       is_number ? static_cast<std::uint64_t>(value.as_int()) : TextHash(value.symbol().text()));
}

std::uint64_t ValueHash(const eval::Value& value) {
  if (value.is_scalar()) return ScalarHash(value);
  auto sum = static_cast<std::uint64_t>(value.kind());
  for (std::size_t i = 0; i < value.size(); ++i)
    sum += eval::MixHash(value.is_set() ? 0 : ValueHash(value.Key(i)), ValueHash(value.item(i)));
  return sum;
}

std::optional<double> DecimalOf(const eval::Value& value) {
  if (value.kind() != eval::ValueKind::kString) return std::nullopt;
  const std::string& text = value.symbol().text();
  if (text.find('.') == std::string::npos) return std::nullopt;
  double number = 0;
  return trace::ParseNumber(text, number) ? std::optional(number) : std::nullopt;
}

}  // namespace kelpie::diff
