// The file of --save-baseline: a RunSet as JSON lines, one for each measure, so that version control shows what
// changed.
//
//   {"format":"kelpie.baseline/1","runs":20,"specs":["Tickets"],"settings":"","unfollowed":0,"noise":0,"lines":41}
//   ["example","base/1.jsonl:2",2,"Pay(b = \"ann\", n = 2)"]
//   ["about","Tickets","sequence","Pay"]
//   ["step after Pay for the same b",["GiveBack","- 25e4 0x18",1],["Reserve","- 75e4 1e6x18",0]]
//
// "about" gives the specification, the kind and the action of the measures below it. An outcome is its name, a value
// for each run and the number of its example, counted from 1; 0 is none. `-` is a run that lacks the measure, `e`
// appends zeros, and `x` repeats a value. "lines" counts the lines after the first.
#pragma once

#include <string>

#include "checker/diff/sets/run_set.h"

namespace kelpie::diff {

[[nodiscard]] std::string BaselineText(const RunSet& set, bool shows_ignored = false);
// Ensures: reading BaselineText(base) gives `base`, without its warnings and the text of its ignored lines.
// A file may have 256 MiB.
[[nodiscard]] Result<RunSet> ReadBaseline(const std::string& path);
// Whether the file begins like a baseline of any version.
[[nodiscard]] bool IsBaseline(const std::string& path);

}  // namespace kelpie::diff
