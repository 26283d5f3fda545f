// Finds the lines of a stuck log in the files that they came from.
//
//   AddFileLines(evaluator, log, stuck);      // sets Stuck::places
//
// Filtering, sorting and merging keep the objects that the reader has made, so their identity tells equal lines apart.
// An entry that shares no object with exactly one line gets no place. Cost: O(files) for each line of the report.
#pragma once

#include "checker/driver/stuck/log_position.h"
#include "checker/report/stuck.h"

namespace kelpie::driver {

void AddFileLines(const eval::Evaluator& evaluator, const LogPosition& log, report::Stuck& stuck);

}  // namespace kelpie::driver
