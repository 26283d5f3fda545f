// What a specification may do outside itself. These options belong to the library interface, checker/kelpie.h.
#pragma once

#include <cstddef>
#include <memory>
#include <string>

namespace kelpie::trace::io {
class OutputPlan;  // output_plan.h
}  // namespace kelpie::trace::io

namespace kelpie::os {

struct ProcessLimits {
  std::size_t bytes_max = std::size_t{64} << 20;  // --max-text: of each output
  int seconds_max = 60;                           // --max-exec
};

struct OutsideOptions {
  ProcessLimits limits;      // bytes_max also of files that are read
  std::string write_folder;  // --allow-write: files inside it may be written; empty: none
  bool may_execute = false;  // --allow-exec
  // Keeps the files that the specification reads and writes apart from those of the call; may be null.
  std::shared_ptr<trace::io::OutputPlan> plan;
};

}  // namespace kelpie::os
