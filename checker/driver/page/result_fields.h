// What the explorer needs of a result beside its events and steps: where the check stopped, the writers that it blames,
// and the lines of the specification. report/page/data.js has the format.
#pragma once

#include <map>
#include <string>

#include "checker/report/results.h"
#include "trace/file/json_builder.h"

namespace kelpie::driver {

// Adds fields to the open object. `actions`: the definitions of those that the steps take.
void WriteResultFields(const report::CheckCase& c, std::map<std::string, tla::Span> actions,
                       trace::file::JsonBuilder& json);

}  // namespace kelpie::driver
