#include "trace/file/states/itf_values.h"

#include <algorithm>
#include <string>
#include <vector>

#include "trace/file/json_write.h"

namespace kelpie::trace::file {

namespace {

// One text for all the ways in which a value can be written.
std::string NormalText(const Value& value) {
  std::vector<std::string> parts;
  switch (value.kind()) {
    case ValueKind::kString:
    case ValueKind::kModelValue: return JsonString(value.text());
    case ValueKind::kBool: return value.as_bool() ? "true" : "false";
    case ValueKind::kInt: return std::to_string(value.as_int());
    case ValueKind::kBigInt: return value.text();
    case ValueKind::kUnknown: return "?";
    case ValueKind::kSet:
      for (const Value& element : value.elements()) parts.push_back(NormalText(element));
      break;
    case ValueKind::kSequence:
      for (const Value& item : value.elements())
        parts.push_back(std::to_string(parts.size() + 1) + ":" + NormalText(item));
      break;
    case ValueKind::kRecord:
      for (const auto& [name, item] : value.fields()) parts.push_back(JsonString(name) + ":" + NormalText(item));
      break;
    case ValueKind::kMap:
      for (const auto& [key, item] : value.entries()) parts.push_back(NormalText(key) + ":" + NormalText(item));
      break;
  }
  std::sort(parts.begin(), parts.end());
  parts.erase(std::unique(parts.begin(), parts.end()), parts.end());
  const bool is_set = value.kind() == ValueKind::kSet;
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
  return value.is_unknown() || std::any_of(value.elements().begin(), value.elements().end(), HasUnknownPart) ||
         std::any_of(value.fields().begin(), value.fields().end(),
                     [](const Value::Field& field) { return HasUnknownPart(field.second); }) ||
         std::any_of(value.entries().begin(), value.entries().end(), [](const Value::Entry& entry) {
           return HasUnknownPart(entry.first) || HasUnknownPart(entry.second);
         });
}

}  // namespace kelpie::trace::file
