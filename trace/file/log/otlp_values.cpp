#include "trace/file/log/otlp_values.h"

#include <algorithm>
#include <span>
#include <utility>

#include "trace/file/log/log_text.h"
#include "trace/file/log/loose_json.h"
#include "trace/value/lookup.h"

namespace kelpie::trace::file {

namespace {

std::span<const Value> OtlpElements(const Value& list) {
  return list.kind() == ValueKind::kSequence ? list.elements() : std::span<const Value>();
}

// Integers of 64 bits are written as strings.
LogField OtlpNumber(const Value& value) {
  if (value.kind() == ValueKind::kString && IsJsonNumber(value.text())) return LiteralField("", value.text());
  return {.value = value};
}

LogField OtlpList(FieldList elements) {
  if (std::ranges::any_of(elements, [](const LogField& element) { return !element.value; })) {
    std::string json;
    for (const LogField& element : elements) json.append(json.empty() ? "[" : ",").append(JsonOfField(element));
    return {.json = json + "]"};
  }
  std::vector<Value> values;
  values.reserve(elements.size());
  for (LogField& element : elements) {
    if (element.value) values.push_back(std::move(*element.value));
  }
  return {.value = Value::Sequence(std::move(values))};
}

}  // namespace

FieldList OtlpConverter::Message(std::string_view json, std::optional<Value>& written) {
  // The limit is for the values without their wrappers.
  FieldList members;
  const bool is_object = LooseJson(json, JsonBracketsMax(depth_max_), ambiguous_).Members(members);
  FieldList fields;
  fields.reserve(2 * members.size());
  bool is_value = is_object && !HasRepeatedKey(members);
  std::vector<Value::Field> originals;
  originals.reserve(members.size());
  for (LogField& member : members) {
    if (!member.value) {
      is_value = false;
      fields.emplace_back(std::move(member)).rank = LogField::Rank::kWrapper;
      continue;
    }
    AddMember(member.key, member.json, *member.value, fields);
    originals.emplace_back(std::move(member.key), std::move(*member.value));
  }
  if (is_value) written = Value::Record(std::move(originals));
  for (LogField& field : fields) {
    if (!field.value || !IsDeeperThan(*field.value, depth_max_)) continue;
    field.json = JsonOfField(field);
    field.value.reset();
  }
  return fields;
}

void OtlpConverter::AddMember(const std::string& key, const std::string& json, const Value& value, FieldList& fields) {
  if (key == "attributes") return AddKeyValues(value, fields);
  if (key == "body" && value.kind() == ValueKind::kRecord) {
    fields.push_back(AnyValue(value));
  } else if (key.ends_with("UnixNano")) {
    fields.push_back(OtlpNumber(value));
  } else if (key == "events" || key == "links") {
    fields.push_back(Messages(value));
  } else {
    fields.push_back({.json = json, .value = value});
  }
  fields.back().key = key;
  fields.back().rank = LogField::Rank::kWrapper;
}

void OtlpConverter::AddKeyValues(const Value& list, FieldList& fields) {
  for (const Value& pair : OtlpElements(list)) {
    LogField& field = fields.emplace_back(AnyValue(MemberOf(pair, "value")));
    if (const Value& key = MemberOf(pair, "key"); key.kind() == ValueKind::kString) field.key = key.text();
    field.rank = LogField::Rank::kFirm;
  }
}

LogField OtlpConverter::AnyValue(const Value& wrapper) {
  if (wrapper.kind() == ValueKind::kRecord && wrapper.fields().empty()) return LiteralField("", "null");
  if (wrapper.fields().size() != 1) return {.value = wrapper};
  const auto& [type, value] = wrapper.fields().front();
  if (type == "intValue") return OtlpNumber(value);
  // The value of 1.5 is a string, but such a body is no message.
  if (type == "doubleValue") return {.json = IsJsonNumber(value.text()) ? value.text() : "", .value = value};
  if (type == "arrayValue") {
    FieldList elements;
    for (const Value& element : OtlpElements(MemberOf(value, "values"))) elements.push_back(AnyValue(element));
    return OtlpList(std::move(elements));
  }
  if (type != "kvlistValue") return {.value = type.ends_with("Value") ? value : wrapper};
  FieldList fields;
  AddKeyValues(MemberOf(value, "values"), fields);
  return Object(fields);
}

// A record has lost the order of its members. The attributes come last, as they do in the protocol.
LogField OtlpConverter::Messages(const Value& list) {
  FieldList messages;
  for (const Value& message : OtlpElements(list)) {
    FieldList fields;
    for (const auto& [key, value] : message.fields()) {
      if (key != "attributes") AddMember(key, "", value, fields);
    }
    AddKeyValues(MemberOf(message, "attributes"), fields);
    messages.push_back(Object(fields));
  }
  return OtlpList(std::move(messages));
}

LogField OtlpConverter::Object(const FieldList& fields) {
  const auto is_tag = [](const LogField& field) { return field.key.starts_with('#'); };
  if (fields.empty() || !std::ranges::all_of(fields, is_tag)) {
    if (std::optional<Value> record = RecordOfFields(fields, depth_max_, ambiguous_))
      return {.value = std::move(record)};
  }
  // Only the JSON parser knows the tags, such as #set, and says why a value cannot be read.
  std::string json = JoinFields(fields, ambiguous_);
  if (LogField object; LooseJson(json, JsonBracketsMax(depth_max_), ambiguous_).Read(object)) return object;
  return {.json = std::move(json)};
}

void AddSpanEvents(int depth_max, Translation& out) {
  out.inner_cause = InnerLines::Cause::kSpanEvents;
  const LogField* const list = FindField(out.fields, "events");
  if (list == nullptr || !list->value) return;
  for (const Value& event : OtlpElements(*list->value)) {
    FieldList fields;
    for (const auto& [key, value] : event.fields()) fields.push_back({.key = key, .value = value});
    for (const LogField& field : out.fields) {
      if (&field != list) fields.emplace_back(field).rank = LogField::Rank::kCopy;
    }
    out.AddInnerLine(fields, depth_max);
  }
}

bool IsDeeperThan(const Value& value, int depth_max) {
  if (depth_max < 1) return true;
  const auto is_deeper = [depth_max](const Value& part) { return IsDeeperThan(part, depth_max - 1); };
  return std::ranges::any_of(value.elements(), is_deeper) ||
         std::ranges::any_of(value.fields(), is_deeper, &Value::Field::second) ||
         std::ranges::any_of(value.entries(), is_deeper, &Value::Entry::first) ||
         std::ranges::any_of(value.entries(), is_deeper, &Value::Entry::second);
}

}  // namespace kelpie::trace::file
