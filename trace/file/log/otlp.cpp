#include "trace/file/log/otlp.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <functional>
#include <span>
#include <string>
#include <utility>

#include "trace/file/log/log_text.h"
#include "trace/file/log/loose_json.h"
#include "trace/value/doubt_kind.h"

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

  // Each event of a span, with the fields of the span that it does not have itself.
  std::vector<std::string> EventsOf(const FieldList& span) {
    std::vector<std::string> events;
    const LogField* const list = FindField(span, "events");
    if (list == nullptr) return events;
    for (const std::string_view element : ElementsOf(list->json)) {
      FieldList fields = MembersOf(element);
      for (const LogField& field : span) {
        if (&field != list) fields.push_back({field.key, field.json, LogField::Rank::kCopy});
      }
      events.push_back(JoinFields(fields, ambiguous_));
    }
    return events;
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

// Before version 0.15 of the protocol a scope was an instrumentation library, and its list of records was `logs`.
bool IsOtlpList(std::string_view key, std::size_t signal, std::size_t level) {
  constexpr std::array<std::array<std::string_view, 3>, 2> kOlderLists = {
      {{"resourceLogs", "instrumentationLibraryLogs", "logs"},
       {"resourceSpans", "instrumentationLibrarySpans", "spans"}}};
  return key == kOtlpLists[signal][level] || key == kOlderLists[signal][level];
}

// When the event happened, or else when it was observed; 0 if the record does not say.
std::int64_t TimeOfOtlpRecord(std::string_view record, int depth_max) {
  std::array<std::int64_t, 2> times = {};
  JsonCursor cursor(record, depth_max);
  std::string_view key;
  for (cursor.EnterObject(); times[0] == 0 && cursor.NextKey(key);) {
    const std::size_t index = key == "timeUnixNano" ? 0 : key == "observedTimeUnixNano" ? 1 : 2;
    const JsonCursor::Kind kind = cursor.Peek();
    std::string_view digits;
    if (index == 2 || (kind != JsonCursor::Kind::kString && kind != JsonCursor::Kind::kNumber)) {
      cursor.SkipAny();
    } else if (kind == JsonCursor::Kind::kString ? cursor.ReadString(digits) : cursor.ReadNumber(digits)) {
      std::from_chars(digits.data(), digits.data() + digits.size(), times[index]);
    }
  }
  return times[0] != 0 ? times[0] : times[1];
}

}  // namespace

bool IsOtlpKey(std::string_view key) {
  return key == kOtlpLists[0][0] || key == kOtlpLists[1][0] || key == "resource_logs" || key == "resource_spans";
}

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
  Locate(json.size());
  MergeByTime();
  return true;
}

// A repair may have lengthened the text, so no share exceeds what is left of `size_bytes`.
void OtlpBatch::Locate(std::size_t size_bytes) {
  unread_bytes_ = std::min(unread_bytes_, size_bytes);
  framing_bytes_ = size_bytes - unread_bytes_;
  Taken place;
  for (Entry& entry : entries_) {
    const auto position = static_cast<std::size_t>(entry.record.data() - json_.data());
    const std::string_view passed = json_.substr(place.position, position - place.position);
    place.line_count += static_cast<std::uint64_t>(std::ranges::count(passed, '\n'));
    place.position = position;
    place.size_bytes = std::min(entry.record.size(), framing_bytes_);
    framing_bytes_ -= place.size_bytes;
    entry.place = place;
  }
}

void OtlpBatch::MergeByTime() {
  is_reordered_ = lacks_times_ = false;
  const auto is_span = [](const Entry& entry) { return entry.signal != 0; };
  if (entries_.empty() || entries_.front().list == entries_.back().list || std::ranges::any_of(entries_, is_span))
    return;
  std::size_t timed_count = 0;
  for (auto list = entries_.begin(); list != entries_.end();) {
    const auto end = std::find_if(list, entries_.end(), [&](const Entry& entry) { return entry.list != list->list; });
    std::int64_t time = 0;
    for (Entry& entry : std::span(list, end))
      entry.time = time = std::max(time, TimeOfOtlpRecord(entry.record, depth_max_));
    const auto timed = std::find_if(list, end, [](const Entry& entry) { return entry.time > 0; });
    for (auto untimed = list; timed != end && untimed != timed; ++untimed) untimed->time = timed->time;
    if (timed != end) timed_count += static_cast<std::size_t>(end - list);
    list = end;
  }
  lacks_times_ = timed_count > 0 && timed_count < entries_.size();
  if (timed_count < entries_.size()) return;
  is_reordered_ = !std::ranges::is_sorted(entries_, {}, &Entry::time);
  std::ranges::stable_sort(entries_, {}, &Entry::time);
  for (auto begin = entries_.begin(); begin != entries_.end();) {
    const auto end = std::find_if(begin, entries_.end(), [&](const Entry& entry) { return entry.time != begin->time; });
    for (Entry& entry : std::span(begin, end)) entry.is_tied = begin->list != (end - 1)->list;
    begin = end;
  }
}

bool OtlpBatch::Split(std::string_view json, JsonFailure& failure) {
  json_ = json;
  entries_.clear();
  contexts_.clear();
  unread_key_.clear();
  next_ = list_count_ = unread_bytes_ = 0;
  JsonCursor cursor(json, depth_max_);
  std::string_view key;
  for (cursor.EnterObject(); cursor.NextKey(key);) {
    if (key == kOtlpLists[0][0] || key == kOtlpLists[1][0]) {
      ReadList(cursor, key == kOtlpLists[0][0] ? 0 : 1, 0);
    } else if (key == "resourceMetrics") {
      cursor.SkipAny();
    } else {
      SkipUnknown(cursor, std::string(key));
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

void OtlpBatch::SkipUnknown(JsonCursor& cursor, std::string key) {
  const std::string_view value = SkipValue(cursor);
  const bool has_objects = value.starts_with('[') ? value.find('{') != std::string_view::npos
                                                  : value.starts_with('{') && value.find('[') != std::string_view::npos;
  if (!has_objects) return;
  unread_bytes_ += value.size();
  if (unread_key_.empty()) unread_key_ = std::move(key);
}

void OtlpBatch::ReadList(JsonCursor& cursor, std::size_t signal, std::size_t level) {
  if (cursor.Peek() == JsonCursor::Kind::kNull) return (void)cursor.SkipAny();
  ++list_count_;
  for (cursor.EnterArray(); cursor.NextElement();) {
    if (level == 2) {
      if (cursor.Peek() != JsonCursor::Kind::kObject) cursor.FailType("an object");
      entries_.push_back({.signal = signal, .list = list_count_, .record = SkipValue(cursor)});
      continue;
    }
    const std::size_t first = entries_.size();
    std::string_view context;
    std::string_view key;
    for (cursor.EnterObject(); cursor.NextKey(key);) {
      if (IsOtlpList(key, signal, level + 1)) {
        ReadList(cursor, signal, level + 1);
      } else if (level == 0 ? key == "resource" : key == "scope" || key == "instrumentationLibrary") {
        context = SkipValue(cursor);
      } else {
        SkipUnknown(cursor, std::string(key));
      }
    }
    for (std::size_t i = first; i < entries_.size(); ++i)
      (level == 0 ? entries_[i].resource : entries_[i].scope) = context;
  }
}

const OtlpBatch::Context& OtlpBatch::ContextOf(std::string_view json) {
  const auto [entry, is_new] = contexts_.try_emplace(json.data());
  Context& context = entry->second;
  if (is_new) {
    context.json = OtlpConverter(depth_max_, context.ambiguous).Object(json);
    context.hash = std::hash<std::string>()(context.json);
  }
  return context;
}

OtlpBatch::Taken OtlpBatch::Take(Translation& out) {
  Entry& entry = entries_[next_++];
  out.fields = OtlpConverter(depth_max_, out.ambiguous).Message(entry.record);
  if (const LogField* const dropped = FindField(out.fields, "droppedAttributesCount");
      dropped != nullptr && dropped->json != "0")
    out.Warn(DoubtKind::kLostLines, "this record says that " + dropped->json + " of its attributes were dropped");
  if (std::vector<std::string> unused; entry.signal != 0) {
    out.inner_cause = InnerLines::Cause::kSpanEvents;
    out.inner_json = OtlpConverter(depth_max_, unused).EventsOf(out.fields);
  }
  const Context& resource = ContextOf(entry.resource);
  const Context& scope = ContextOf(entry.scope);
  for (const auto& [key, context] : {std::pair("resource", &resource), std::pair("scope", &scope)}) {
    if (context->json != "{}") out.fields.push_back({key, context->json, LogField::Rank::kPlain});
    out.ambiguous.insert(out.ambiguous.end(), context->ambiguous.begin(), context->ambiguous.end());
  }
  if (entry.is_tied) out.tie = {entry.time, static_cast<std::int64_t>(resource.hash * 31 + scope.hash)};
  const auto& [resources, scopes, records] = kOtlpLists[entry.signal];
  std::string alone = "[{" + OtlpMember("resource", repeats_context_ ? entry.resource : "");
  alone.append("\"").append(scopes).append("\":[{").append(OtlpMember("scope", repeats_context_ ? entry.scope : ""));
  alone.append("\"").append(records).append("\":[").append(entry.record).append("]}]}]");
  out.originals.push_back({std::string(resources), std::move(alone)});
  entry.place.source = {resource.hash, scope.hash};
  return entry.place;
}

}  // namespace kelpie::trace::file
