#include "trace/file/log/log_family.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <string_view>

namespace kelpie::trace::file {

namespace {

constexpr const char* kNameDigits = "0123456789";
constexpr const char* kNameJoints = "-_. ()";

// The position of a date such as 20260301 or 2026-03-01.
std::size_t FindNameDate(std::string_view stem) {
  const auto has_shape = [](std::string_view text, std::string_view shape) {
    const auto fits = [](char c, char wanted) {
      return std::string_view(wanted == '0' ? kNameDigits : "-_.").find(c) != std::string_view::npos;
    };
    return std::ranges::equal(text.substr(0, shape.size()), shape, fits);
  };
  for (std::size_t at = stem.find("20"); at != std::string_view::npos; at = stem.find("20", at + 1)) {
    if (at > 0 && has_shape(stem.substr(at - 1), "0")) continue;
    if (has_shape(stem.substr(at), "00000000") || has_shape(stem.substr(at), "0000-00-00")) return at;
  }
  return std::string_view::npos;
}

void TrimNameJoints(std::string& stem) { stem.resize(stem.find_last_not_of(kNameJoints) + 1); }

bool RemoveRotationWord(std::string& stem) {
  constexpr std::array<std::string_view, 11> kWords = {"old",  "prev",  "previous", "current", "latest", "rotated",
                                                       "part", "chunk", "segment",  "bak",     "archive"};
  const std::size_t begin = stem.find_last_of(kNameJoints) + 1;
  if (std::ranges::count(kWords, std::string_view(stem).substr(begin)) == 0) return false;
  stem.resize(begin);
  TrimNameJoints(stem);
  return true;
}

}  // namespace

std::optional<std::int64_t> DayOfName(const std::string& name) {
  const std::size_t at = FindNameDate(name);
  if (at == std::string::npos) return std::nullopt;
  std::string digits = name.substr(at, 10);
  std::erase_if(digits, [](char c) { return c < '0' || c > '9'; });
  const auto number = [&](std::size_t from, std::size_t size) { return std::stoi(digits.substr(from, size)); };
  const std::chrono::year_month_day date = std::chrono::year(number(0, 4)) / number(4, 2) / number(6, 2);
  return date.ok() ? std::optional<std::int64_t>(std::chrono::sys_days(date).time_since_epoch().count()) : std::nullopt;
}

std::string ExtensionOf(const std::string& name) {
  const std::size_t dot = name.rfind('.');
  const bool is_word =
      dot != std::string::npos && dot > 0 && name.find_first_of("0123456789-_", dot) == std::string::npos;
  return is_word ? name.substr(dot) : "";
}

FamilyName FamilyNameOf(const std::string& name) {
  constexpr std::size_t kNumberDigitsMax = 6;
  const std::string extension = ExtensionOf(name);
  std::string stem = name.substr(0, name.size() - extension.size());
  FamilyName result;
  if (const std::size_t date = FindNameDate(stem); date != std::string::npos) {
    stem.erase(date, stem.find_first_not_of("0123456789-_.:TZ+ ", date) - date);
    result.suggests_part = true;
  } else {
    TrimNameJoints(stem);
    const std::string digits = stem.substr(stem.find_last_not_of(kNameDigits) + 1);
    stem.resize(stem.size() - digits.size());
    if (!digits.empty() && (digits.size() <= 2 || (digits[0] == '0' && digits.size() <= kNumberDigitsMax)))
      result.number = std::stoll(digits);
  }
  TrimNameJoints(stem);
  if (RemoveRotationWord(stem)) result.suggests_part = true;
  result.family = stem + extension;
  result.is_plain = result.family == name;
  return result;
}

}  // namespace kelpie::trace::file
