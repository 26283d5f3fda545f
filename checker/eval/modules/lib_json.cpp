// Json: values as JSON text, and files of it.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "checker/eval/modules/json_text.h"
#include "checker/eval/modules/library.h"

namespace kelpie::eval {

namespace {

// --- values to text. The library writes only strings, because it has no integers beyond 64 bits.

void AppendJsonText(const std::string& text, std::string& out) {
  out += nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);  // text in specs is UTF-8
}

void AppendJsonValue(const Value& value, std::string& out);

// TLC's names for the places of a tuple begin with 0.
void AppendJsonObject(const Value& function, std::string& out) {
  out += '{';
  for (std::size_t i = 0; i < function.size(); ++i) {
    const Value key = function.is_sequence() ? Value::Int(static_cast<std::int64_t>(i)) : function.Key(i);
    if (i > 0) out += ',';
    AppendJsonText(key.kind() == ValueKind::kString ? key.symbol().text() : ToString(key), out);
    out += ':';
    AppendJsonValue(function.items()[i], out);
  }
  out += '}';
}

void AppendJsonValue(const Value& value, std::string& out) {
  switch (value.kind()) {
    case ValueKind::kBool: out += value.as_bool() ? "true" : "false"; return;
    case ValueKind::kInt:
    case ValueKind::kBigInt: out += ToString(value); return;
    case ValueKind::kString:
    case ValueKind::kModelValue: return AppendJsonText(value.symbol().text(), out);
    case ValueKind::kFunction: return AppendJsonObject(value, out);
    case ValueKind::kLazy:
    case ValueKind::kUnset: out += "null"; return;
    case ValueKind::kSet:
    case ValueKind::kSequence: break;
  }
  out += '[';
  for (std::size_t i = 0; i < value.size(); ++i) {
    if (i > 0) out += ',';
    AppendJsonValue(value.items()[i], out);
  }
  out += ']';
}

std::string JsonTextOf(const Value& value) {
  std::string text;
  AppendJsonValue(value, text);
  return text;
}

Value ToJson(Operands& o) { return Value::String(JsonTextOf(o.Any(0))); }

Value ToJsonArray(Operands& o) {
  const Value value = o.Any(0);
  if (!value.is_set() && !value.is_function()) o.Expected(0, "a set, sequence or function", value);
  return Value::String(JsonTextOf(value));
}

Value ToJsonObject(Operands& o) { return Value::String(JsonObjectText(o.Function(0))); }

// --- files

Value Read(Operands& o, Builtin builtin) {
  const std::string path = o.Text(0);
  FileValues& known = o.files();
  if (const auto found = known.find({builtin, path}); found != known.end()) return found->second;
  const std::optional<std::string> text = ReadFile(o, path);
  if (!text) {
    o.Fail(ErrorKind::kFile, std::string(o.name()) + ": there is no file `" + path + "`",
           "a path that does not begin with / is looked for in the folder where the command runs");
  }
  const JsonLimits limits{o.options().limits.depth_max, o.options().limits.set_size_max};
  JsonFault fault;
  const auto read = builtin == Builtin::kJsonDeserialize ? ReadJson : ReadJsonLines;
  const std::optional<Value> value = read(*text, limits, fault);
  if (!value) {
    o.Fail(ErrorKind::kFile,
           path + ":" + std::to_string(fault.line) + ":" + std::to_string(fault.column) + ": " + fault.message,
           fault.hint);
  }
  return known.emplace(std::pair(builtin, path), *value).first->second;
}

Value WriteJson(Operands& o) {
  const Value value = o.Any(1);
  if (!value.is_sequence() && !value.is_record()) o.Expected(1, "a sequence or record", value);
  WriteFile(o, o.Text(0), JsonTextOf(value), false);
  return Value::Bool(true);
}

Value WriteLines(Operands& o) {
  std::string text;
  const Value sequence = o.Sequence(1);
  for (const Value& item : sequence.items()) text += JsonTextOf(item) + "\n";
  WriteFile(o, o.Text(0), text, false);
  return Value::Bool(true);
}

}  // namespace

std::string JsonObjectText(const Value& function) {
  std::string text;
  AppendJsonObject(function, text);
  return text;
}

void AddJson(LibraryTable& table) {
  table.Set(Builtin::kToJson, ToJson);
  table.Set(Builtin::kToJsonArray, ToJsonArray);
  table.Set(Builtin::kToJsonObject, ToJsonObject);
  table.Set(Builtin::kJsonDeserialize, [](Operands& o) { return Read(o, Builtin::kJsonDeserialize); });
  table.Set(Builtin::kNdJsonDeserialize, [](Operands& o) { return Read(o, Builtin::kNdJsonDeserialize); });
  table.Set(Builtin::kJsonSerialize, WriteJson);
  table.Set(Builtin::kNdJsonSerialize, WriteLines);
}

}  // namespace kelpie::eval
