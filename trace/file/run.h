// A run: one trace file, or a directory with one for each node and incarnation.
//
//   Result<std::vector<std::string>> files = OpenRun("run-7");   // {"run-7/n1.1.ktrace", ..}
#pragma once

#include <set>
#include <string>
#include <vector>

#include "trace/file/read_warning.h"
#include "trace/value/event.h"
#include "trace/value/result.h"

namespace kelpie::trace::file {

// A file and "-" stand for themselves. Of a directory: its *.ktrace, *.jsonl and *.ndjson,
// sorted by name; other files and sub-directories are not looked at. None of them: kEmptyRun.
[[nodiscard]] Result<std::vector<std::string>> OpenRun(const std::string& path);

// A warning for each file and subfolder of the folders among `paths` that OpenRun leaves out and `paths` does not name.
// What BelongsBesideTrace has none, nor has a name that matches one of `ignored_files`.
[[nodiscard]] ReadWarnings UnreadEntries(const std::vector<std::string>& paths,
                                         const std::set<std::string>& also_read = {},
                                         const std::vector<std::string>& ignored_files = {});

// Whether the file is a specification, a model file or a project file, or Kelpie has written it and it is no trace.
[[nodiscard]] bool BelongsBesideTrace(const std::string& path);

// Whether the last part of the path matches one of the patterns, which are those of the shell.
[[nodiscard]] bool MatchesFileName(const std::vector<std::string>& patterns, const std::string& path);

// Whether a second reader would find the bytes gone: standard input, a pipe, a device.
[[nodiscard]] bool IsReadOnce(const std::string& path);

// Name of the file of one incarnation: "n1.1.ktrace". Bytes of the node's name other than
// letters, digits, `-` and `_` are written %XX, so that names stay apart and inside the folder.
[[nodiscard]] std::string FileNameOf(const std::string& node, std::uint64_t incarnation, bool json_lines);

}  // namespace kelpie::trace::file
