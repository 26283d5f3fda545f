// What the names of several logs in a folder suggest, where no scheme of rotation fixes their order. Private to this
// library.
//
//   FamilyNameOf("db-2026-03-01_000000.log").family == FamilyNameOf("db-2026-03-02_000000.log").family
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace kelpie::trace::file {

struct FamilyName {
  std::string family;                  // the name without its date, its last number, or a word such as `old`
  bool is_plain = false;               // it has none of these
  bool suggests_part = false;          // it has a date or a word of rotation; a number may also be that of a node
  std::optional<std::int64_t> number;  // if it is small or padded, and so no process id
};

// Requires: the name has no suffix of a compression.
[[nodiscard]] FamilyName FamilyNameOf(const std::string& name);

// The day of the date in a name, counted from some fixed day.
[[nodiscard]] std::optional<std::int64_t> DayOfName(const std::string& name);

// ".log" of app.1.log, and nothing of app.log.1.
[[nodiscard]] std::string ExtensionOf(const std::string& name);

}  // namespace kelpie::trace::file
