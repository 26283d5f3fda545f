// The logs in a folder: which files are read, which are rotated parts of one log, and which stand for a node.
//
//   Result<Logs> logs = ListLogs("logs", options);
//   for (const Log& log : logs->all) TraceReader::Open(log.path, log.options);
//
// docs/logs.md has the rules. A run folder of Kelpie's own events gives the files of OpenRun.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "trace/file/located_event.h"
#include "trace/file/read_warning.h"

namespace kelpie::trace::file {

struct Log {
  std::string path;       // the oldest part
  ReaderOptions options;  // with `log` filled in
};

struct Logs {
  std::vector<Log> all;
  ReadWarnings warnings;  // about missing parts, and files that were taken as nodes
};

// A file and "-" stand for themselves. Reads the beginning of each file in a folder.
[[nodiscard]] Result<Logs> ListLogs(const std::string& path, const ReaderOptions& options);

// The doubt parts-as-nodes of ListLogs, from the times of the steps alone. A listing precedes the rules.
[[nodiscard]] std::optional<ReadWarning> SuspectPartsBySteps(const std::string& folder, const ReaderOptions& options,
                                                             const IsStep& is_step);

// UnreadEntries of run.h, from `options.cache` if that has them.
[[nodiscard]] ReadWarnings UnreadEntriesOnce(const std::vector<std::string>& paths, const std::set<std::string>& read,
                                             const ReaderOptions& options);

// The files of a folder that are named like a trace, a log or a rotated part of one.
[[nodiscard]] std::vector<std::string> LogNamedFiles(const std::string& folder);

}  // namespace kelpie::trace::file
