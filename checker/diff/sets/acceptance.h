// The file of --accept: findings that a team has decided to live with, one on each line as reports print them.
//
//   const auto accepted = ReadAcceptances("accepted.txt");
//   if (accepted->front().text == AcceptanceText(finding, comparison)) ...
#pragma once

#include <string>
#include <vector>

#include "checker/diff/failure.h"
#include "checker/diff/results.h"

namespace kelpie::diff {

struct Acceptance {
  std::string text;  // with single blanks
  trace::Place place;
};

// All lines but comments and empty ones. `check` accepts causes of any form.
[[nodiscard]] Result<std::vector<Acceptance>> ReadAcceptedLines(const std::string& path);
// The same, if each begins like a finding.
[[nodiscard]] Result<std::vector<Acceptance>> ReadAcceptances(const std::string& path);
[[nodiscard]] bool Accepts(const Acceptance& acceptance, const Finding& finding, const SetComparison& comparison);

}  // namespace kelpie::diff
