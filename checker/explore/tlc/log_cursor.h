// Where Next applies a constant sequence to a position that the state gives: the candidates for a log and its cursor.
//
//   for (const LogAccess& access : FindLogAccesses(program).all) ...      // Log[l], Log[l + 1], Log[TLCGet("level")]
//
// A parameter stands for each of its arguments. An index that a quantifier binds is no position.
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
  bool is_from_file = false;         // the definition of the log reaches an operator that reads a file
};

struct LogAccesses {
  std::vector<LogAccess> all;    // in the order of the text
  bool has_other_index = false;  // Next reads a file's values at another kind of position, such as one for each thread
  bool reads_lines = false;      // Init or Next depends on a file of JSON lines
};

// Whether any expression of the specification reads values from a file.
[[nodiscard]] bool ReadsFiles(const program::Program& program);

// Those of Next and of the constraints. A CONSTRAINT is about the next state, so it counts as primed.
[[nodiscard]] LogAccesses FindLogAccesses(const program::Program& program);
[[nodiscard]] bool HasLogAccess(const program::Program& program, resolve::ExprId formula);

}  // namespace kelpie::explore
