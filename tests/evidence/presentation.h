// Saves a run in one of many ways that all keep its events and their order.
//
//   const Presentation saved = Present(run, choices, dir);
//   kelpie check saved.trace saved.options...
//
// A presentation chooses what carries the order (the file, times, causes, versions, vector clocks or intervals), how
// the records are spread over files, and a LogStyle.
#pragma once

#include <string>
#include <vector>

#include "tests/evidence/lock_run.h"
#include "tests/support/temp_dir.h"

namespace kelpie::test {

struct Presentation {
  std::string trace;                 // a file or a folder
  std::vector<std::string> options;  // each option with its value
  std::string description;
  // The manual promises that it is read as the run. Otherwise only time stamps speak against a wrong reading, and the
  // checker may refuse a verdict.
  bool is_certain = true;
};

[[nodiscard]] Presentation Present(const LockRun& run, Choices& choices, const TempDir& dir);

}  // namespace kelpie::test
