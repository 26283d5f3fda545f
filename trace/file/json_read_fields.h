// The fields of a line of another program's log to one event. json_read.cpp has the code, because a field with a
// reserved name means what it means in a line of JSON. Private to this library.
//
//   if (!ReadLogLine(translation.values(), options, line, failure)) ...failure says what...
//
// Both functions require that the keys differ, and overwrite all of `out`.
#pragma once

#include "trace/file/json_read.h"
#include "trace/file/log/field_list.h"

namespace kelpie::trace::file {

// As ReadJsonLine. Requires: options.is_foreign.
[[nodiscard]] bool ReadLogLine(const FieldList& fields, const LineOptions& options, ParsedLine& out,
                               JsonFailure& failure);
// As ReadJsonFields: no name is reserved.
[[nodiscard]] bool ReadLogFields(const FieldList& fields, int depth_max, ParsedLine& out, JsonFailure& failure);

}  // namespace kelpie::trace::file
