// Warns of a PlusCal algorithm that differs from its translation, as loading its module does.
#pragma once

#include "tla/source/diagnostic.h"
#include "tla/source/source.h"

namespace kelpie::pluscal {

void WarnIfStale(tla::FileId file, const tla::SourceMap& sources, tla::Diagnostics& diagnostics);

}  // namespace kelpie::pluscal
