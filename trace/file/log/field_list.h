// Collects the fields of one line of a log, in which a key may occur several times. Private to this library.
//
//   FieldList fields = {TextField("who", "a"), LiteralField("n", "1"), LiteralField("n", "2")};
//   ChooseValues(fields, ambiguous);     // who: "a", n#1: 1, n#2: 2, and `n` is ambiguous
//
// Invariant: no value is lost, except a copy. Cost: O(n log n) for n fields.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "trace/file/json_cursor.h"
#include "trace/value/value.h"

namespace kelpie::trace::file {

struct LogField {
  // Of different values of one key, that of the highest rank is the value of the field.
  enum class Rank : std::uint8_t {
    kCopy,     // another field holds it too, so it is dropped if its key is in use
    kDamaged,  // it comes from a damaged part of the line, and is never the value of the field
    kInText,
    kPlain,
    kFirm,
    kWrapper,  // a field of the record that a log collector puts around a line
  };
  std::string key;  // UTF-8
  // As it is written, where `value` does not say enough: for a number or another literal, and for a name that the trace
  // format reserves. Otherwise it may be empty.
  std::string json;
  Rank rank = Rank::kPlain;
  // Nothing if the parser refuses `json`. A string keeps its colour codes until ReadFieldValue.
  std::optional<Value> value;
};

using FieldList = std::vector<LogField>;

// The brackets around the deepest value: those of the line, and three for a level of a map.
[[nodiscard]] constexpr int JsonBracketsMax(int depth_max) { return 5 * depth_max + 16; }

// The text may have any encoding that AppendAsUtf8 reads.
void AssignLogText(std::string_view text, LogField& field);
// Requires: `literal` is a number of JSON, true, false or null.
void AssignLogLiteral(std::string_view literal, LogField& field);
[[nodiscard]] LogField TextField(std::string_view key, std::string_view text,
                                 LogField::Rank rank = LogField::Rank::kPlain);
[[nodiscard]] LogField LiteralField(std::string_view key, std::string_view literal,
                                    LogField::Rank rank = LogField::Rank::kPlain);

// Null unless the field was written as a string.
[[nodiscard]] const std::string* TextOfField(const LogField& field);
[[nodiscard]] std::string JsonOfField(const LogField& field);
// The value that an event gets. It fails for a field without one, and says why.
[[nodiscard]] bool ReadFieldValue(const LogField& field, int depth_max, Value& out, JsonFailure& failure);

[[nodiscard]] bool HasRepeatedKey(std::span<const LogField> fields);
// The fields with each key once; nothing if `fields` is that list already. The different values of a key become
// `key#1`, `key#2` and so on. If their ranks choose none, the list lacks the key itself, and `ambiguous` gets the key.
[[nodiscard]] std::optional<FieldList> ChooseValues(const FieldList& fields, std::vector<std::string>& ambiguous);
// The chosen values as a record; nothing if one of them cannot be read.
[[nodiscard]] std::optional<Value> RecordOfFields(const FieldList& fields, int depth_max,
                                                  std::vector<std::string>& ambiguous);
// The chosen values as a JSON object.
[[nodiscard]] std::string JoinFields(const FieldList& fields, std::vector<std::string>& ambiguous);

// The first field with the key; null if there is none.
[[nodiscard]] const LogField* FindField(const FieldList& fields, std::string_view key);

}  // namespace kelpie::trace::file
