// The doubt late-start for a check that cannot read its log again: a resumed one, and a part of the Spark job.
//
//   DoubtLateEntities(pass, input, c);
//
// It goes by the lines that the example of each cause has kept, so it may doubt what a check of the whole log proves.
#pragma once

#include "checker/entities/result/entity_result.h"

namespace kelpie::entities {

// `input` is that of the pass.
void DoubtLateEntities(const FinishedPass& pass, driver::TraceInput& input, report::CheckCase& c);

}  // namespace kelpie::entities
