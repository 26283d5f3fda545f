// Finds arrays whose entries each report a read or a change of one variable:
//
//   "accesses": [{"name": "queue", "op": "write", "index": [2], "value": 7}]     the entry names the variable
//   "queue": [{"op": "append", "path": [2], "args": [7]}]                        the array does
#pragma once

#include <string>
#include <vector>

#include "checker/init/log/envelope.h"
#include "checker/init/spec/variables.h"

namespace kelpie::init {

// The entries of a list that have the same variable, operation and number of keys. Columns are indexed by entry.
struct ChangeGroup {
  std::string variable;   // as the log names it
  std::string operation;  // as the log names it, and may be empty; "old" for the values that writes replace
  Column list;            // without its values
  std::string binder;     // ranges over the positions of the list
  std::string entry;      // the LET that names the entry at that position
  std::string test;       // whether the entry is in the group
  std::vector<Column> keys;
  std::vector<Column> arguments;
  std::vector<std::size_t> lines;  // that have such an entry
};

struct ChangeList {
  Column list;
  std::vector<ChangeGroup> groups;
};

// Limit: 100 groups in a list.
[[nodiscard]] std::vector<ChangeList> FindChangeLists(const EnvelopeProposal& envelope,
                                                      const resolve::ResolvedSpec& spec);

}  // namespace kelpie::init
