// The file of --accept: findings that a team has decided to live with, one on each line as reports print them.
//
//   const auto accepted = ReadAcceptances("accepted.txt");
//   SeparateAccepted(*accepted, comparison);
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

[[nodiscard]] Result<std::vector<Acceptance>> ReadAcceptances(const std::string& path);
// Moves the findings to SetComparison::accepted, and adds a doubt for each line that names none.
void SeparateAccepted(const std::vector<Acceptance>& acceptances, SetComparison& comparison);

}  // namespace kelpie::diff
