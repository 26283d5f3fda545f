// Warns of a PlusCal algorithm that has changed since its translation, and of a translation that was edited.
//
//   WarnIfStale(file, sources, diagnostics);
//
// As in TLC, each side is compared only if the line BEGIN TRANSLATION has a checksum for it.
// Cost: O(text) for a module without one; else O(phrases of the algorithm * occurrences of their first words).
#pragma once

#include "tla/source/diagnostic.h"
#include "tla/source/source.h"

namespace kelpie::pluscal {

void WarnIfStale(tla::FileId file, const tla::SourceMap& sources, tla::Diagnostics& diagnostics);

}  // namespace kelpie::pluscal
