// Compiles the patterns of Matches and Captures that a mapping writes as strings, before any line is read. A mistake
// then shows at the string, even in a rule that no line reaches. Computed patterns fail when they are evaluated.
#pragma once

#include "tla/resolve/resolved_module.h"
#include "tla/source/diagnostic.h"

namespace kelpie::load {

void CheckPatterns(const resolve::ResolvedSpec& module, tla::Diagnostics& diagnostics);

}  // namespace kelpie::load
