// IgnoredFiles of a mapping: the files and subfolders of a run that are no logs.
//
//   IgnoredFiles == {"*.pid", "data"}
//
// A folder is listed before the model is bound, so the definition is read from the text, and not evaluated.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tla/resolve/resolved_module.h"
#include "tla/source/diagnostic.h"

namespace kelpie::load {

// Adds an error unless the definition is absent, or lists patterns for names.
void CheckIgnoredFiles(const resolve::ResolvedSpec& mapping, tla::Diagnostics& diagnostics);

// The patterns of all these mappings. Nothing: none has the definition.
[[nodiscard]] std::optional<std::vector<std::string>> ReadIgnoredFiles(
    const std::vector<const resolve::ResolvedSpec*>& mappings);

}  // namespace kelpie::load
