// Prints the doubts that reading a trace has raised. Every verb reports them in the same way.
//
//   const ReadWarnings warnings = trace->Warnings();
//   err << RenderWarnings(warnings);
//   return ExitWithWarnings(0, warnings, is_strict);
//
// docs/doubts.md lists the codes.
#pragma once

#include <string>

#include "trace/value/doubt.h"

namespace kelpie::trace::file {

class JsonBuilder;

using ReadWarning = Doubt;
using ReadWarnings = Doubts;

// One line "warning: ..." for each.
[[nodiscard]] std::string RenderWarnings(const ReadWarnings& warnings);
// An array of diagnostics, in the form that errors have.
void AppendWarnings(const ReadWarnings& warnings, JsonBuilder& json);
// A success with a doubt is exit 2, and under --strict also one with advice. Every other exit code stays.
[[nodiscard]] int ExitWithWarnings(int exit, const ReadWarnings& warnings, bool is_strict);

}  // namespace kelpie::trace::file
