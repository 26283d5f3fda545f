#include "trace/file/json_fields.h"

#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::trace::file {

bool FieldReader::FailUnknown(std::string_view key, std::span<const std::string_view> names) {
  constexpr std::size_t kComparedBytes = 40;
  const std::string_view start = key.substr(0, kComparedBytes);
  const auto distance = [start](std::string_view name) { return EditDistance(start, name); };
  const std::string_view nearest = std::ranges::min(names, {}, distance);
  const bool is_near = distance(nearest) <= 2;
  return cursor_.Fail({.kind = ErrorKind::kUnknownField,
                       .position = cursor_.token_position(),
                       .message = "a field that does not exist here",
                       .found = QuotedString(Utf8Prefix(key, 80)),
                       .expected = Joined(names),
                       .hint = is_near ? "did you mean \"" + std::string(nearest) + "\"?" : ""});
}

bool FieldReader::FailMixed(std::string message) {
  return cursor_.Fail({.kind = ErrorKind::kMixedForms,
                       .position = 0,
                       .message = std::move(message),
                       .expected = "one form or the other"});
}

bool FieldReader::FailMissing(std::size_t position, std::string_view what, std::string_view field) {
  return cursor_.Fail({.kind = ErrorKind::kMissingField,
                       .position = position,
                       .message = std::string(what) + " lacks a field",
                       .expected = "\"" + std::string(field) + "\""});
}

bool FieldReader::FailName(std::string_view found, std::string_view expected) {
  return cursor_.Fail({.kind = ErrorKind::kWrongType,
                       .position = cursor_.token_position(),
                       .message = "a name that the field does not have",
                       .found = QuotedString(Utf8Prefix(found, 80)),
                       .expected = std::string(expected)});
}

}  // namespace kelpie::trace::file
