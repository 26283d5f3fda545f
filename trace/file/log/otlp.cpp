#include "trace/file/log/otlp.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "trace/file/log/log_text.h"
#include "trace/file/log/loose_json.h"

namespace kelpie::trace::file {

namespace {

// The keys of the lists at each level.
constexpr std::array<std::array<std::string_view, 3>, 2> kOtlpLists = {
    {{"resourceLogs", "scopeLogs", "logRecords"}, {"resourceSpans", "scopeSpans", "spans"}}};

// Removes the wrappers that the encoding of protobuf puts around values. Its input is valid JSON of a limited depth.
class OtlpConverter {
 public:
  OtlpConverter(int depth_max, std::vector<std::string>& ambiguous) : depth_max_(depth_max), ambiguous_(ambiguous) {}

  // The attributes become fields beside the message's own.
  FieldList Message(std::string_view json) {
    FieldList fields;
    for (LogField& member : MembersOf(json)) {
      if (member.key == "attributes") {
        AddKeyValues(member.json, fields);
        continue;
      }
      if (member.key == "body") {
        member.json = AnyValue(member.json);
      } else if (member.key.ends_with("UnixNano")) {
        member.json = Integer(member.json);
      } else if (member.key == "events" || member.key == "links") {
        member.json = List(member.json, &OtlpConverter::Object);
      }
      fields.push_back({std::move(member.key), std::move(member.json), LogField::Rank::kWrapper});
    }
    return fields;
  }

  std::string Object(std::string_view json) { return JoinFields(Message(json), ambiguous_); }

 private:
  FieldList MembersOf(std::string_view json) {
    FieldList members;
    (void)LooseJson(json, depth_max_, ambiguous_).Members(members);
    return members;
  }

  [[nodiscard]] std::vector<std::string_view> ElementsOf(std::string_view json) const {
    std::vector<std::string_view> elements;
    JsonCursor cursor(json, depth_max_);
    for (cursor.EnterArray(); cursor.NextElement();) {
      const std::size_t begin = cursor.position();
      if (cursor.SkipAny()) elements.push_back(json.substr(begin, cursor.position() - begin));
    }
    return elements;
  }

  static std::string JsonOf(const FieldList& members, std::string_view key) {
    const LogField* const member = FindField(members, key);
    return member != nullptr ? member->json : "null";
  }

  // Integers of 64 bits are written as strings.
  static std::string Integer(const std::string& json) {
    const std::string digits = StringOfJson(json).value_or("");
    return IsJsonNumber(digits) ? digits : json;
  }

  std::string List(std::string_view json, std::string (OtlpConverter::*convert)(std::string_view)) {
    std::string list = "[";
    for (const std::string_view element : ElementsOf(json))
      list.append(list.size() > 1 ? "," : "").append((this->*convert)(element));
    return list + "]";
  }

  void AddKeyValues(std::string_view json, FieldList& fields) {
    for (const std::string_view element : ElementsOf(json)) {
      const FieldList pair = MembersOf(element);
      fields.push_back(
          {StringOfJson(JsonOf(pair, "key")).value_or(""), AnyValue(JsonOf(pair, "value")), LogField::Rank::kFirm});
    }
  }

  std::string AnyValue(std::string_view json) {
    const FieldList members = MembersOf(json);
    if (members.size() != 1) return json == "{}" ? "null" : std::string(json);
    const LogField& value = members[0];
    if (value.key == "intValue") return Integer(value.json);
    if (value.key == "arrayValue") return List(JsonOf(MembersOf(value.json), "values"), &OtlpConverter::AnyValue);
    if (value.key != "kvlistValue") return value.key.ends_with("Value") ? value.json : std::string(json);
    FieldList fields;
    AddKeyValues(JsonOf(MembersOf(value.json), "values"), fields);
    return JoinFields(fields, ambiguous_);
  }

  int depth_max_;
  std::vector<std::string>& ambiguous_;
};

std::string OtlpMember(std::string_view key, std::string_view json) {
  return json.empty() ? "" : "\"" + std::string(key) + "\":" + std::string(json) + ",";
}

}  // namespace

bool BeginsOtlpBatch(std::string_view text) {
  JsonCursor cursor(text, 1);
  std::string_view key;
  return cursor.EnterObject() && cursor.NextKey(key) && (key == kOtlpLists[0][0] || key == kOtlpLists[1][0]);
}

bool OtlpBatch::Open(std::string_view json, int depth_max, JsonFailure& failure) {
  depth_max_ = depth_max;
  if (!Split(json, failure)) {
    std::vector<std::string> ambiguous;
    LooseJson loose(json, depth_max, ambiguous);
    repaired_.clear();
    JsonFailure ignored;
    if (!loose.Any(repaired_) || !loose.IsAtEnd() || !ambiguous.empty() || !Split(repaired_, ignored)) return false;
  }
  framing_bytes_ = json.size();
  for (Entry& entry : entries_) {
    entry.size_bytes = std::min(entry.record.size(), framing_bytes_);  // a repair may lengthen a record
    framing_bytes_ -= entry.size_bytes;
  }
  return true;
}

bool OtlpBatch::Split(std::string_view json, JsonFailure& failure) {
  json_ = json;
  entries_.clear();
  next_ = 0;
  JsonCursor cursor(json, depth_max_);
  std::string_view key;
  for (cursor.EnterObject(); cursor.NextKey(key);) {
    if (key == kOtlpLists[0][0] || key == kOtlpLists[1][0]) {
      ReadList(cursor, key == kOtlpLists[0][0] ? 0 : 1, 0);
    } else {
      cursor.SkipAny();
    }
  }
  if (cursor.ExpectEnd()) return true;
  entries_.clear();
  failure = cursor.failure();
  return false;
}

std::string_view OtlpBatch::SkipValue(JsonCursor& cursor) const {
  cursor.Peek();
  const std::size_t begin = cursor.position();
  return cursor.SkipAny() ? json_.substr(begin, cursor.position() - begin) : "";
}

void OtlpBatch::ReadList(JsonCursor& cursor, std::size_t signal, std::size_t level) {
  if (cursor.Peek() == JsonCursor::Kind::kNull) return (void)cursor.SkipAny();
  for (cursor.EnterArray(); cursor.NextElement();) {
    if (level == 2) {
      if (cursor.Peek() != JsonCursor::Kind::kObject) cursor.FailType("an object");
      entries_.push_back({.signal = signal, .record = SkipValue(cursor)});
      continue;
    }
    const std::size_t first = entries_.size();
    std::string_view context;
    std::string_view key;
    for (cursor.EnterObject(); cursor.NextKey(key);) {
      // Before version 0.15 of the protocol a scope was called an instrumentation library.
      if (key == kOtlpLists[signal][level + 1] ||
          (level == 0 && (key == "instrumentationLibraryLogs" || key == "instrumentationLibrarySpans"))) {
        ReadList(cursor, signal, level + 1);
      } else if (key == (level == 0 ? "resource" : "scope")) {
        context = SkipValue(cursor);
      } else {
        cursor.SkipAny();
      }
    }
    for (std::size_t i = first; i < entries_.size(); ++i)
      (level == 0 ? entries_[i].resource : entries_[i].scope) = context;
  }
}

std::size_t OtlpBatch::Take(Translation& out) {
  const Entry& entry = entries_[next_++];
  OtlpConverter converter(depth_max_, out.ambiguous);
  out.fields = converter.Message(entry.record);
  for (const auto& [key, json] : {std::pair("resource", entry.resource), std::pair("scope", entry.scope)}) {
    std::string object = converter.Object(json);
    if (object != "{}") out.fields.push_back({key, std::move(object), LogField::Rank::kPlain});
  }
  const auto& [resources, scopes, records] = kOtlpLists[entry.signal];
  std::string alone = "[{" + OtlpMember("resource", entry.resource);
  alone.append("\"").append(scopes).append("\":[{").append(OtlpMember("scope", entry.scope));
  alone.append("\"").append(records).append("\":[").append(entry.record).append("]}]}]");
  out.originals.push_back({std::string(resources), std::move(alone)});
  return static_cast<std::size_t>(entry.record.data() - json_.data());
}

}  // namespace kelpie::trace::file
