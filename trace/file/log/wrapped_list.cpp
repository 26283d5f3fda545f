#include "trace/file/log/wrapped_list.h"

#include <algorithm>
#include <array>
#include <string>

#include "trace/file/json_cursor.h"
#include "trace/file/log/field_list.h"
#include "trace/file/log/field_use.h"
#include "trace/file/log/otlp.h"

namespace kelpie::trace::file {

namespace {

// False if the object at the cursor is no wrapper.
bool WalkWrapper(std::string_view text, JsonCursor& cursor, const ReaderOptions& options, WrappedList& list) {
  constexpr std::array<std::string_view, 6> kEventKeys = {"action", "args", "claims", "header", "steps", "updates"};
  // A caller that names no fields might read any, so only these show an export to it.
  constexpr std::array<std::string_view, 7> kListKeys = {"Records",   "entries", "events", "hits",
                                                         "logEvents", "logs",    "records"};
  if (!cursor.EnterObject()) return false;
  for (std::string_view view; cursor.NextKey(view);) {
    const std::string key(view);
    if (NamesField(options, key) || IsOtlpKey(key) || std::ranges::count(kEventKeys, key) > 0) return false;
    const JsonCursor::Kind kind = cursor.Peek();
    const std::size_t begin = cursor.position();
    if (kind == JsonCursor::Kind::kObject ? !WalkWrapper(text, cursor, options, list) : !cursor.SkipAny()) return false;
    if (kind == JsonCursor::Kind::kString && (key == "nextToken" || key == "NextToken" || key == "nextPageToken"))
      list.has_next_page = true;
    if (kind != JsonCursor::Kind::kArray || JsonCursor(text, 1, begin + 1).Peek() != JsonCursor::Kind::kObject)
      continue;
    // CloudWatch lists its streams beside the events.
    if (key == "searchedLogStreams") continue;
    if (list.end != 0 || (!NamesFields(options) && std::ranges::count(kListKeys, key) == 0)) return false;
    list.begin = begin;
    list.end = cursor.position();
  }
  return !cursor.failed();
}

}  // namespace

std::optional<WrappedList> FindWrappedList(std::string_view object, const ReaderOptions& options) {
  WrappedList list;
  JsonCursor cursor(object, JsonBracketsMax(options.depth_max));
  return WalkWrapper(object, cursor, options, list) && cursor.ExpectEnd() && list.end != 0 ? std::optional(list)
                                                                                           : std::nullopt;
}

}  // namespace kelpie::trace::file
