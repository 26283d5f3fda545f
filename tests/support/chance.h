// What random tests ask for: how many cases, and choices from a seed.
//
//   const std::uint64_t count = FromEnvironment("KELPIE_MUTATIONS", 120);
//   Choices choices(seed);  choices.Pick({"a", "b"});
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <random>
#include <string>
#include <vector>

namespace kelpie::test {

// The number in a variable of the environment.
[[nodiscard]] inline std::uint64_t FromEnvironment(const char* name, std::uint64_t otherwise) {
  const char* text = std::getenv(name);
  return text == nullptr ? otherwise : std::strtoull(text, nullptr, 10);
}

class Choices {
 public:
  explicit Choices(std::uint64_t seed) : random_(seed) {}
  // Requires: n > 0.
  std::size_t Below(std::size_t n) { return static_cast<std::size_t>(random_() % n); }
  std::string Pick(const std::vector<std::string>& forms) { return forms[Below(forms.size())]; }

 private:
  std::mt19937_64 random_;
};

}  // namespace kelpie::test
