// Numbers and lists in sentences.
#pragma once

#include <set>
#include <string>

namespace kelpie::diff {

// Three significant digits, and all digits before the point: "0.0123", "12.3", "12346".
[[nodiscard]] std::string NumberText(double number);
// "12.3 %" for 0.123.
[[nodiscard]] std::string PercentText(double fraction);
// "850 ms", "1.2 s".
[[nodiscard]] std::string DurationText(double time_ns);
// "a, b", and "none" for an empty name. Dots replace what exceeds 300 bytes.
[[nodiscard]] std::string ListText(const std::set<std::string>& names);

}  // namespace kelpie::diff
