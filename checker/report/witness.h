// The behavior that explains a trace, as JSON lines that `kelpie recheck` judges without the search.
//
// The first line is {"witness":{"format":"kelpie.witness/1","trace","spec","spec_file","config","hidden":{action:n},
// "salvage"}}; then a line for each state: {"kind":"initial","state":{var:value}}, and {"kind","index","event",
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

// Of every check that conforms; empty when none does. `config`: the model file that was asked for; `hidden`: which
// steps nobody need have reported; `is_salvaged`: the trace was read around damage.
[[nodiscard]] std::string WitnessLines(const std::vector<CheckCase>& cases, const std::string& config,
                                       const std::vector<refine::HiddenAction>& hidden, bool is_salvaged);

}  // namespace kelpie::report
