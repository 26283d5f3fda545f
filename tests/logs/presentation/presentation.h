// Saves a run in one of many ways that all keep its events and their order.
//
//   const Presentation saved = Present(run, choices, dir);
//   kelpie check saved.trace saved.options...
//
// A presentation chooses what carries the order (the file, times, causes, versions, vector clocks, intervals, or stamps
// that the mapping does not mention), how the records are spread over files, the stamps of the noise, and a LogStyle.
#pragma once

#include <string>
#include <vector>

#include "tests/logs/presentation/lock_run.h"
#include "tests/support/temp_dir.h"

namespace kelpie::test {

struct Presentation {
  std::string trace;                 // a file or a folder
  std::vector<std::string> options;  // each option with its value
  std::string description;
  // Otherwise only time stamps speak against a wrong reading, and the checker may refuse that verdict.
  bool must_pass = true;     // if the run is correct
  bool must_violate = true;  // if it is not
};

[[nodiscard]] Presentation Present(const LockRun& run, Choices& choices, const TempDir& dir);

}  // namespace kelpie::test
