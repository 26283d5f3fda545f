// The log that a check reads, as the value LogLines of the module Kelpie.
//
//   program.log = std::make_shared<...>(path);   // every evaluator of the program then has it
//
// It belongs to the program, as the constants do that are computed from it. Threads: one at a time.
#pragma once

#include <cstddef>

#include "checker/eval/eval_error.h"
#include "checker/program/program.h"
#include "checker/value/value.h"

namespace kelpie::program {

class LogSource {
 public:
  virtual ~LogSource() = default;
  // The first call reads the log.
  [[nodiscard]] virtual eval::Result<eval::Value> Lines(std::size_t count_max) = 0;
};

}  // namespace kelpie::program
