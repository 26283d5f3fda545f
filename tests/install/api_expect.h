// What the two files of the program of install_api_test share.
#pragma once

#include <cstdlib>
#include <iostream>
#include <string_view>

// Ends the program if the condition is false.
#define EXPECT(...) kelpie::api_test::Expect(static_cast<bool>(__VA_ARGS__), #__VA_ARGS__, __FILE__, __LINE__)

namespace kelpie::api_test {

inline void Expect(bool holds, const char* condition, const char* file, int line) {
  if (holds) return;
  std::cerr << file << ":" << line << ": FAILED: " << condition << "\n";
  std::_Exit(1);
}

[[nodiscard]] inline bool Has(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

// Requires: the current folder has Lift.tla and the traces that api_program.cpp writes.
void CallReleasedForms();

}  // namespace kelpie::api_test
