// The options and the result of a minimization.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

namespace kelpie::minimize {

struct MinimizeOptions {
  std::string folder;                  // --minimize: new, empty or an earlier result
  std::uint64_t events_max = 200'000;  // --minimize-events; more: an error
  std::uint64_t tries_max = 3'000;     // --minimize-tries; reached: the smallest so far
};

struct MinimizeResult {
  std::size_t kept_count = 0;
  std::size_t event_count = 0;     // before
  std::size_t facts_left_out = 0;  // reads and updates of the kept events
  std::size_t arguments_left_out = 0;
  std::uint64_t tries = 0;
  bool is_out_of_tries = false;  // more tries may give a smaller trace
};

}  // namespace kelpie::minimize
