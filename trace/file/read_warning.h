// What a trace or its folder holds and the reader did not turn into events. Every verb reports these in the same way.
//
//   const ReadWarnings warnings = trace->Warnings();
//   err << RenderWarnings(warnings);
//   return ExitWithWarnings(0, warnings, is_strict);
//
// The codes are listed in README.md.
#pragma once

#include <string>
#include <vector>

#include "trace/value/result.h"

namespace kelpie::trace::file {

class JsonBuilder;

struct ReadWarning {
  std::string code;  // stable, e.g. "cut-off"
  Place place;
  std::string message;   // lower case, no full stop
  bool is_note = false;  // it states an assumption, and everything was read; --strict accepts it

  // "file:line", or the file alone.
  [[nodiscard]] std::string PlaceText() const;
  // "file:line: message [code]"
  [[nodiscard]] std::string Text() const;
};

using ReadWarnings = std::vector<ReadWarning>;

// One line "warning: ..." for each.
[[nodiscard]] std::string RenderWarnings(const ReadWarnings& warnings);
// An array of diagnostics, in the form that errors have.
void AppendWarnings(const ReadWarnings& warnings, JsonBuilder& json);
// Under --strict a success with a warning is exit 2. Every other exit code stays.
[[nodiscard]] int ExitWithWarnings(int exit, const ReadWarnings& warnings, bool is_strict);

}  // namespace kelpie::trace::file
