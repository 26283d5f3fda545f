// The files of a folder as the parts of rotated logs, by their names alone. Private to this library.
//
//   for (const auto& [log, parts] : LogPartsIn("logs")) use(parts.front().file);     // app.log.2 of app.log
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace kelpie::trace::file {

struct LogPart {
  std::string log;  // the name of the newest part, without compression
  std::string file;
  std::int64_t number = -1;  // of app.log.3; larger ones are older
  std::string date;          // or a count that rises; with its numbers padded, so that its order as text is that of age
  std::int64_t count = -1;   // of app_r00003.log

  [[nodiscard]] bool is_newest() const { return number < 0 && date.empty(); }
  [[nodiscard]] auto age() const { return std::tuple(is_newest(), -number, date); }
};

using PartsByLog = std::map<std::string, std::vector<LogPart>>;  // oldest first

// Only the files whose names begin with `prefix`.
[[nodiscard]] PartsByLog LogPartsIn(const std::string& folder, std::string_view prefix = "");

// Of neighbours such as app-2024-01-31.1.log and app-2024-01-31.3.log: the first number between them. Else -1.
[[nodiscard]] std::int64_t FindMissingIndex(const LogPart& older, const LogPart& newer);

[[nodiscard]] bool IsOwnTraceName(std::string_view name);
[[nodiscard]] bool IsLogName(std::string_view name);

}  // namespace kelpie::trace::file
