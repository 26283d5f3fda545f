// Does a specification follow a log, and say itself whether it came to the log's end?
//
//   const TraceSpec following = LookForLog(program);
//   if (following.follows_log) ...     // ndJsonDeserialize, and TLCGet("stats").diameter in its POSTCONDITION
//   if (following.Accepts("TraceMatched")) ...  // or a property that asks TLCGet("queue")
//
// So implementations are validated with TLC: each step of the specification takes a line of the log, and the log is
// accepted when some behavior is as long as it, or when one was left to go on from after each line. Of the others
// nothing is claimed.
// Source: Cirstea, Kuppe, Loillier and Merz, Validating Traces of Distributed Programs Against TLA+ Specifications
// (2024).
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "checker/program/program.h"

namespace kelpie::explore {

struct TraceSpec {
  bool follows_log = false;
  std::vector<std::string> accepting;  // liveness properties that say so

  [[nodiscard]] bool Accepts(const std::string& property) const {
    return std::find(accepting.begin(), accepting.end(), property) != accepting.end();
  }
};

[[nodiscard]] bool ReadsValues(const resolve::Expr& e);  // from a file
[[nodiscard]] TraceSpec LookForLog(const program::Program& program);

}  // namespace kelpie::explore
