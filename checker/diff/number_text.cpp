#include "checker/diff/number_text.h"

#include <cmath>

#include "checker/report/phrases.h"
#include "trace/value/text.h"

namespace kelpie::diff {

std::string NumberText(double number) {
  constexpr int kDecimalsMax = 9;
  int decimals = 0;
  while (decimals < kDecimalsMax && std::abs(number) * std::pow(10, decimals) < 100) ++decimals;
  std::string text = report::FixedText(number, decimals);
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
  const auto shown = [](const std::string& name) { return name.empty() ? "none" : name; };
  return report::Shorten(trace::Joined(names, ", ", shown), kListBytesMax);
}

}  // namespace kelpie::diff
