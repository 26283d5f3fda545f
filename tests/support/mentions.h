// A matcher for the values in a message, whatever words stand between them.
//
//   EXPECT_THAT(run.out, Mentions("t.jsonl:3", "Leave", "[branch-error]"));
#pragma once

#include <gmock/gmock.h>

#include <string>
#include <string_view>

namespace kelpie {

// One line of the text has all the values, in this order.
template <typename... Values>
auto Mentions(const Values&... values) {
  std::string pattern;
  for (const std::string_view value : {std::string_view(values)...}) {
    if (!pattern.empty()) pattern += "[^\n]*";
    for (const char c : value) {
      if (std::string_view("\\^$.|?*+()[{").find(c) != std::string_view::npos) pattern += '\\';
      pattern += c;
    }
  }
  return testing::ContainsRegex(pattern);
}

}  // namespace kelpie
