#include "trace/file/log/field_list.h"

#include <algorithm>
#include <span>
#include <utility>

#include "trace/file/json_value.h"
#include "trace/file/json_write.h"
#include "trace/file/log/log_text.h"
#include "trace/value/event_names.h"

namespace kelpie::trace::file {

namespace {

using Occurrences = std::span<const LogField*>;

bool HaveSameValue(const LogField& a, const LogField& b) {
  if (!a.value || !b.value) return a.json == b.json;
  return *a.value == *b.value && (TextOfField(a) == nullptr) == (TextOfField(b) == nullptr);
}

void AddChosen(std::string key, const LogField& field, FieldList& out) {
  out.push_back({std::move(key), field.json, LogField::Rank::kPlain, field.value});
}

void ChooseAmong(Occurrences all, std::vector<std::string>& ambiguous, FieldList& out) {
  using Rank = LogField::Rank;
  const LogField& best = **std::ranges::max_element(all, {}, &LogField::rank);
  bool is_repeated = false;
  bool has_value = best.rank != Rank::kDamaged;
  for (const LogField* field : all) {
    if (field == &best || HaveSameValue(*field, best)) continue;
    is_repeated = is_repeated || field->rank != Rank::kCopy;
    has_value = has_value && field->rank != best.rank;
  }
  if (has_value) AddChosen(best.key, best, out);
  if (best.rank == Rank::kCopy || (has_value && !is_repeated)) return;
  if (!has_value) ambiguous.push_back(best.key);
  std::size_t number = 0;
  for (const LogField* field : all) {
    if (field->rank != Rank::kCopy) AddChosen(field->key + "#" + std::to_string(++number), *field, out);
  }
}

FieldList ChooseOnce(const FieldList& fields, std::vector<std::string>& ambiguous) {
  std::vector<const LogField*> by_key;
  by_key.reserve(fields.size());
  for (const LogField& field : fields) by_key.push_back(&field);
  std::ranges::sort(by_key, [](const LogField* a, const LogField* b) {
    const int order = a->key.compare(b->key);
    return order != 0 ? order < 0 : a < b;
  });
  std::vector<Occurrences> at_first(fields.size());
  for (auto begin = by_key.begin(); begin != by_key.end();) {
    const auto end = std::find_if(begin, by_key.end(), [&](const LogField* one) { return one->key != (*begin)->key; });
    at_first[static_cast<std::size_t>(*begin - fields.data())] = {begin, end};
    begin = end;
  }
  FieldList chosen;
  chosen.reserve(fields.size());
  for (const Occurrences all : at_first) {
    if (!all.empty()) ChooseAmong(all, ambiguous, chosen);
  }
  return chosen;
}

}  // namespace

void AssignLogText(std::string_view text, LogField& field) {
  field.json.clear();
  if (ValidUtf8Prefix(text) == text.size()) return field.value.emplace().AssignText(ValueKind::kString, text);
  std::string valid;
  AppendAsUtf8(text, valid);
  field.value = Value::String(std::move(valid));
}

void AssignLogLiteral(std::string_view literal, LogField& field) {
  if (!ReadJsonLiteral(literal, field.value.emplace())) field.value.reset();
  RefillText(field.json, literal);
}

LogField TextField(std::string_view key, std::string_view text, LogField::Rank rank) {
  LogField field{.key = std::string(key), .rank = rank};
  AssignLogText(text, field);
  return field;
}

LogField LiteralField(std::string_view key, std::string_view literal, LogField::Rank rank) {
  LogField field{.key = std::string(key), .rank = rank};
  AssignLogLiteral(literal, field);
  return field;
}

const std::string* TextOfField(const LogField& field) {
  const bool is_string = field.value && field.value->kind() == ValueKind::kString && !field.value->is_whole_float();
  return is_string && (field.json.empty() || field.json[0] == '"') ? &field.value->text() : nullptr;
}

std::string JsonOfField(const LogField& field) {
  std::string json = field.json;
  if (json.empty() && field.value) AppendJson(*field.value, json);
  return json;
}

bool ReadFieldValue(const LogField& field, int depth_max, Value& out, JsonFailure& failure) {
  if (!field.value) {
    JsonCursor cursor(field.json, JsonBracketsMax(depth_max));
    JsonValueReader reader(cursor, depth_max);
    reader.set_foreign(true);
    if (reader.Read(out)) return true;
    failure = cursor.failure();
    return false;
  }
  const std::string* const text = TextOfField(field);
  if (field.value->kind() == ValueKind::kInt) {
    out.AssignInt(field.value->as_int());
  } else if (text == nullptr) {
    out = *field.value;
  } else if (text->find('\x1B') == std::string::npos) {
    out.AssignText(ValueKind::kString, *text);
  } else {
    std::string plain = *text;
    DropColourCodes(plain);
    out.AssignText(ValueKind::kString, plain);
  }
  return true;
}

bool HasRepeatedKey(std::span<const LogField> fields) {
  if (fields.size() > JsonValueReader::kComparedMax) {
    std::vector<std::string_view> keys;
    keys.reserve(fields.size());
    for (const LogField& field : fields) keys.emplace_back(field.key);
    std::ranges::sort(keys);
    return std::ranges::adjacent_find(keys) != keys.end();
  }
  // Most keys differ from all earlier ones in their size or their first byte, and need no comparison.
  std::uint64_t marks = 0;
  for (std::size_t i = 0; i < fields.size(); ++i) {
    const std::string& key = fields[i].key;
    const std::uint64_t mark = std::uint64_t{1} << (key.size() * 11 + static_cast<unsigned char>(key[0])) % 64;
    if ((marks & mark) != 0 && std::ranges::count(fields.first(i), key, &LogField::key) > 0) return true;
    marks |= mark;
  }
  return false;
}

std::optional<FieldList> ChooseValues(const FieldList& fields, std::vector<std::string>& ambiguous) {
  if (!HasRepeatedKey(fields) && std::ranges::count(fields, LogField::Rank::kDamaged, &LogField::rank) == 0)
    return std::nullopt;
  FieldList chosen = ChooseOnce(fields, ambiguous);
  // The line may have a key `n#1` of its own. Each round lengthens the keys that still collide.
  while (HasRepeatedKey(chosen)) chosen = ChooseOnce(chosen, ambiguous);
  return chosen;
}

std::optional<Value> RecordOfFields(const FieldList& fields, int depth_max, std::vector<std::string>& ambiguous) {
  const std::optional<FieldList> chosen = ChooseValues(fields, ambiguous);
  std::vector<Value::Field> values;
  values.reserve(fields.size());
  JsonFailure failure;
  for (const LogField& field : chosen ? *chosen : fields) {
    if (!ReadFieldValue(field, depth_max, values.emplace_back(field.key, Value()).second, failure)) return std::nullopt;
  }
  return Value::Record(std::move(values));
}

std::string JoinFields(const FieldList& fields, std::vector<std::string>& ambiguous) {
  const std::optional<FieldList> chosen = ChooseValues(fields, ambiguous);
  std::string json = "{";
  for (const LogField& field : chosen ? *chosen : fields) {
    if (json.size() > 1) json += ',';
    AppendJsonString(field.key, json);
    json.append(1, ':').append(JsonOfField(field));
  }
  return json + '}';
}

const LogField* FindField(const FieldList& fields, std::string_view key) {
  const auto found = std::ranges::find(fields, key, &LogField::key);
  return found == fields.end() ? nullptr : &*found;
}

}  // namespace kelpie::trace::file
