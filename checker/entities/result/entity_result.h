// Makes the result of a whole log from what the checks of its entities have found.
#pragma once

#include "checker/entities/entity_pass.h"

namespace kelpie::entities {

struct FinishedPass {
  const Setup& setup;
  const driver::TraceInput& input;
  const driver::EventStream& events;
  const Findings& findings;
  const PassResult& result;
};

// `side`: has read only the keys of the lines. It takes over the counts of the workers' mappings.
[[nodiscard]] report::CheckCase MakeResult(const FinishedPass& pass, driver::SpecSide& side);

// Call it last, when the other readings of the log have been compared. It sorts the doubts. A shard leaves to
// `kelpie report` those that the lines of another shard can settle. Requires: `c.entities`.
void ListDoubts(report::CheckCase& c);

}  // namespace kelpie::entities
