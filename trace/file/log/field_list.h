// Collects the fields of one line of a log, in which a key may occur several times. Private to this library.
//
//   FieldList fields = {{"who", "\"a\""}, {"n", "1"}, {"n", "2"}};
//   JoinFields(fields, ambiguous);     // {"who":"a","n#1":1,"n#2":2}, and `n` is ambiguous
//
// Invariant: no value is lost, except a copy. Cost: O(n log n) for n fields.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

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
  std::string json;
  Rank rank = Rank::kPlain;
};

using FieldList = std::vector<LogField>;

// The fields as a JSON object. The different values of a key become `key#1`, `key#2` and so on. If their ranks choose
// none, the object lacks the key itself, and the key is added to `ambiguous`.
[[nodiscard]] std::string JoinFields(const FieldList& fields, std::vector<std::string>& ambiguous);

// The first field with the key; null if there is none.
[[nodiscard]] const LogField* FindField(const FieldList& fields, std::string_view key);

}  // namespace kelpie::trace::file
