// The behavior that explains a trace, as JSON lines that `kelpie recheck` judges without the search.
//
// The first line is {"witness":{"format":"kelpie.witness/1","trace","spec","spec_file","config","hidden":{action:n},
// "salvage"}}, with "maps", "order", "constants", "skip_text" and "assume_end" if the check had them;
// then a line for each state: {"kind":"initial","state":{var:value}}, and {"kind","index","event",
// "action","args","changed":{var:value}} for each step, hidden step and observation, `changed` with the variables that
// differ from the state before. Where events may have happened in several orders, those that are no step have a line,
// too. Values are ITF.
// A large variable that changed in part is not in `changed` but in "edits":[{"path":[var,key..],"op","value"}], applied
// in order (refine/state_edits.h; a splice has "at" and "count"). A witness with edits has the format kelpie.witness/2.
#pragma once

#include <string>
#include <vector>

#include "checker/report/json.h"

namespace kelpie::report {

// The options of the check that recheck has to repeat.
struct WitnessSettings {
  std::string config;                        // the model file that was asked for
  std::vector<refine::HiddenAction> hidden;  // by --hidden
  bool is_salvaged = false;
  bool skips_text = false;
  std::vector<std::string> maps;
  std::string order;  // "file", "causal" or empty
  bool assumes_end = false;
};

// Of every check that conforms; empty when none does.
[[nodiscard]] std::string WitnessLines(const std::vector<CheckCase>& cases, const WitnessSettings& settings);

}  // namespace kelpie::report
