// The conditions of a piece of C++, found by its text, each in a form that can be left out while it runs.
//
//   const Rewritten one = Rewrite("lease/lease_actor", text, 0);
//   one.conditions[0].name   // "lease/lease_actor Invoke: found != actors_.end()"
//   one.text                 // ... if (LeaveOut(0, true, found != actors_.end()) && ...
//
// What counts: each thing that has to hold before the code goes on. In `if (a && b) Act();` these are a and b, and to
// leave one out is to take it for true. In `if (a || b) return;` they are the opposites, and a is taken for false. In
// `if (a && b) { Act(); return; }` each is taken for true, and once the whole for false. A name that stands for `a &&
// b`, and a function that returns it, have two. Left alone are loops over one condition, choices by `?`, conditions
// that declare what they ask for, and planted bugs, which are switches already. The text has to be formatted as
// clang-format does it. Cost: O(text).
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace kelpie::guards {

struct Condition {
  std::string name;     // file, function, the condition's text; `#2` where a function has it twice
  bool neutral = true;  // what it is taken for when it is left out
};

struct Rewritten {
  std::string text;
  std::vector<Condition> conditions;
};

// Numbers begin with `first`.
[[nodiscard]] Rewritten Rewrite(const std::string& file, std::string_view text, std::size_t first);

}  // namespace kelpie::guards
