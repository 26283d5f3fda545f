#include "checker/diff/number_text.h"

#include <array>
#include <charconv>
#include <cmath>

#include "checker/report/phrases.h"

namespace kelpie::diff {

std::string CountText(std::uint64_t count, const std::string& noun) { return report::Counted(count, noun); }

std::string NumberText(double number) {
  constexpr int kDecimalsMax = 9;
  int decimals = 0;
  while (decimals < kDecimalsMax && std::abs(number) * std::pow(10, decimals) < 100) ++decimals;
  std::array<char, 400> digits{};
  std::string text(digits.data(),
                   std::to_chars(digits.begin(), digits.end(), number, std::chars_format::fixed, decimals).ptr);
  if (decimals == 0) return text;
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

std::string PercentText(double fraction) { return NumberText(100 * fraction) + " %"; }

std::string DurationText(double time_ns) {
  for (const char* unit : {" ns", " us", " ms"}) {
    if (std::abs(time_ns) < 1000) return time_ns == 0 ? "0" : NumberText(time_ns) + unit;
    time_ns /= 1000;
  }
  return NumberText(time_ns) + " s";
}

std::string ListText(const std::set<std::string>& names) {
  constexpr std::size_t kListBytesMax = 300;
  std::string text;
  for (const std::string& name : names) text.append(text.empty() ? "" : ", ").append(name.empty() ? "none" : name);
  return report::Shorten(text, kListBytesMax);
}

}  // namespace kelpie::diff
