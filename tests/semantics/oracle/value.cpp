#include "tests/semantics/oracle/value.h"

#include <algorithm>

namespace kelpie::oracle {

namespace {

std::string JsonArray(const std::vector<Value>& items) {
  std::string text;
  for (const Value& item : items) text += (text.empty() ? "" : ",") + item.json();
  return "[" + text + "]";
}

}  // namespace

std::string Join(const std::vector<std::string>& parts, const std::string& separator) {
  std::string text;
  for (std::size_t i = 0; i < parts.size(); ++i) text += (i == 0 ? "" : separator) + parts[i];
  return text;
}

std::string JsonString(const std::string& text) {
  std::string quoted = "\"";
  for (const char c : text) {
    if (static_cast<unsigned char>(c) < ' ') {
      quoted += {'\\', 'u', '0', '0', c < 16 ? '0' : '1', "0123456789abcdef"[c % 16]};
      continue;
    }
    if (c == '"' || c == '\\') quoted += '\\';
    quoted += c;
  }
  return quoted + "\"";
}

Value Value::Bool(bool truth) {
  return Value({.kind = Kind::kBool, .number = truth ? 1 : 0, .json = truth ? "true" : "false"});
}

Value Value::Int(std::int64_t number) {
  return Value({.kind = Kind::kInt, .number = number, .json = std::to_string(number)});
}

Value Value::String(const std::string& text) {
  return Value({.kind = Kind::kString, .text = text, .json = JsonString(text)});
}

Value Value::ModelValue(const std::string& name) {
  return Value({.kind = Kind::kModelValue, .text = name, .json = R"({"#model":)" + JsonString(name) + "}"});
}

Value Value::Set(std::vector<Value> elements) {
  std::sort(elements.begin(), elements.end());
  elements.erase(std::unique(elements.begin(), elements.end()), elements.end());
  std::string json = R"({"#set":)" + JsonArray(elements) + "}";
  return Value({.kind = Kind::kSet, .items = std::move(elements), .json = std::move(json)});
}

Value Value::Sequence(const std::vector<Value>& items) {
  std::map<Value, Value> entries;
  for (const Value& item : items) entries.emplace(Int(static_cast<std::int64_t>(entries.size()) + 1), item);
  return Function(entries);
}

Value Value::Function(const std::map<Value, Value>& entries) {
  Data data{.kind = Kind::kFunction};
  bool is_sequence = true;
  bool is_record = true;
  for (const auto& [key, item] : entries) {
    data.keys.push_back(key);
    data.items.push_back(item);
    is_sequence &= key.kind() == Kind::kInt && key.number() == static_cast<std::int64_t>(data.keys.size());
    is_record &= key.kind() == Kind::kString && !key.data_->text.starts_with('#');
  }
  if (is_sequence) {
    data.json = JsonArray(data.items);
    return Value(std::move(data));
  }
  std::vector<std::string> parts;
  parts.reserve(entries.size());
  for (const auto& [key, item] : entries) {
    parts.push_back(is_record ? key.json() + ":" + item.json() : JsonArray({key, item}));
  }
  data.json = is_record ? "{" + Join(parts, ",") + "}" : R"({"#map":[)" + Join(parts, ",") + "]}";
  return Value(std::move(data));
}

std::string Value::ToTla() const {
  if (kind() == Kind::kBool) return number() != 0 ? "TRUE" : "FALSE";
  if (kind() == Kind::kModelValue) return data_->text;
  if (kind() != Kind::kSet && kind() != Kind::kFunction) return json();
  const bool has_keys = kind() == Kind::kFunction && !is_sequence();
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < items().size(); ++i) {
    parts.push_back((has_keys ? keys()[i].ToTla() + " :> " : "") + items()[i].ToTla());
  }
  if (has_keys) return "(" + Join(parts, " @@ ") + ")";
  return is_sequence() ? "<<" + Join(parts, ", ") + ">>" : "{" + Join(parts, ", ") + "}";
}

bool Value::Contains(const Value& element) const {
  return kind() == Kind::kSet && std::binary_search(items().begin(), items().end(), element);
}

const Value* Value::Apply(const Value& key) const {
  const auto found = std::lower_bound(keys().begin(), keys().end(), key);
  return found != keys().end() && *found == key ? &items()[found - keys().begin()] : nullptr;
}

Value Value::With(const Value& key, const Value& item) const {
  std::map<Value, Value> entries = {{key, item}};
  for (std::size_t i = 0; i < keys().size(); ++i) entries.emplace(keys()[i], items()[i]);
  return Function(entries);
}

bool operator<(const Value& a, const Value& b) {
  if (a.kind() != b.kind()) return a.kind() < b.kind();
  return a.kind() == Value::Kind::kInt ? a.number() < b.number() : a.json() < b.json();
}

}  // namespace kelpie::oracle
