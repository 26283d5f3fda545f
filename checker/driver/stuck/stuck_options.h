// How an exploration explains a deadlock, or a log that a trace specification does not accept.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace kelpie::driver {

struct StuckOptions {
  bool is_wanted = true;
  std::string cursor = {};                    // --cursor: the position in the log; empty: Next shows it
  std::vector<std::string> expressions = {};  // --eval
  std::uint64_t work_max = 20'000'000;        // --max-explain
  // A false postcondition gets the behavior that leads to the stuck state as its counterexample.
  bool is_behavior_wanted = false;
};

}  // namespace kelpie::driver
