// Json: values as JSON text, and files of it.
#include <algorithm>

#include "checker/eval/modules/json_text.h"
#include "checker/eval/modules/library.h"

namespace kelpie::eval {

namespace {

Value ToJson(Operands& o) { return Value::String(JsonText(o.Any(0))); }

Value ToJsonArray(Operands& o) {
  const Value value = o.Any(0);
  if (!value.is_set() && !value.is_function()) o.Expected(0, "a set, sequence or function", value);
  return Value::String(JsonText(value));
}

Value ToJsonObject(Operands& o) { return Value::String(JsonObjectText(o.Function(0))); }

// --- files

Value Read(Operands& o, Builtin builtin) {
  const std::string path = o.Text(0);
  FileValues& known = o.files();
  if (const auto found = known.find({builtin, path}); found != known.end()) return found->second.item(1);
  const std::optional<std::string> text = ReadFile(o, path);
  if (!text) {
    o.Fail(ErrorKind::kFile, std::string(o.name()) + ": there is no file `" + path + "`",
           "a path that does not begin with / is looked for in the folder where the command runs");
  }
  const JsonLimits limits{o.options().limits.depth_max, o.options().limits.set_size_max};
  JsonFault fault;
  std::vector<Value> numbers;
  const std::optional<Value> value = builtin == Builtin::kJsonDeserialize ? ReadJson(*text, limits, fault)
                                                                          : ReadJsonLines(*text, limits, fault, &numbers);
  if (!value) {
    o.Fail(ErrorKind::kFile,
           path + ":" + std::to_string(fault.line) + ":" + std::to_string(fault.column) + ": " + fault.message,
           fault.hint);
  }
  return (known[{builtin, path}] = Value::Sequence({Value::Sequence(std::move(numbers)), *value})).item(1);
}

Value WriteJson(Operands& o) {
  const Value value = o.Any(1);
  if (!value.is_sequence() && !value.is_record()) o.Expected(1, "a sequence or record", value);
  WriteFile(o, o.Text(0), JsonText(value), false);
  return Value::Bool(true);
}

Value WriteLines(Operands& o) {
  std::string text;
  const Value sequence = o.Sequence(1);
  for (const Value& item : sequence.items()) text += JsonText(item) + "\n";
  WriteFile(o, o.Text(0), text, false);
  return Value::Bool(true);
}

}  // namespace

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
