#include "impl/drive/fields.h"

#include <algorithm>
#include <cctype>

namespace kelpie::drive {
namespace {

// Names become parts of keys and rows, which have no escapes.
bool IsName(const trace::Value& value) {
  if (value.kind() != trace::ValueKind::kString && value.kind() != trace::ValueKind::kModelValue) return false;
  const auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  return !value.text().empty() && std::ranges::all_of(value.text(), is_allowed);
}

[[noreturn]] void Reject(std::string_view field, const std::string& expected) {
  throw BadRequest("`" + std::string(field) + "` must be " + expected);
}

}  // namespace

const trace::Value* Fields::Find(std::string_view field) const {
  for (const auto& [name, value] : record_->fields()) {
    if (name == field) return &value;
  }
  return nullptr;
}

Fields Fields::Object(std::string_view field) const {
  static const trace::Value empty;
  const trace::Value* value = Find(field);
  return Fields(value == nullptr ? empty : *value);
}

std::string Fields::Name(std::string_view field) const {
  const trace::Value* value = Find(field);
  if (value == nullptr || !IsName(*value)) Reject(field, "a name of letters, digits and underscores");
  return value->text();
}

std::vector<std::string> Fields::Names(std::string_view field) const {
  const trace::Value* value = Find(field);
  if (value == nullptr || value->elements().empty() || value->elements().size() > kNamesMax ||
      !std::ranges::all_of(value->elements(), IsName)) {
    Reject(field, "a set of 1 to " + std::to_string(kNamesMax) + " names");
  }
  std::vector<std::string> names;
  for (const trace::Value& element : value->elements()) names.push_back(element.text());
  std::ranges::sort(names);
  names.erase(std::unique(names.begin(), names.end()), names.end());
  return names;
}

std::int64_t Fields::Integer(std::string_view field, std::int64_t min, std::int64_t max) const {
  const trace::Value* value = Find(field);
  if (value == nullptr || value->kind() != trace::ValueKind::kInt || value->as_int() < min || value->as_int() > max) {
    Reject(field, "an integer from " + std::to_string(min) + " to " + std::to_string(max));
  }
  return value->as_int();
}

}  // namespace kelpie::drive
