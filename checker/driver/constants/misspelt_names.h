// Finds the values of a header or a model file that a check does not use, and whose names look like ones that it would.
//
//   const trace::Doubts doubts = FindMisspeltConstants(loaded, header, path, specs);   // size, where the spec has Size
//
// A name that looks like no other raises no doubt: it may be another specification's, and changes nothing in this one.
#pragma once

#include <string>
#include <vector>

#include "checker/load/spec_loading.h"
#include "trace/value/doubt.h"

namespace kelpie::driver {

// Leaves out the constants of `checked`, the specifications of the check, and of the others that the header names, if
// they are found beside this one or the trace, or are shipped.
[[nodiscard]] trace::Doubts FindMisspeltConstants(const load::LoadedSpec& loaded, const trace::Header& header,
                                                  const std::string& trace_path,
                                                  const std::vector<const resolve::ResolvedSpec*>& checked);

// `diagnostics`: those of loading the program.
[[nodiscard]] trace::Doubts FindMisspeltOverrides(const program::Program& program,
                                                  const std::vector<tla::Diagnostic>& diagnostics,
                                                  const tla::SourceMap& sources);

}  // namespace kelpie::driver
