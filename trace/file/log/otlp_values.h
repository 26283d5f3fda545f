// Removes the wrappers that OpenTelemetry's JSON encoding puts around values. Private to this library.
//
//   OtlpConverter(200, ambiguous).Message(R"({"attributes":[{"key":"n","value":{"intValue":"1"}}]})", written);
//   // the one field n: 1
//
// The text of a message is parsed once.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/file/log/record.h"

namespace kelpie::trace::file {

class OtlpConverter {
 public:
  // `ambiguous` gets the keys that nested objects repeat with different values.
  OtlpConverter(int depth_max, std::vector<std::string>& ambiguous) : depth_max_(depth_max), ambiguous_(ambiguous) {}

  // The fields of a log record, a span, a resource or a scope; its attributes stand beside its own. `written` gets the
  // message with its wrappers, if that is a value.
  [[nodiscard]] FieldList Message(std::string_view json, std::optional<Value>& written);

 private:
  void AddMember(const std::string& key, const std::string& json, const Value& value, FieldList& fields);
  void AddKeyValues(const Value& list, FieldList& fields);
  // These give a field without a key. It has no value if one of its parts has none, so that the line is refused.
  [[nodiscard]] LogField AnyValue(const Value& wrapper);
  [[nodiscard]] LogField Messages(const Value& list);
  [[nodiscard]] LogField Object(const FieldList& fields);

  int depth_max_;
  std::vector<std::string>& ambiguous_;
};

// Notes each event of the span in `out.fields` as an inner line, with the span's fields that it does not have itself.
void AddSpanEvents(int depth_max, Translation& out);

// A scalar has the depth 1.
[[nodiscard]] bool IsDeeperThan(const Value& value, int depth_max);

}  // namespace kelpie::trace::file
