// Finds the constants and switches to which a trace's header gives another value than the model file.
//
//   const trace::Doubts doubts = FindHeaderOverrides(loaded, header, constants, eval, sources, !config.empty());
//
// The header wins, so the trace chooses what it is checked against, and --strict must not pass. The exception is a
// constant of the F.cfg that a check falls back to. That file has the small bounds of an exploration, so the doubt is a
// note.
#pragma once

#include "checker/eval/evaluator.h"
#include "checker/load/spec_loading.h"
#include "trace/value/doubt.h"

namespace kelpie::driver {

// Requires: `loaded` has a program, `sources` has its files, and `constants` are those of the header.
[[nodiscard]] trace::Doubts FindHeaderOverrides(const load::LoadedSpec& loaded, const trace::Header& header,
                                                const eval::ConstantValues& constants, eval::EvalOptions options,
                                                const tla::SourceMap& sources, bool is_config_named);

// A model file's line `\* DIGESTS B` says that the specification B checks the data of such a trace. Returns a note if
// the header names specifications, and B is not among them. Requires: `sources` has the files of `loaded`.
[[nodiscard]] trace::Doubts FindMissingDigests(const load::LoadedSpec& loaded, const trace::Header& header,
                                               const tla::SourceMap& sources);

}  // namespace kelpie::driver
