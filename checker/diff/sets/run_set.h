// The profiles of several runs as one table. It is all that a comparison knows of them, and what a baseline stores.
//
//   Result<RunSet> base = ReadRunSet({"runs/"}, options);
//   ForgetNoise(*base);
#pragma once

#include <string>
#include <vector>

#include "checker/diff/failure.h"
#include "checker/diff/options.h"
#include "checker/diff/results.h"
#include "checker/diff/sets/profile.h"
#include "checker/diff/sets/sequence_measures.h"

namespace kelpie::diff {

// The runs that the paths name, sorted. A folder without trace files stands for its subfolders. A run that is named
// twice is an error, because it is not independent of itself.
[[nodiscard]] Result<std::vector<std::string>> ListRuns(const std::vector<std::string>& paths);

// Cost: one pass over a run for each of its specifications. Memory does not grow with the length of a run,
// except where `check` has to find the order of a log. `has_lines`: as in RunSet.
[[nodiscard]] Result<RunSet> ReadRunSet(const std::vector<std::string>& runs, const DiffOptions& options,
                                        bool has_lines = true);

// The runs whose value is not 0.
[[nodiscard]] std::size_t CountRunsWith(const Series& series);

// Makes the set a base. It drops the values of each field that looks like an id or a counter: it has too many values
// in a run, or most of its values occur in one run only. Of the measures of a field of a line, it keeps those
// that suit what the field is. It also drops the examples that no finding would show.
void ForgetNoise(RunSet& base);

}  // namespace kelpie::diff
