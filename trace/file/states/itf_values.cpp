#include "trace/file/states/itf_values.h"

#include <algorithm>
#include <set>
#include <string>

#include "trace/file/json_write.h"

namespace kelpie::trace::file {

namespace {

// One text for all the ways in which a value can be written.
std::string NormalText(const Value& value) {
  switch (value.kind()) {
    case ValueKind::kString:
    case ValueKind::kModelValue: return JsonString(value.text());
    case ValueKind::kBool: return value.as_bool() ? "true" : "false";
    case ValueKind::kInt: return std::to_string(value.as_int());
    case ValueKind::kBigInt: return value.text();
    case ValueKind::kUnknown: return "?";
    default: break;
  }
  const bool is_set = value.kind() == ValueKind::kSet;
  std::set<std::string> parts;
  for (const Value& item : value.elements())
    parts.insert((is_set ? "" : std::to_string(parts.size() + 1) + ":") + NormalText(item));
  for (const auto& [name, item] : value.fields()) parts.insert(JsonString(name) + ":" + NormalText(item));
  for (const auto& [key, item] : value.entries()) parts.insert(NormalText(key) + ":" + NormalText(item));
  std::string text = is_set ? "{" : "(";
  for (const std::string& part : parts) text.append(part).append(",");
  return text.append(is_set ? "}" : ")");
}

}  // namespace

bool IsSameInItf(const Value& a, const Value& b) {
  if (a == b) return true;
  const bool is_scalar = a.kind() == ValueKind::kInt || a.kind() == ValueKind::kString;
  return !(is_scalar && a.kind() == b.kind()) && NormalText(a) == NormalText(b);
}

bool HasUnknownPart(const Value& value) {
  return value.is_unknown() || std::ranges::any_of(value.elements(), HasUnknownPart) ||
         std::ranges::any_of(value.fields(), HasUnknownPart, &Value::Field::second) ||
         std::ranges::any_of(value.entries(), HasUnknownPart, &Value::Entry::first) ||
         std::ranges::any_of(value.entries(), HasUnknownPart, &Value::Entry::second);
}

}  // namespace kelpie::trace::file
