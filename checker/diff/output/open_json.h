// The JSON results of output.h as objects that are still open, so that a caller can add fields.
//
//   trace::file::JsonBuilder json = OpenRunsJson(comparison, exit);
//   out << CloseJson(json.Key("name").Text(name));
#pragma once

#include <string>

#include "checker/diff/results.h"
#include "trace/file/json_builder.h"

namespace kelpie::diff {

[[nodiscard]] trace::file::JsonBuilder OpenRunsJson(const RunComparison& comparison, int exit);
[[nodiscard]] trace::file::JsonBuilder OpenSetsJson(const SetComparison& comparison, int exit);
[[nodiscard]] trace::file::JsonBuilder OpenRevisionsJson(const RevisionComparison& comparison, int exit);
[[nodiscard]] trace::file::JsonBuilder OpenSavedJson(const RunSet& base, int exit);

// With a final line break.
[[nodiscard]] inline std::string CloseJson(trace::file::JsonBuilder json) { return json.End().text() + "\n"; }

}  // namespace kelpie::diff
