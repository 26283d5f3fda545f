// What a pass rests on, in a few lines.
//
//   compared with the log: 2 of 3 variables (free, sold); arguments Pay(b), Reserve(b, n)
//   no rule reads the fields caller, level
//   order: the time stamps of 3 files; clock error 2 ms
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checker/report/results.h"

namespace kelpie::report {

// The parts of a pass's basis that only the driver knows.
struct Basis {
  enum class Order : std::uint8_t {
    kOne,        // the trace allows only one order
    kLogged,     // causes, vector clocks or versions
    kTimes,      // hybrid times, or `time` of LogFields
    kStamps,     // the time stamps of the lines
    kUnordered,  // nothing orders the nodes
  };
  Order order = Order::kOne;
  std::size_t file_count = 0;
  std::size_t stamped_file_count = 0;
  std::optional<std::int64_t> clock_error_ns;        // of kStamps
  std::map<std::string, std::size_t> logged_sets;    // constants that come from the log, with their sizes
  std::map<std::string, std::string> logged_values;  // those that are no sets, as TLA+
};

[[nodiscard]] const char* NameOf(Basis::Order order);

// The variables of the specification that were not compared, in the order of their names.
[[nodiscard]] std::vector<std::string> UncomparedVariables(const CheckCase& c);

// Empty unless a behavior explains the whole trace. Long lists are cut.
[[nodiscard]] std::vector<std::string> BasisLines(const CheckCase& c);

}  // namespace kelpie::report
