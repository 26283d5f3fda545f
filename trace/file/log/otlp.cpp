#include "trace/file/log/otlp.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <functional>
#include <span>
#include <string>
#include <utility>

#include "trace/file/log/loose_json.h"
#include "trace/file/log/otlp_values.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::trace::file {

namespace {

// The keys of the lists at each level.
constexpr std::array<std::array<std::string_view, 3>, 2> kOtlpLists = {
    {{"resourceLogs", "scopeLogs", "logRecords"}, {"resourceSpans", "scopeSpans", "spans"}}};

Value ListOfOne(std::vector<Value::Field> members) {
  std::vector<Value> list;
  list.push_back(Value::Record(std::move(members)));
  return Value::Sequence(std::move(list));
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
      entry.time = time = std::max(time, TimeOfOtlpRecord(entry.record, JsonBracketsMax(depth_max_)));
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
  JsonCursor cursor(json, JsonBracketsMax(depth_max_));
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
    const FieldList fields = OtlpConverter(depth_max_, context.ambiguous).Message(json, context.written);
    std::vector<std::string> unused;
    context.field = {.json = JoinFields(fields, context.ambiguous),
                     .value = RecordOfFields(fields, depth_max_, unused)};
    if (context.field.value && IsDeeperThan(*context.field.value, depth_max_)) context.field.value.reset();
    context.hash = std::hash<std::string>()(context.field.json);
  }
  return context;
}

void OtlpBatch::AddOriginal(const Entry& entry, Value record, Translation& out) {
  const auto& [resources, scopes, records] = kOtlpLists[entry.signal];
  const auto wrap = [this](std::string_view list_key, Value list, std::string_view key, std::string_view context) {
    std::vector<Value::Field> members;
    members.emplace_back(list_key, std::move(list));
    const std::optional<Value>& written = ContextOf(context).written;
    if (repeats_context_ && written) members.emplace_back(key, *written);
    return ListOfOne(std::move(members));
  };
  std::vector<Value> alone;
  alone.push_back(std::move(record));
  Value batch =
      wrap(scopes, wrap(records, Value::Sequence(std::move(alone)), "scope", entry.scope), "resource", entry.resource);
  if (!IsDeeperThan(batch, depth_max_))
    out.originals.push_back({.key = std::string(resources), .value = std::move(batch)});
}

OtlpBatch::Taken OtlpBatch::Take(Translation& out) {
  Entry& entry = entries_[next_++];
  std::optional<Value> written;
  out.fields = OtlpConverter(depth_max_, out.ambiguous).Message(entry.record, written);
  if (const LogField* const dropped = FindField(out.fields, "droppedAttributesCount");
      dropped != nullptr && dropped->json != "0")
    out.Warn(DoubtKind::kLostLines,
             "this record says that " + JsonOfField(*dropped) + " of its attributes were dropped");
  if (entry.signal != 0) AddSpanEvents(depth_max_, out);
  const Context& resource = ContextOf(entry.resource);
  const Context& scope = ContextOf(entry.scope);
  for (const auto& [key, context] : {std::pair("resource", &resource), std::pair("scope", &scope)}) {
    const LogField& field = context->field;
    if (field.json != "{}") out.fields.push_back({key, field.value ? "" : field.json, field.rank, field.value});
    out.ambiguous.insert(out.ambiguous.end(), context->ambiguous.begin(), context->ambiguous.end());
  }
  if (entry.is_tied) out.tie = {entry.time, static_cast<std::int64_t>(resource.hash * 31 + scope.hash)};
  if (written) AddOriginal(entry, std::move(*written), out);
  entry.place.source = {resource.hash, scope.hash};
  return entry.place;
}

}  // namespace kelpie::trace::file
