// The results of the demo as text, as JSON, and as a page that links to the page of each run.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "command/demo/runs.h"

namespace kelpie::demo {

struct Summary {
  std::string command;  // `kelpie`, as the user types it
  RunOptions options;
  std::vector<BugRun> node_bugs;  // as in kNodeSpecs; empty: the whole node was not run
  CleanRun node;
  std::vector<BugRun> bugs;  // not empty; each in the system of its protocol
  std::vector<CleanRun> clean;
  RealRun real;
  DrivenRun driven;
  std::int64_t seconds = 0;
};

// 1 if a bug was not caught or a correct run does not conform, else 0.
[[nodiscard]] int ExitOf(const Summary& summary);
// Requires: the whole node was run.
[[nodiscard]] std::string NodeText(const Summary& summary);
[[nodiscard]] std::string SummaryText(const Summary& summary);
[[nodiscard]] std::string SummaryJson(const Summary& summary);
[[nodiscard]] std::string SummaryHtml(const Summary& summary);

}  // namespace kelpie::demo
