// Where Next applies a constant sequence to a position that the state gives: the candidates for a log and its cursor.
//
//   for (const LogAccess& access : FindLogAccesses(program).all) ...      // Log[l], Log[l + 1], Log[TLCGet("level")]
//
// A parameter stands for each of its arguments. An index that a quantifier binds is no position, and
// neither is a variable that Next never primes.
// This is separate from trace_spec.h, whose answer changes how action properties are checked.
// Cost: at most two visits of each expression that Next reaches.
#pragma once

#include <cstdint>
#include <vector>

#include "checker/program/program.h"

namespace kelpie::explore {

// log[base + offset]
struct LogAccess {
  resolve::ExprId log;
  resolve::ExprId base;              // the same id for equal expressions
  std::int64_t offset = 0;           // a prime counts as one
  std::vector<std::uint32_t> slots;  // the one variable of `base`; none: it is TLCGet("level")
  bool is_log = false;               // the sequence comes from a file, or its name ends in the word Log or Trace
};

struct LogAccesses {
  std::vector<LogAccess> all;    // in the order of the text
  bool has_other_index = false;  // Next reads a file's values at another kind of position, such as one for each thread
  bool reads_lines = false;      // Init or Next depends on a file of JSON lines, or on a file under such a name
};

// False: no expression reads a file, and no constant has the name of a log.
[[nodiscard]] bool MayHaveLog(const program::Program& program);

// Those of Next and of the constraints. A CONSTRAINT is about the next state, so it counts as primed.
[[nodiscard]] LogAccesses FindLogAccesses(const program::Program& program);
// Those of one formula.
[[nodiscard]] std::vector<LogAccess> LogAccessesOf(const program::Program& program, resolve::ExprId formula);

}  // namespace kelpie::explore
