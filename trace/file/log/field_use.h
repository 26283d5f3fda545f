// What ReaderOptions::reads_field says about a field.
//
//   if (NamesField(options, "op")) ...     // a row with the cell `op` may be a header
#pragma once

#include <string>

#include "trace/file/located_event.h"

namespace kelpie::trace::file {

// Whether the caller reads some fields by name. One that takes every name, as `init` does, singles out none.
[[nodiscard]] inline bool NamesFields(const ReaderOptions& options) {
  return options.reads_field && !options.reads_field("");
}

[[nodiscard]] inline bool NamesField(const ReaderOptions& options, const std::string& field) {
  return NamesFields(options) && options.reads_field(field);
}

// False only if the caller names its fields, and this is not among them.
[[nodiscard]] inline bool MayReadField(const ReaderOptions& options, const std::string& field) {
  return !NamesFields(options) || options.reads_field(field);
}

}  // namespace kelpie::trace::file
