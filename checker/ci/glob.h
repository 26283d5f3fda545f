// Expands file name patterns.
//
//   ExpandGlob("project", "runs/**/*.jsonl")   // {"project/runs/a.jsonl", "project/runs/night/b.jsonl"}
//
// `*`, `?`, `[...]` and `\` mean what they mean in a shell, and `**` stands for any number of folders. A pattern that
// ends in `/` matches only folders. Wildcards match no leading dot, and `**` follows no symbolic link.
#pragma once

#include <string>
#include <vector>

#include "checker/ci/expected.h"

namespace kelpie::ci {

// `folder` is a plain path, and empty for the current folder. The matches are sorted by their bytes, so every machine
// gives a trace to the same shard. A folder that cannot be listed is an error, whose text names no place.
[[nodiscard]] Expected<std::vector<std::string>> ExpandGlob(const std::string& folder, const std::string& pattern);

}  // namespace kelpie::ci
