// Writes the whole translation: the declarations, Init, the actions, Next, Spec and Termination.
#pragma once

#include "tla/pluscal/options.h"
#include "tla/pluscal/text_writer.h"

namespace kelpie::pluscal {

// Throws a Rejection. Requires: the labels are complete.
void WriteSpec(const Algorithm& algorithm, const Symbols& symbols, const Options& options, TextWriter& out);

}  // namespace kelpie::pluscal
