// Gives the lines of another program's log what Kelpie's own events state: their numbers, their predecessors and their
// operations.
//
//   Status sorted = SortByCounters(lines, warnings);    // all lines of the run, in the order of their files
//   Status paired = operations.Pair(line);              // each line, in causal order
#pragma once

#include <map>
#include <string>
#include <vector>

#include "trace/file/located_event.h"
#include "trace/file/read_warning.h"

namespace kelpie::trace::order {

// Sorts the lines of each node by their plain vector clocks, or else by their counters, and numbers them from 1. A line
// with neither stays behind the line of its node that precedes it in the file. Each clock is translated as in
// plain_clocks.h. Fails if the clocks contradict each other.
[[nodiscard]] Status SortByCounters(std::vector<file::LocatedEvent*>& lines, file::ReadWarnings& warnings);

// Names the operations of calls and returns that name none: a return belongs to its node's open call.
class OperationPairs {
 public:
  // A return without a call becomes a step that no rule may take. A second open call of one node is an error.
  [[nodiscard]] Status Pair(file::LocatedEvent& line);

 private:
  std::map<std::string, std::string> open_;  // by node: the operation, which is named after the place of its call
};

}  // namespace kelpie::trace::order
